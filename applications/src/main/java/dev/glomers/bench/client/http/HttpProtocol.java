package dev.glomers.bench.client.http;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.ClientProtocol;
import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.RequestSource;
import dev.glomers.bench.client.RequestSpec;
import dev.glomers.bench.client.SchemaReader;
import dev.glomers.bench.client.Transport;
import dev.glomers.bench.client.WorkloadKeys;
import dev.glomers.bench.client.WorkloadValues;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.TemplateReader;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.checkers.edn.Keyword;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Requests over HTTP/1.1, which each client sends to its own node. */
public final class HttpProtocol implements ClientProtocol<HttpRequestSpec> {
    public static final String KEY = "http";
    public static final String COOKIE_JAR = "cookie-jar";
    public static final String EXAMPLE = "GET /items/$key";
    public static final String EXPECTED = "a method and a path, such as " + EXAMPLE;

    private static final String KEEP_ALIVE = "keep-alive";
    private static final Pattern REQUEST = Pattern.compile("(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) (/\\S*)");
    private static final Pattern WITH_SERVER = Pattern.compile("(?i)([A-Z]+ )?https?://[^/\\s]+(/.*)?");

    @Override
    public String key() {
        return KEY;
    }

    /** The port at which the nodes of a workload listen. */
    public static int port(Yaml.Mapping workload) {
        return WorkloadValues.port(WorkloadKeys.table("http-workload").valueIn(workload, "port"))
                .orElse(1);
    }

    /** Whether the clients and the mocks of a workload keep a connection open for later requests. */
    public static boolean keepsAlive(Yaml.Mapping workload) {
        return !workload.has(KEEP_ALIVE) || WorkloadValues.isTrue(workload, KEEP_ALIVE);
    }

    /** The body in the filled-in template of a request; missing if it has none. */
    public static JsonNode bodyIn(JsonNode fields) {
        return fields.path(HttpRequest.BODY);
    }

    /** Whether a request has a {@link #COOKIE_JAR}, and so not the session of the login. */
    public static boolean isOfOtherUser(RequestSpec request) {
        return request instanceof HttpRequestSpec http && !http.cookieJar().isEmpty();
    }

    /** Reads a method and a path, which are the two groups of the match. */
    public static Optional<Matcher> request(Yaml value) {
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

    @Override
    public Optional<HttpRequestSpec> read(RequestSource source) {
        Yaml.Mapping map = source.keys();
        TemplateReader reader = source.templates();
        Optional<Yaml> written =
                map.required(KEY, EXPECTED, "write http below every request, since this workload tests a service");
        Optional<Matcher> request = written.flatMap(HttpProtocol::request);
        if (request.isEmpty()) {
            return Optional.empty();
        }
        Yaml.Position position = written.get().position();
        Template url = reader.readEscaped(
                new Yaml.Scalar(position, request.get().group(2), Yaml.Kind.TEXT),
                UrlEncoding::ofLiteral,
                UrlEncoding::ofValue);
        Template headers = headers(source);
        Optional<Template> body = map.get("send").map(reader::read);
        Optional<Yaml> reply = map.get("reply");
        boolean isOfRound = source.purpose() == RequestSource.Purpose.ROUND;
        if (source.isReadOnly() && reply.isEmpty() && !map.has("result") && !map.has("capture")) {
            map.refuse("no reply", "what the request reads", "write, for example, reply: {value: any}");
        }
        Optional<Yaml.Mapping> object =
                reply.filter(Yaml.Mapping.class::isInstance).map(Yaml.Mapping.class::cast);
        boolean isPreparation = source.purpose() == RequestSource.Purpose.PREPARATION;
        String method = request.get().group(1);
        Template message = values -> {
            Map<Keyword, @Nullable Object> all = new LinkedHashMap<>();
            all.put(Keyword.of(HttpRequest.METHOD), method);
            all.put(Keyword.of(HttpRequest.PATH), url.fill(values));
            all.put(Keyword.of(HttpRequest.HEADERS), headers.fill(values));
            body.ifPresent(each -> all.put(Keyword.of(HttpRequest.BODY), each.fill(values)));
            return all;
        };
        return Optional.of(new HttpRequestSpec(
                source.name(),
                source.isReadOnly(),
                isPreparation,
                isOfRound,
                // A login begins by fetching its form.
                (isPreparation || isOfRound) && method.equals("GET"),
                message,
                pathVariables(url),
                port(source.workload()),
                keepsAlive(source.workload()),
                map.text(COOKIE_JAR, "a name, such as other-user").orElse(""),
                source.timeout(),
                ResponsePatternReader.readAll(map),
                object.map(SchemaReader::fields).orElse(Map.of()),
                object.isPresent() ? Optional.empty() : reply.map(SchemaReader::read),
                Pages.read(source)));
    }

    /** The headers of the workload, and over them those of the request. */
    private static Template headers(RequestSource source) {
        Map<String, Yaml.Entry> own =
                new LinkedHashMap<>(source.keys().entries(HttpRequest.HEADERS, "a map of headers"));
        Map<String, Yaml.Entry> all = new LinkedHashMap<>();
        source.workload().entries(HttpRequest.HEADERS, "a map of headers").forEach((name, shared) -> {
            String replacing = own.keySet().stream()
                    .filter(name::equalsIgnoreCase)
                    .findFirst()
                    .orElse(null);
            if (replacing != null) {
                if (Objects.requireNonNull(own.get(replacing)).value() instanceof Yaml.Scalar value
                        && value.kind() == Yaml.Kind.NULL) {
                    own.remove(replacing);
                }
                return;
            }
            // The requests that lead to a token cannot have the header with that token.
            boolean isTooEarly = source.purpose() != RequestSource.Purpose.OP
                    && source.purpose() != RequestSource.Purpose.ROUND
                    && shared.value() instanceof Yaml.Scalar value
                    && !source.templates().knowsVariablesOf(value.text());
            if (!isTooEarly) {
                all.put(name, shared);
            }
        });
        all.putAll(own);
        return source.templates().read(new Yaml.Mapping(source.keys().position(), all));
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

    @Override
    public Function<Client, Transport<HttpRequestSpec>> start(Mistakes mistakes) {
        KeepAlive keepAlive = new KeepAlive(true);
        HostHeader host = new HostHeader();
        Map<String, CookieJar> cookies = new TreeMap<>();
        return client -> new HttpTransport(
                client,
                cookies.computeIfAbsent(client.session(), first -> new CookieJar(client.startDate())),
                keepAlive,
                host,
                mistakes);
    }
}
