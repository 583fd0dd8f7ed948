package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.WorkloadKeys;
import dev.glomers.bench.client.WorkloadValues;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.support.yaml.KeyTable;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.workload.CheckScope;
import dev.glomers.bench.workload.ClientProgram;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.ScopedChecker;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.ClientExitChecker;
import dev.glomers.checkers.history.ProgramOps;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A workload with the key {@code client}, whose operations a program of the user performs.
 *
 * @param checks empty if the program reports no operations
 */
record ProgramDefinition(ClientProgram program, Optional<WorkloadChecks> checks) implements WorkloadDefinition {
    static final String CLIENT = "client";

    private static final KeyTable KEYS = WorkloadKeys.table("client-workload");
    private static final String OPERATIONS = "operations";
    private static final String CHECK = "check";
    private static final String KEYED = "keyed";
    private static final String NAMES = "a list of names such as [add, read]";

    /** Returns empty after a mistake, which it has reported. */
    static Optional<WorkloadDefinition> read(Yaml.Mapping workload, Path directory) {
        workload.allowOnly(KEYS.names(), ProgramDefinition::keyOfRequests);
        Optional<String> service = workload.text(CLIENT, "the name of a service");
        Optional<Duration> within = KEYS.valueIn(workload, "within").asDuration();
        boolean isKeyed = WorkloadValues.isTrue(workload, KEYED);
        Yaml.Mapping operations = operations(workload);
        boolean reports = workload.has(OPERATIONS) || workload.has(CHECK) || isKeyed;
        Optional<WorkloadChecks> checks = reports ? checks(workload, operations, isKeyed, directory) : Optional.empty();
        if (service.isEmpty() || within.isEmpty() || reports && checks.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = List.copyOf(operations.entries().keySet());
        return Optional.of(
                new ProgramDefinition(new ClientProgram(service.get(), names, isKeyed, within.get()), checks));
    }

    private static String keyOfRequests(String key) {
        return switch (key) {
            case "requests" -> "remove it, since the client sends its own; list their names below operations";
            case "keys" -> "write keyed: true, since the client chooses its keys";
            case "setup" -> "do this in the client, or below init in a service";
            default -> "";
        };
    }

    /** The names of the operations, as the keys of a map like {@code requests}. */
    private static Yaml.Mapping operations(Yaml.Mapping workload) {
        Map<String, Yaml.Entry> entries = new LinkedHashMap<>();
        for (Yaml item :
                workload.get(OPERATIONS).map(list -> list.asList(NAMES)).orElse(List.of())) {
            item.asParsed(
                            "a name of letters, digits, - and _, other than "
                                    + String.join(" and ", ProgramOps.RESERVED),
                            text -> Optional.of(text)
                                    .filter(name -> name.matches("[A-Za-z][A-Za-z0-9_-]*")
                                            && !ProgramOps.RESERVED.contains(name)))
                    .ifPresent(name -> entries.put(name, new Yaml.Entry(item.position(), item)));
        }
        return new Yaml.Mapping(workload.position(), entries);
    }

    private static Optional<WorkloadChecks> checks(
            Yaml.Mapping workload, Yaml.Mapping operations, boolean isKeyed, Path directory) {
        workload.required(OPERATIONS, NAMES, "list the operations that the client reports");
        workload.required(CHECK, "the name of a check for the operations, such as check: set", "");
        if (operations.entries().isEmpty()) {
            return Optional.empty();
        }
        Template none = values -> null;
        Request.Usage usage = new Request.Usage(1, false, Optional.empty(), Optional.empty(), Request.AtEnd.NO, false);
        Map<String, Request> requests = new LinkedHashMap<>();
        for (String name : operations.entries().keySet()) {
            requests.put(name, new Request(name, none, new RequestForm.Reported(), Optional.empty(), usage));
        }
        Yaml.Mapping asRequests = new Yaml.Mapping(
                workload.position(), Map.of("requests", new Yaml.Entry(workload.position(), operations)));
        return CheckShorthands.expand(asRequests.over(workload))
                .get(CHECK)
                .flatMap(new CheckReader(directory, operations, requests, isKeyed)::read);
    }

    @Override
    public NamedWorkload named(String name, String flag, String text) {
        return new NamedWorkload(
                name,
                flag,
                Optional.of(text),
                this::workload,
                options -> List.of(),
                Optional.empty(),
                Optional.of(program),
                Optional.empty(),
                Optional.empty());
    }

    /** The session starts the programs itself, so this workload is only a checker. */
    private Workload workload(WorkloadOptions options) {
        Optional<ScopedChecker> ofOperations = checks.map(each -> each.checker(options));
        List<CheckScope> scopes =
                new ArrayList<>(ofOperations.map(ScopedChecker::scopes).orElse(List.of()));
        scopes.add(new CheckScope("the client's exit status", ProgramOps.RESERVED));
        Checker checker = new ScopedChecker(new ClientExitChecker(ofOperations.map(Checker.class::cast)), scopes);
        return Workload.of(
                () -> (op, exchange) -> exchange.refuse("only the program " + program.service() + " sends requests"),
                Generators.none(),
                checker);
    }
}
