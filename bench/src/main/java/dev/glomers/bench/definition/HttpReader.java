package dev.glomers.bench.definition;

import dev.glomers.bench.client.http.HttpDiagnostics;
import dev.glomers.bench.client.http.HttpRequest;
import dev.glomers.bench.client.http.HttpRequestSpec;
import dev.glomers.bench.client.http.UrlEncoding;
import dev.glomers.bench.client.http.mock.Mock;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.definition.RequestReader.Sent;
import dev.glomers.bench.text.TimeWithUnit;
import dev.glomers.bench.workload.Servers;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.yaml.Yaml;
import dev.glomers.checkers.edn.Keyword;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the requests of a workload whose nodes are servers with HTTP. The timeout is for requests that name none. */
record HttpReader(Servers servers, List<Mock> mocks, Duration defaultTimeout, DatabaseReader databases) {
    static final String HTTP = "http";
    static final String LOGIN = HttpDiagnostics.LOGIN;
    static final String MOCKS = "mocks";
    private static final String TIMEOUT = "timeout";
    private static final String KEEP_ALIVE = "keep-alive";
    /** What a result can refer to. */
    static final List<String> OF_REPLY =
            List.of(DefinedClient.REPLY, DefinedResponse.OfHttp.STATUS, HttpRequest.HEADERS);

    private static final String EXAMPLE = "GET /items/$key";
    static final String EXPECTED = "a method and a path, such as " + EXAMPLE;
    private static final Pattern REQUEST = Pattern.compile("(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) (/\\S*)");
    private static final Pattern WITH_SERVER = Pattern.compile("(?i)([A-Z]+ )?https?://[^/\\s]+(/.*)?");
    static final int MAX_PORT = 65_535;

    static HttpReader of(Yaml.Mapping workload) {
        int port = WorkloadKeys.HTTP_WORKLOAD
                .valueIn(workload, "port")
                .asNumber(1, MAX_PORT)
                .orElse(1L)
                .intValue();
        Optional<Yaml> ready = workload.get("ready");
        Yaml.Mapping readiness = new Yaml.Mapping(workload.place(), Map.of());
        if (ready.isPresent() && ready.get() instanceof Yaml.Mapping full) {
            full.allowOnly(WorkloadKeys.READY.names());
            readiness = full;
            ready = full.get(HTTP);
        }
        Duration startTimeout =
                WorkloadKeys.READY.valueIn(readiness, "within").asDuration().orElse(Duration.ZERO);
        Optional<String> readyRequest = ready.flatMap(HttpReader::request).map(Matcher::group);
        boolean keepAlive = !workload.has(KEEP_ALIVE) || RequestReader.isTrue(workload, KEEP_ALIVE);
        List<Mock> mocks = MockReader.read(workload);
        List<String> mockedServers = mocks.stream().map(Mock::server).distinct().toList();
        Servers servers = new Servers(port, keepAlive, readyRequest, startTimeout, mockedServers);
        return new HttpReader(
                servers, mocks, timeout(workload).orElse(Workload.DEFAULT_TIMEOUT), DatabaseReader.of(workload));
    }

    private static Optional<Duration> timeout(Yaml.Mapping map) {
        Optional<Yaml> written = map.get(TIMEOUT);
        Optional<Duration> timeout = written.flatMap(HttpReader::duration);
        return timeout.filter(Duration::isZero).isPresent() ? written.get().refuse("a time above 0", "") : timeout;
    }

    static Optional<Duration> duration(Yaml value) {
        return value.asParsed(TimeWithUnit.EXPECTED, TimeWithUnit::parse);
    }

    /** What to write instead of a key that other tools have for a request. */
    static String otherKey(String key) {
        if (key.equals("definite-errors")) {
            return "write refused, with the statuses after which the request had no effect";
        }
        return List.of("body", "data", "json").contains(key)
                ? "write send instead of " + key
                : key.matches("(?i)get|head|post|put|patch|delete|url|path") ? "write http: " + EXAMPLE : "";
    }

