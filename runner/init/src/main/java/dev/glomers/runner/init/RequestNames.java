package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Procedure;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Names requests as a person would: {@code order}, {@code pay-order}, {@code get-order}, {@code list-orders}. */
final class RequestNames {
    private RequestNames() {}

    /** The shortest name comes first, and the others tell namesakes apart. */
    static List<String> of(Request request) {
        Operation operation = request.operation();
        List<String> literals = Words.literals(operation.route());
        String noun = operation.noun();
        Optional<Procedure> procedure = operation.procedure();
        if (procedure.isPresent()) {
            return procedure.get().creates() ? List.of(noun, literals.get(0)) : List.of(literals.get(0));
        }
        if (request.isRead() && request.is("POST")) {
            return List.of("query-" + noun);
        }
        boolean isItem = operation.endsWithId();
        String last = isItem || literals.isEmpty() ? noun : literals.get(0);
        String parent = literals.size() > 1 ? Words.singular(literals.get(1)) : "own";
        boolean isCreation = request.is("POST") && !isItem || Templates.isUnique(request.path());
        if (request.is("POST") && operation.pattern().matches(".*}[/:][^/{]+") && !Words.isPlural(last)) {
            return List.of(last + "-" + parent);
        }
        if (isCreation) {
            return List.of(noun, parent + "-" + noun);
        }
        String verb = switch (operation.method()) {
            case "GET" -> Words.isPlural(last) ? "list" : "get";
            case "PATCH", "POST" -> "edit";
            default -> operation.method().toLowerCase(Locale.ROOT);
        };
        List<String> names = new ArrayList<>(List.of(verb + "-" + last));
        Templates.variables(List.of(request.headers(), request.target())).stream()
                .filter(variable -> !variable.equals("unique"))
                .forEach(variable -> names.add(1, verb + "-" + (isItem ? "" : last + "-of-") + variable));
        names.add(literals.size() > 1 && isItem ? 1 : names.size(), verb + "-" + parent + "-" + last);
        return names;
    }
}
