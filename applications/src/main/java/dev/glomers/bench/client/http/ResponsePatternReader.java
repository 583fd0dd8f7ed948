package dev.glomers.bench.client.http;

import dev.glomers.bench.client.Schema;
import dev.glomers.bench.client.WorkloadKeys;
import dev.glomers.bench.client.http.ResponsePattern.Meaning;
import dev.glomers.bench.client.template.TemplateReader;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.bench.support.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Reads the keys {@code ok}, {@code refused} and {@code absent} of an HTTP request. */
final class ResponsePatternReader {
    private static final String STATUS = "status";
    private static final String BODY = "body";
    private static final String CONTAINS = "contains";

    private ResponsePatternReader() {}

    /** Reads the patterns of a request in the order in which they are tried: those that look at the body come first. */
    static List<ResponsePattern> readAll(Yaml.Mapping request) {
        List<ResponsePattern> withBody = new ArrayList<>();
        List<ResponsePattern> withoutBody = new ArrayList<>();
        List<Long> named = new ArrayList<>();
        for (Meaning meaning : Meaning.values()) {
            for (Yaml entry : oneOrMany(request.get(meaning.name().toLowerCase(Locale.ROOT)))) {
                ResponsePattern pattern = read(meaning, entry);
                if (pattern.looksAtBody()) {
                    withBody.add(pattern);
                    continue;
                }
                if (pattern.statuses().stream().anyMatch(named::contains)) {
                    entry.refuse("a status with one meaning", "name it once, below ok, refused or absent");
                }
                if (meaning == Meaning.ABSENT
                        && pattern.statuses().stream().anyMatch(ResponsePatternReader::isTransientError)) {
                    entry.position()
                            .warn(
                                    "a status of a transient error below absent",
                                    "leave it out, or a read that gets it counts as having found no value");
                }
                named.addAll(pattern.statuses());
                withoutBody.add(pattern);
            }
        }
        withBody.addAll(withoutBody);
        return List.copyOf(withBody);
    }

    private static boolean isTransientError(long status) {
        return status == 408 || status == 429 || status >= 500;
    }

    private static List<Yaml> oneOrMany(Optional<Yaml> value) {
        return value.map(each -> each instanceof Yaml.Sequence list ? list.items() : List.of(each))
                .orElse(List.of());
    }

    private static ResponsePattern read(Meaning meaning, Yaml entry) {
        if (!(entry instanceof Yaml.Mapping map)) {
            return new ResponsePattern(meaning, statuses(Optional.of(entry)), Optional.empty(), Optional.empty());
        }
        map.allowOnly(
                WorkloadKeys.table("pattern").names(),
                key -> "write {body: {" + key + ": ...}} for a field of the body");
        if (map.entries().isEmpty()) {
            map.refuse("a status, or a map of status, body and contains", "");
        }
        return new ResponsePattern(
                meaning,
                statuses(map.get(STATUS)),
                map.get(BODY).map(ResponsePatternReader::bodyTest),
                map.text(CONTAINS, "a string that the body contains"));
    }

    private static List<Long> statuses(Optional<Yaml> value) {
        return oneOrMany(value).stream()
                .flatMap(each -> each.asNumber(200, 599).stream())
                .toList();
    }

    /** An object may have more fields than the pattern, and null also matches a field that is left out. */
    private static Predicate<JsonNode> bodyTest(Yaml pattern) {
        if (pattern instanceof Yaml.Mapping map) {
            Predicate<JsonNode> test = JsonNode::isObject;
            for (String name : map.entries().keySet()) {
                Predicate<JsonNode> field = bodyTest(map.get(name).orElseThrow());
                test = test.and(json -> field.test(json.path(name)));
            }
            return test;
        }
        if (pattern instanceof Yaml.Sequence list) {
            Predicate<JsonNode> test =
                    json -> json.isArray() && json.size() == list.items().size();
            for (int i = 0; i < list.items().size(); i++) {
                int index = i;
                Predicate<JsonNode> element = bodyTest(list.items().get(i));
                test = test.and(json -> element.test(json.path(index)));
            }
            return test;
        }
        Object constant = TemplateReader.constant((Yaml.Scalar) pattern);
        return constant == null
                ? json -> json.isNull() || json.isMissingNode()
                : Schema.constant(EdnJson.of(constant)).matches();
    }
}
