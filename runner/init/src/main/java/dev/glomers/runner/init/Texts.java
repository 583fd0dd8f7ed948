package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Schema;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Guesses strings. Where it can, it makes them unique, so that one round does not collide with another. */
final class Texts {
    /** The words for the end of a period. */
    static final String ENDS = "end|until|to|out|checkout|expire|expiry|due|departure";

    /** The fields that take any text, beginning with those that most likely name an item. */
    static final List<String> LABELS = List.of(
            "title",
            "name",
            "subject",
            "summary",
            "text",
            "content",
            "body",
            "message",
            "description",
            "note",
            "comment",
            "memo",
            "label",
            "full-name",
            "display-name",
            "bio");

    /** Policies disagree about the length and the special characters. */
    static final List<String> PASSWORDS = List.of("Tiger@71lamp", "Tiger71lamp", "Tiger-71-lamp-Orbit#9");

    private static final String LATER_DAY = "2040-01-03";
    /** Follows each day that {@code $unique} gives. */
    private static final String LAST_DAY = "2099-01-01";

    private static final String PAST_DAY = "2000-01-02";
    private static final String UNIQUE_DAY = "${unique.to-date}";
    private static final String DATES = "date|day|on|check-?in|check-?out|birth|birthday|birthdate|dob";
    private static final String TIMES = DATES + "|time|datetime|timestamp|at|start|end|deadline|8601";
    private static final String EMAIL = "user${unique}@example.com";
    private static final String URL = "https://example.com/${unique}";
    /** Any seven digits make a valid German mobile number. No North American exchange begins with a 1, as {@code $unique} does. */
    private static final String PHONE = "+49171${unique}";

    private static final int MAX_LENGTH = 1000;
    private static final String DAY = "2040-01-02";
    /** One pixel, in Base64. */
    private static final String PNG =
            "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNgAAAAAgABSK+kcQAAAABJRU5ErkJggg==";

    private static final String LETTERS = "${unique.to-letters}";

    /** A format, or the last word of a name, and values for it. */
    private record Form(String words, List<String> values) {
        Form(String words, String... values) {
            this(words, List.of(values));
        }
    }

    private static final List<Form> FORMS = List.of(
            new Form("e?mail|email-address", EMAIL),
            new Form("url|uri|link|website|homepage|image|avatar|photo", URL, URL + ".png"),
            new Form("uuid\\d?|guid", Templates.UUID),
            new Form("hostname|host|domain|fqdn", "host${unique}.example.com"),
            new Form("ip|ipv4", "192.0.2.1"),
            new Form("ipv6", "2001:db8::1"),
            new Form("colou?r", "#336699", "336699", "blue"),
            new Form("isbn\\d*", "978030${unique}", "9780306406157", "0306406152"),
            new Form("iban", "DE89370400440532013000"),
            new Form("card|card-number", "4242424242424242"),
            new Form("zip|zip-?code|post(al)?-?code", "10115", "SW1A 1AA"),
            new Form("mongo(db)?-id|object-?id", "00000000000000000${unique}"),
            new Form("currency|currency-code", "USD", "EUR"),
            new Form("country|country-code", "US"),
            new Form("language|locale|lang", "en", "en-US"),
            new Form("timezone|time-zone", "UTC"),
            new Form(
                    "(phone|telephone|tel|mobile)(-?number|-no)?",
                    PHONE,
                    "987${unique}",
                    "+12025550123",
                    "1380${unique}",
                    "091${unique}",
                    "2025550123"),
            new Form("content-type", "application/json", "json"),
            new Form("duration", "PT1H", "1h"),
            new Form("byte|base64", "${unique.to-base64}", PNG));

    private Texts() {}

    /** @param isConsumer whether the request is about a fresh resource, for which any fixed date is free */
    static List<Object> of(Field field, boolean isConsumer) {
        Schema schema = field.schema();
        List<String> examples = schema.examples().stream()
                .filter(example -> example instanceof String text && !text.isEmpty())
                .map(example -> Templates.literal(example).toString())
                .limit(2)
                .toList();
        List<String> texts = new ArrayList<>(formed(field, isConsumer));
        String word = Words.of(field.name()).replaceAll(".*-|\\d", "");
        String name = (word.isEmpty() ? "text" : word) + Templates.UNIQUE;
        if (shouldBeUnique(field)) {
            texts.add(fits(name, schema) ? name : LETTERS);
        }
        texts.addAll(examples);
        texts.addAll(Refusal.offeredValues(schema.description()));
        texts.add(name);
        schema.examples().stream()
                .limit(2)
                .forEach(example -> RecordedText.unique(example.toString()).stream()
                        .limit(1)
                        .forEach(texts::add));

        texts.addAll(List.of(
                LETTERS,
                "A" + Templates.UNIQUE,
                name + " is a text that is long enough for a description",
                name + ".example.com.",
                Templates.UNIQUE + "0"));
        texts.add(name + "x".repeat(Math.min(MAX_LENGTH, schema.minLength())));
        schema.pattern()
                .map(PatternSample::of)
                .map(sample -> Templates.literal(sample).toString())
                .ifPresent(sample -> {
                    texts.addAll(List.of(
                            sample + Templates.UNIQUE,
                            sample + LETTERS,
                            sample.replaceFirst("\\d{1,7}", "\\${unique}"),
                            sample));
                });
        texts.add("x".repeat(Math.min(MAX_LENGTH, Math.max(1, schema.minLength()))));
        // A validator may demand a form that neither the description nor the refusal names.
        texts.addAll(List.of(EMAIL, DAY, URL, PHONE, "2"));
        List<String> fitting =
                texts.stream().distinct().filter(text -> fits(text, schema)).toList();
        return List.copyOf(fitting.isEmpty() ? texts : fitting);
    }

