package dev.glomers.bench.input.workload;

import dev.glomers.bench.check.CheckDefinition;
import dev.glomers.bench.check.CheckTrait;
import dev.glomers.bench.client.http.HttpProtocol;
import dev.glomers.bench.support.yaml.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Rewrites the short forms of checks in a workload into requests and roles. All values keep their positions in the file.
 *
 * <ul>
 *   <li>{@code same: [a, b, c]} compares the first list with each of the others.
 *   <li>{@code none: a} and {@code none: [a, b]} name the requests that must come back empty.
 *   <li><code>none: {sql: db, query: ...}</code> also defines such a request, which is sent at the end.
 * </ul>
 */
final class CheckShorthands {
    private static final String REQUESTS = "requests";
    private static final String CHECK = "check";
    private static final String WRITE = "write";

    private final Map<String, Yaml.Entry> requests;
    private final List<Yaml> checks = new ArrayList<>();
    private boolean hasShorthand;

    private CheckShorthands(Yaml.Mapping requests) {
        this.requests = new LinkedHashMap<>(requests.entries());
    }

    static Yaml.Mapping expand(Yaml.Mapping workload) {
        Yaml check = workload.get(CHECK).orElse(null);
        if (check == null || !(workload.get(REQUESTS).orElse(null) instanceof Yaml.Mapping written)) {
            return workload;
        }
        CheckShorthands expanded = new CheckShorthands(written);
        expanded.addAll(check);
        if (!expanded.hasShorthand) {
            return workload;
        }
        Map<String, Yaml.Entry> entries = new LinkedHashMap<>(workload.entries());
        entries.put(
                REQUESTS,
                new Yaml.Entry(workload.key(REQUESTS), new Yaml.Mapping(written.position(), expanded.requests)));
        entries.put(CHECK, new Yaml.Entry(workload.key(CHECK), new Yaml.Sequence(check.position(), expanded.checks)));
        return new Yaml.Mapping(workload.position(), entries);
    }

    private void addAll(Yaml check) {
        if (check instanceof Yaml.Sequence list && !list.items().isEmpty()) {
            list.items().forEach(this::addAll);
        } else if (check instanceof Yaml.Mapping map && !map.entries().isEmpty()) {
            map.entries().forEach((name, entry) -> {
                List<Yaml> details = details(name, entry.value());
                hasShorthand |= !details.equals(List.of(entry.value()));
                details.forEach(each ->
                        checks.add(new Yaml.Mapping(map.position(), Map.of(name, new Yaml.Entry(entry.key(), each)))));
            });
        } else {
            checks.add(check);
        }
    }

    /** The options and roles of each check that an entry stands for. */
    private List<Yaml> details(String check, Yaml written) {
        CheckDefinition definition = CheckDefinition.named(check).orElse(null);
        if (definition == null) {
            return List.of(written);
        }
        List<String> judged = definition.judged(Map.of());
        if (definition.has(CheckTrait.TAKES_LIST_TO_COMPARE) && written instanceof Yaml.Sequence lists) {
            if (lists.items().size() < 2) {
                lists.refuse("at least two requests or routes of mocks, such as [orders, events]", "");
            }
            return lists.items().stream()
                    .skip(1)
                    .<Yaml>map(
                            other -> entry(judged.get(0), lists.items().get(0)).over(entry(judged.get(1), other)))
                    .toList();
        }
        if (!definition.has(CheckTrait.TAKES_QUERIES)) {
            return List.of(written);
        }
        if (written instanceof Yaml.Mapping map) {
            return List.of(RequestReader.isForServer(map) ? defineRequest(check, judged.get(0), map) : map);
        }
        // Each request has a check of its own, so that each must succeed.
        List<Yaml> names =
                written instanceof Yaml.Sequence list && !list.items().isEmpty() ? list.items() : List.of(written);
        return names.stream().<Yaml>map(name -> entry(judged.get(0), name)).toList();
    }

    private Yaml defineRequest(String label, String role, Yaml.Mapping written) {
        Yaml.Position position = written.position();
        Yaml.Mapping defaults = entry("read-only", new Yaml.Scalar(position, "true", Yaml.Kind.BOOLEAN))
                .over(entry("at-end", new Yaml.Scalar(position, "only", Yaml.Kind.TEXT)));
        if (written.has(HttpProtocol.KEY)) {
            defaults = defaults.over(entry("reply", new Yaml.Scalar(position, "any", Yaml.Kind.TEXT)));
        }

        String name = Stream.iterate(1, number -> number + 1)
                .map(number -> number == 1 ? label : label + "-" + number)
                .filter(each -> !requests.containsKey(each))
                .findFirst()
                .orElseThrow();
        requests.put(name, new Yaml.Entry(position, written.without(WRITE).over(defaults)));
        return written.only(WRITE::equals).over(entry(role, new Yaml.Scalar(position, name, Yaml.Kind.TEXT)));
    }

    private static Yaml.Mapping entry(String key, Yaml value) {
        return new Yaml.Mapping(value.position(), Map.of(key, new Yaml.Entry(value.position(), value)));
    }
}
