package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Schema;
import dev.glomers.runner.init.api.Words;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Guesses the fields that an outdated description lacks, from the names and the resources in the service's refusals. */
record UndescribedFields(Inputs inputs) {
    /** No word of prose looks like {@code currencyCode} or {@code currency_code}. */
    private static final Pattern IDENTIFIER = Pattern.compile("\\b[a-z]+(?:[A-Z]|_[a-z])\\w{1,40}\\b");

    private static final int MAX_FIELDS = 4;
    private static final int MAX_REFUSALS = 2;
    private static final int MAX_WORDS = 12;

    /** The first refused requests with further fields. A message may spell a name unlike the body, so it tries both ways. */
    Stream<Request> guesses(List<InputSearch.Attempt> attempts) {
        return attempts.stream().filter(this::mayLackFields).limit(MAX_REFUSALS).flatMap(attempt -> {
            List<String> names = names(attempt);
            return Stream.of(
                    with(attempt.request(), names.stream().map(name -> name.replace('-', '_'))),
                    with(attempt.request(), names.stream().map(UndescribedFields::inCamelCase)));
        });
    }

    private boolean mayLackFields(InputSearch.Attempt attempt) {
        Request request = attempt.request();
        Response response = attempt.response();
        boolean isGuessed =
                request.operation().recorded().isEmpty() && !inputs.isGiven(Field.body(request.operation()));
        boolean isAboutInput = response.status() > Response.NONE && !response.isDenied() && !response.isPage();
        return request.body().orElse("") instanceof Map && isGuessed && isAboutInput;
    }

    /** As {@link Words#of} writes them. */
    private List<String> names(InputSearch.Attempt attempt) {
        String message = attempt.refusal().message();
        List<String> described =
                Field.in(attempt.request()).stream().map(Field::name).toList();
        Stream<String> identifiers = IDENTIFIER
                .matcher(message)
                .results()
                .map(MatchResult::group)
                .filter(name -> !described.contains(name))
                .map(Words::of);
        Optional<String> id = attempt.response().status() == 404 ? idOfResourceIn(message) : Optional.empty();
        return Stream.concat(id.stream(), identifiers)
                .distinct()
                .limit(MAX_FIELDS)
                .toList();
    }

    /** "Gift card not found" suggests {@code gift-card-id}, if a request creates gift cards. */
    private Optional<String> idOfResourceIn(String message) {
        List<String> words =
                Stream.of(Words.of(message).split("-", -1)).limit(MAX_WORDS).toList();
        Stream<String> pairs =
                IntStream.range(1, words.size()).mapToObj(index -> words.get(index - 1) + "-" + words.get(index));
        return Stream.concat(pairs, words.stream())
                .filter(inputs::isProducible)
                .findFirst()
                .map(noun -> noun + "-id");
    }

    private Request with(Request request, Stream<String> names) {
        Request completed = request;
        for (String name : names.toList()) {
            Field field = new Field(List.of(Request.BODY, name), Schema.ANY, true);
            if (!field.isSentIn(request)) {
                completed = inputs.withGuess(completed, field);
            }
        }
        return completed;
    }

    private static String inCamelCase(String words) {
        return Pattern.compile("-(\\w)")
                .matcher(words)
                .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
    }
}
