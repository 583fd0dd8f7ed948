package dev.glomers.runner.init;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The requests from which the search for an operation's input starts. Many descriptions are incomplete or wrong about bodies. */
record FirstGuesses(Target target, Inputs inputs) {
    /** The likeliest come first. Each is made only when it is needed, since that can start the search for a producer. */
    Stream<Request> stream() {
        Request minimal = inputs.minimal();
        Field body = Field.body(minimal.operation());
        Stream<Request> extents = Stream.of(Inputs.Extent.RELATED, Inputs.Extent.COMPLETE, Inputs.Extent.REQUIRED)
                .map(inputs::request);
        if (inputs.isGiven(body) || !minimal.is("POST") && !minimal.isUpdate()) {
            return Stream.concat(Stream.of(minimal), extents);
        }
        List<Request> guesses = new ArrayList<>(List.of(minimal));
        guesses.addAll(new RecordedGuesses(minimal, inputs).all());
        guesses.add(minimal.withInput(Texts.withReversedPeriod(minimal.input())));
        boolean isCreation = target.isCreation(minimal);
        boolean isRecorded = minimal.operation().recorded().isPresent();
        boolean isUndescribed = minimal.fields().equals(Map.of()) && !isRecorded;
        if (isCreation && body.schema().required().isEmpty() && !isRecorded) {
            // A service without validation would store an item that is of no use.
            guesses.add(0, inputs.request(Inputs.Extent.COMPLETE));
        }
        inputs.candidates(body).stream()
                .skip(1)
                .filter(each -> !Trees.scalars(each).isEmpty()
                        && (each instanceof Map || !body.schema().is("")))
                .map(minimal::withBody)
                .forEach(guesses::add);
        bodyOfCreation(minimal)
                .ifPresent(each -> guesses.add(isUndescribed ? 0 : guesses.size(), minimal.withBody(each)));
        return Stream.concat(guesses.stream(), extents);
    }

    /** An update of an item mostly takes the fields with which its creation has worked. */
    private Optional<Object> bodyOfCreation(Request update) {
        return target.draft().setUpOf(update).stream()
                .filter(each -> update.isUpdate()
                        && each.is("POST")
                        && !each.hasPassword()
                        && each.operation().noun().equals(update.operation().noun()))
                .findFirst()
                .map(Request::fields);
    }

    /** Generators of descriptions miss a wrapper such as {@code {article: {...}}}, which the handler removes. */
    static Optional<Request> wrapped(Request request) {
        String noun = request.operation().noun().replace('-', '_');
        return Optional.of(request.fields())
                .filter(fields -> fields instanceof Map<?, ?> map
                        && !map.containsKey(noun)
                        && request.operation().recorded().isEmpty())
                .map(fields -> request.withBody(Map.of(noun, fields)));
    }
}