    static Optional<Matcher> request(Yaml value) {
        Optional<String> text = value.asText(EXPECTED);
        Matcher request = REQUEST.matcher(text.orElse(""));
        if (text.isPresent() && !request.matches()) {
            value.refuse(EXPECTED, fix(text.get()));
        }
        return request.matches() ? Optional.of(request) : Optional.empty();
    }

    private static String fix(String text) {
        Matcher whole = WITH_SERVER.matcher(text);
        if (whole.matches()) {
            return "leave out the server, since each client sends to its own node: "
                    + Optional.ofNullable(whole.group(1)).orElse("GET ").toUpperCase(Locale.ROOT)
                    + Optional.ofNullable(whole.group(2)).orElse("/");
        }
        return text.startsWith("/")
                ? "write GET " + text
                : "write the method in capitals, and a path that begins with /";
    }

    /** What a client sends, and what the answers mean. Empty if there is a mistake, which this reports. */
    Optional<Sent> read(Yaml.Mapping map, TemplateReader reader, boolean isReadOnly) {
        if (DatabaseReader.keysOf(map).isPresent()) {
            return databases.read(map, reader, timeout(map).orElse(defaultTimeout));
        }
        Optional<Yaml> written =
                map.required(HTTP, EXPECTED, "write http below every request, since this workload tests a service");
        Optional<Matcher> request = written.flatMap(HttpReader::request);
        if (request.isEmpty()) {
            return Optional.empty();
        }
        Yaml.Place place = written.get().place();
        Template url = reader.readUrl(new Yaml.Scalar(place, request.get().group(2), Yaml.Kind.TEXT));
        Optional<Template> headers = map.get("headers")
                .flatMap(value -> value.asMap("a map of headers"))
                .map(reader::read);
        Optional<Template> body = map.get("send").map(reader::read);
        Optional<Yaml> reply = map.get("reply");
        if (isReadOnly && reply.isEmpty() && !map.has("result")) {
            map.refuse("no reply", "what the request reads", "write, for example, reply: {value: any}");
        }
        Optional<Yaml.Mapping> object =
                reply.filter(Yaml.Mapping.class::isInstance).map(Yaml.Mapping.class::cast);
        HttpRequestSpec spec = new HttpRequestSpec(
                timeout(map).orElse(defaultTimeout),
                ResponsePatternReader.readAll(map),
                object.map(SchemaReader::fields).orElse(Map.of()),
                object.isPresent() ? Optional.empty() : reply.map(SchemaReader::read),
                pathVariables(url));
        String method = request.get().group(1);
        Template message = values -> {
            Map<Keyword, @Nullable Object> all = new LinkedHashMap<>();
            all.put(Keyword.of(HttpRequest.METHOD), method);
            all.put(Keyword.of(HttpRequest.PATH), url.fill(values));
            headers.ifPresent(each -> all.put(Keyword.of(HttpRequest.HEADERS), each.fill(values)));
            body.ifPresent(each -> all.put(Keyword.of(HttpRequest.BODY), each.fill(values)));
            return all;
        };
        return Optional.of(new Sent(message, new RequestForm.OverHttp(spec)));
    }

    /** The names of the variables before the query. */
    private static List<String> pathVariables(Template url) {
        List<Template.Reference> references = new ArrayList<>();
        // The question mark of a value is escaped, so the first one that remains begins the query.
        String marked = String.valueOf(url.fill(reference -> {
            references.add(reference);
            return Template.OTHER;
        }));
        int count = marked.split("\\?", 2)[0].split(UrlEncoding.ofValue(Template.OTHER), -1).length - 1;
        return references.stream()
                .limit(count)
                .flatMap(each ->
                        each instanceof Template.Reference.Named named ? Stream.of(named.name()) : Stream.empty())
                .toList();
    }
}
