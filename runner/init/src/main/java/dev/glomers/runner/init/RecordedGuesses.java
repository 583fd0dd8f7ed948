package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Values;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/**
 * Searches for the texts of a recorded request that must be unique. The first guess changes all that look like names, which a
 * validation may refuse, and no others, which a unique index may refuse.
 */
final class RecordedGuesses {
    private static final int MAX_SINGLE_FIELDS = 8;

    private final Request first;
    /** The recorded text at each pointer for which the first guess has neither a reference nor a constant. */
    private final Map<List<String>, String> texts = new LinkedHashMap<>();

    RecordedGuesses(Request first, Inputs inputs) {
        this.first = first;
        for (Field field : Field.in(first)) {
            Object sent = field.valueIn(first).orElse(Trees.NULL);
            if (field.schema().recorded().stream().findFirst().orElse(0) instanceof String text
                    && !field.schema().isEnumeration()
                    && !inputs.isGiven(field)
                    && RecordedText.candidates(text).contains(sent.toString())
                    && !RecordedText.unique(text).isEmpty()) {
                texts.put(field.pointer(), text);
            }
        }
    }

    /** The request as it was recorded, and then with more and more unique texts. */
    List<Request> all() {
        List<Request> guesses = new ArrayList<>(List.of(varied((pointer, text) -> false, 0)));
        texts.keySet().stream()
                .limit(MAX_SINGLE_FIELDS)
                .forEach(one -> guesses.add(varied((pointer, text) -> pointer.equals(one), 0)));
        // Addresses, codes and numbers, but neither names nor dates.
        guesses.add(varied((pointer, text) -> text.matches("(?!\\d{4}-).*[\\d@].*"), 0));
        guesses.add(varied((pointer, text) -> true, 0));
        guesses.add(varied((pointer, text) -> true, 1));
        return guesses;
    }

    /** @param choice among {@link RecordedText#unique} */
    private Request varied(BiPredicate<List<String>, String> isUnique, int choice) {
        Request request = first;
        for (Map.Entry<List<String>, String> text : texts.entrySet()) {
            List<String> unique = RecordedText.unique(text.getValue());
            request = request.with(
                    text.getKey(),
                    isUnique.test(text.getKey(), text.getValue())
                            ? unique.get(choice % unique.size())
                            : Values.literal(text.getValue()));
        }
        return request;
    }
}