    /** Unique if it has room for that. */
    static String ofLength(long length) {
        int padding = (int) Math.min(MAX_LENGTH, length)
                - Long.toString(Probe.FIRST_UNIQUE).length();
        return padding < 0 ? "X".repeat((int) length) : "x".repeat(padding) + LETTERS;
    }

    private static boolean shouldBeUnique(Field field) {
        return Words.endsWith(
                field.name(), String.join("|", LABELS) + "|" + Ids.WORDS + "|value|reference|email|\\w*tag");
    }

    static boolean isLabel(Field field) {
        return LABELS.contains(Words.of(field.name()))
                && field.schema().is("string")
                && !field.schema().isEnumeration();
    }

    private static List<String> formed(Field field, boolean isConsumer) {
        if (field.isPassword()) {
            return PASSWORDS;
        }
        String format = field.schema().description().contains("base64")
                ? "base64"
                : field.schema().format();
        for (String kind : List.of(format, field.name())) {
            if (Words.endsWith(kind, TIMES)) {
                return times(field, kind, isConsumer);
            }
            for (Form form : FORMS) {
                if (Words.endsWith(kind, form.words)) {
                    return form.values;
                }
            }
        }
        return List.of();
    }

    /** The values of the forms that a complaint names, as "contact must be an email" does. */
    static List<String> demandedBy(String complaint, Field field) {
        Stream<String> times =
                Words.has(complaint, "date|datetime|8601") ? times(field, "date", true).stream() : Stream.empty();
        return Stream.concat(
                        FORMS.stream()
                                .filter(form -> Words.has(complaint, form.words))
                                .flatMap(form -> form.values.stream()),
                        times)
                .toList();
    }

    private static List<String> times(Field field, String kind, boolean isConsumer) {
        String hour = "10:00:00";
        String day = Words.has(field.name(), "birth\\w*|dob") ? PAST_DAY : isConsumer ? DAY : UNIQUE_DAY;
        String moment = day + "T" + hour + "Z";
        List<String> times;
        if (field.schema().format().equals("time")) {
            times = List.of(hour, hour + "Z", "10:00");
        } else if (Words.endsWith(kind, DATES)) {
            times = List.of(day, PAST_DAY, moment, DAY, UNIQUE_DAY);
        } else {
            times = List.of(
                    moment, day + "T" + hour, PAST_DAY + "T" + hour + "Z", day + " " + hour, day, hour, "10:00");
        }
        return Words.has(field.name(), ENDS) ? times.stream().map(Texts::later).toList() : times;
    }

    /** The end of a period that begins at a guessed time. Any other text stays as it is. */
    static String later(String time) {
        if (time.equals(DAY) || time.equals(UNIQUE_DAY)) {
            return time.equals(DAY) ? LATER_DAY : LAST_DAY;
        }
        return time.replace("10:00", "11:00");
    }

    /** Swaps the two ends of a guessed period. A departure ends a stay, but begins a journey. */
    static Object withReversedPeriod(Object input) {
        Collection<Object> values = Trees.scalars(input).values();
        Map<String, String> opposites = new TreeMap<>();
        for (Object value : values) {
            if (value instanceof String start && !later(start).equals(start) && values.contains(later(start))) {
                opposites.put(start, later(start));
                opposites.put(later(start), start);
            }
        }
        return Trees.mapTexts(input, text -> opposites.getOrDefault(text, text));
    }

    /** Moves a guessed time into the past. Any other text stays as it is. */
    static String past(String time) {
        return time.replace(UNIQUE_DAY, PAST_DAY).replace(DAY, PAST_DAY);
    }

    /** The input with a period that begins earlier, and so overlaps with the usual one without being equal. */
    static Object withEarlierStart(Object input) {
        boolean hasEnd = !withReversedPeriod(input).equals(input);
        return hasEnd
                ? Trees.mapTexts(
                        input, text -> text.equals(DAY) ? "2040-01-01" : text.replace(DAY + "T10", DAY + "T09"))
                : input;
    }

    private static boolean fits(String template, Schema schema) {
        String text = Templates.filled(template, Probe.FIRST_UNIQUE).toString();
        return text.length() >= schema.minLength()
                && text.length() <= schema.maxLength()
                && schema.pattern()
                        .map(pattern -> PatternSample.allows(pattern, text))
                        .orElse(true);
    }
}
