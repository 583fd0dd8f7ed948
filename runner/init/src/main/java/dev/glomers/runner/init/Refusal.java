package dev.glomers.runner.init;

import dev.glomers.bench.client.template.ValuePath;
import dev.glomers.checkers.text.Cut;
import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Words;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What an error response suggests about the request. Services word these freely, so all of it only orders the next guesses.
 *
 * @param message the response without its envelope, and without its echo of the request
 */
record Refusal(int status, String message) {
    private static final int MAX_LENGTH = 4000;
    /** After its headline, a debug page quotes the code and the request, and so mentions every field. */
    private static final int MAX_LENGTH_OF_CRASH = 400;

    private static final List<String> ENVELOPE =
            List.of("input", "url", "id", "timestamp", "instance", "stack", "trace", "traceId", "requestId");
    /** In a list of complaints, these keys have the name of the field. */
    private static final List<String> FIELD_KEYS = List.of("path", "param", "field", "loc", "property");

    /** The phrases that introduce valid values. Some are common in prose, and count only before a quote or a choice. */
    private static final List<String> OFFERING = List.of(
            "one of",
            "(?:allowed|valid|possible|supported) (?:values|\\w+s(?= are|:))",
            "(?:either|e\\.g\\.,?|such as)(?= ['\"`“‘])",
            "(?:must|should) be(?= ['\"`“]|\\s\\w+ or )");

    private static final String FILLER = "(?: are| the following(?: values)?)?";
    private static final String REST_OF_SENTENCE = "([^.;\\n]+)";
    private static final Pattern OFFER =
            Pattern.compile("(?i)(?:" + String.join("|", OFFERING) + ")" + FILLER + REST_OF_SENTENCE);
    /** How validators, ORMs and databases name a field that they miss. The group is its name. */
    private static final List<Pattern> MISSING = Stream.of(
                    "(?:missing|required)(?: required)?(?: \\w+ \\w+(?=:)| field| property| parameter| key)?:? ['\"`]?(\\w+)",
                    "(\\w+)['\"`\\]:]* (?:this field |field )?(?:is required|required|is missing|not present|can(?:'t|not) be|(?:must|should) (?:not )?be)",
                    "(?:null value in column|\\(reading|destructure property|value is empty:|KeyError:) ['\"]?(\\w+)",
                    "^(?:" + String.join("|", FIELD_KEYS) + ") (\\w+)$")
            .map(regex -> Pattern.compile(regex, Pattern.CASE_INSENSITIVE | Pattern.MULTILINE))
            .toList();

    static Refusal of(Request request, Response response) {
        StringJoiner message = new StringJoiner("\n");
        Object body = response.isPage() ? response.visibleText().replaceAll("\\s+", " ") : response.body();
        Trees.scalars(body).forEach((pointer, value) -> {
            if (value instanceof String line && !isInEnvelope(pointer)) {
                message.add(needsItsKey(pointer, line) ? Trees.field(pointer) + " " + line : line);
            }
        });
        // Equal complaints must be equal although they quote different values.
        String text = Cut.at(
                message.toString(), response.isPage() && response.status() >= 500 ? MAX_LENGTH_OF_CRASH : MAX_LENGTH);

        for (Object sent : Trees.scalars(request.input()).values()) {
            if (Templates.isInvented(sent)) {
                text = text.replace(Templates.filled(sent, response.unique()).toString(), "");
            }
        }
        return new Refusal(response.status(), text.replaceAll("\\d{7,}", ""));
    }

    boolean mentions(Field field) {
        String resource = Ids.stem(field.name());
        String name = resource.isEmpty() ? Words.singular(field.name()) : resource;
        // These words introduce the name of another field.
        String text =
                message.replaceAll("(?i)\\b(key|field|property) (?=['\"`])|request body|(?m)^(loc )?body$|/body/", "");
        return !name.isEmpty()
                && Words.has(
                        text, name.replace("-", "-?") + "|" + Words.of(field.name()) + "|" + Words.key(field.name()));
    }

    /** A field of the request can have the name of a part of the envelope, as in {@code {url: [...]}}. */
    private static boolean isInEnvelope(List<String> pointer) {
        return !Collections.disjoint(pointer, ENVELOPE) && Collections.indexOfSubList(pointer, List.of("url", "0")) < 0;
    }

    /** Django and Rails list their complaints below the names of the fields. */
    private static boolean needsItsKey(List<String> pointer, String line) {
        boolean isNameOfField = line.matches("\\w+") && FIELD_KEYS.contains(Trees.field(pointer));
        return pointer.size() > 1 && (isNameOfField || !ValuePath.isIndex(pointer.get(pointer.size() - 2)));
    }

    boolean isLike(Refusal other) {
        return kind().equals(other.kind());
    }

    /** Equal for refusals that differ only in the ids and numbers that they quote, or in the order of their complaints. */
    String kind() {
        return status + " "
                + Stream.of(message.split("\\s+", -1))
                        .filter(word -> !word.matches("\\W*\\d.*|.*\\d.*\\d.*"))
                        .sorted()
                        .toList();
    }

    /** Only the lines that mention a field, unless they have no more than its name. */
    Refusal about(Field field) {
        List<String> lines = message.lines().toList();
        List<String> own = lines.stream()
                .filter(line -> new Refusal(status, line).mentions(field))
                .toList();
        boolean hasComplaint = own.stream().anyMatch(line -> line.split(" ", -1).length > 2);
        return hasComplaint ? new Refusal(status, String.join("\n", own)) : this;
    }

    boolean mentionsPathOf(Operation operation) {
        return Words.literals(operation.path()).stream()
                .limit(2)
                .anyMatch(word -> Words.has(message, Words.singular(word)));
    }

    /** The words that follow a phrase such as "must be one of". */
    static List<String> offeredValues(String text) {
        return OFFER.matcher(text)
                .results()
                .flatMap(offer -> Stream.of(offer.group(1).split("[^\\w-]+", -1)))
                .filter(word -> !word.matches("|or|and|the|allowed|values|-"))
                .limit(3)
                .toList();
    }

    /** The numbers in the message, which may be bounds. */
    List<Long> numbers() {
        return Pattern.compile("\\b\\d{1,6}\\b")
                .matcher(message)
                .results()
                .map(each -> Long.valueOf(each.group()))
                .limit(2)
                .toList();
    }

    /** The names of fields that the service misses. The description may lack them. */
    List<String> missingFields() {
        return MISSING.stream()
                .flatMap(pattern -> pattern.matcher(message).results())
                .map(match -> match.group(1))
                .filter(name -> !name.matches("(?i)field|is|are|a|the|have|or|for|to|it|you|there|input|data|fields"))
                .filter(name -> !name.equals("body") || !message.matches("(?is).*(request|loc) body.*"))
                .distinct()
                .toList();
    }
}
