package dev.glomers.bench.client.http.mock;

import dev.glomers.bench.client.WorkloadKeys;
import dev.glomers.bench.client.WorkloadValues;
import dev.glomers.bench.client.http.HttpProtocol;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.TemplateReader;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.KeyTable;
import dev.glomers.bench.support.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads {@code mocks} in a workload: the servers that nodes call, with the requests that each of them answers. */
public final class MockReader {
    public static final String MOCKS = "mocks";

    private static final KeyTable TABLE = WorkloadKeys.table("mock");
    private static final List<String> KEYS = List.copyOf(TABLE.names());
    private static final String UNDOES = "undoes";
    private static final int MAX_FAULTS = 5;
    private static final Pattern FAULT = Pattern.compile(Mock.SILENT + "|" + Mock.LATE + "|[2-5]\\d\\d");

    private MockReader() {}

    public static List<Mock> read(Yaml.Mapping workload) {
        Optional<Yaml> servers = workload.get(MOCKS);
        if (servers.isEmpty()) {
            return List.of();
        }
        boolean keepsAlive = HttpProtocol.keepsAlive(workload);
        List<Mock> mocks = new ArrayList<>();
        servers.get()
                .asEntries("a map of servers by name")
                .forEach((server, entry) -> mocks.addAll(readServer(server, keepsAlive, entry.value())));
        if (!mocks.isEmpty() && workload.has("keys")) {
            workload.key(MOCKS).refuse("mocks in a workload with keys", "requests without keys", "leave out keys");
        }
        return mocks;
    }

    private static List<Mock> readServer(String server, boolean keepsAlive, Yaml requests) {
        List<Mock> mocks = new ArrayList<>();
        Map<String, Yaml.Entry> routes = requests.asEntries("a map of requests by name");
        routes.forEach((name, request) -> {
            Optional<Yaml.Mapping> map = request.value().asMap("a map of " + String.join(", ", KEYS));
            if (map.isPresent()) {
                readRequest(server, keepsAlive, name, map.get(), routes).ifPresent(mocks::add);
            }
        });
        return mocks;
    }

    private static Optional<Mock> readRequest(
            String server, boolean keepsAlive, String name, Yaml.Mapping map, Map<String, Yaml.Entry> routes) {
        map.allowOnly(KEYS);
        Optional<Yaml> written = map.required(HttpProtocol.KEY, HttpProtocol.EXPECTED, "");
        Optional<Matcher> request = written.flatMap(HttpProtocol::request);
        if (request.isEmpty()) {
            return Optional.empty();
        }
        MockRoute route = MockRoute.read(request.get().group(), written.get());
        TemplateReader reader = templateReader(route);
        Template wholeBody = values -> values.apply(new Template.Reference.Named(Mock.BODY, List.of()));
        Template value = map.get("value").map(reader::read).orElse(wholeBody);
        Optional<Template> sameFor = map.get("same-for").map(reader::read);
        Optional<Mock.Undo> undoes = map.get(UNDOES).flatMap(other -> readUndo(other, routes));
        return Optional.of(
                new Mock(server, keepsAlive, name, route, value, sameFor, undoes, readResponse(map, reader)));
    }

    private static Optional<Mock.Undo> readUndo(Yaml written, Map<String, Yaml.Entry> routes) {
        Map<String, Yaml.Mapping> undoable = new LinkedHashMap<>();
        routes.forEach((name, route) -> {
            if (route.value() instanceof Yaml.Mapping map && !map.has(UNDOES)) {
                undoable.put(name, map);
            }
        });
        String expected =
                "another route of this mock" + (undoable.isEmpty() ? "" : ": ") + String.join(", ", undoable.keySet());
        return written.asText(expected).flatMap(text -> {
            List<String> steps = List.of(text.split("\\.", -1));
            List<String> path = steps.subList(1, steps.size());
            Yaml.Mapping route = undoable.get(steps.get(0));
            if (route == null) {
                return written.refuse(expected, Nearest.hint(steps.get(0), undoable.keySet()));
            }
            if (!path.isEmpty()
                    && !(route.get("reply").orElse(null) instanceof Yaml.Mapping reply && reply.has(path.get(0)))) {
                return written.refuse(
                        "a field of the reply of " + steps.get(0),
                        "give " + steps.get(0) + " a reply such as {" + path.get(0) + ": $unique}");
            }
            return Optional.of(new Mock.Undo(steps.get(0), path));
        });
    }

    private static TemplateReader templateReader(MockRoute route) {
        Set<String> known = new LinkedHashSet<>(route.names());
        known.addAll(List.of(Mock.BODY, Mock.QUERY, Template.HEADERS, Template.UNIQUE));
        Map<String, @Nullable Object> examples = new TreeMap<>();
        examples.put(Template.UNIQUE, TemplateReader.NUMBER);
        route.names().forEach(each -> examples.put(each, ""));
        return new TemplateReader(known, examples, false);
    }

    private static Mock.Response readResponse(Yaml.Mapping map, TemplateReader reader) {
        Template body = map.get("reply").map(reader::read).orElse(values -> null);
        long status = TABLE.valueIn(map, "status").asNumber(200, 599).orElse(200L);
        Duration delay = WorkloadValues.duration(TABLE.valueIn(map, "delay")).orElse(Duration.ZERO);
        List<String> faults = map.get("sometimes").map(MockReader::readFaults).orElse(List.of());
        return new Mock.Response((int) status, body, delay, faults);
    }

    private static List<String> readFaults(Yaml value) {
        String expected = "up to five of silent, late and statuses such as 503";
        List<String> faults = new ArrayList<>();
        for (Yaml item : value.asList(expected)) {
            item.asParsed(expected, text -> Optional.of(text).filter(FAULT.asMatchPredicate()))
                    .ifPresent(faults::add);
        }
        if (faults.size() > MAX_FAULTS) {
            value.refuse(expected, "");
        }
        return faults;
    }
}
