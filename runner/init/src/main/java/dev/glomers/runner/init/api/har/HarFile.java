package dev.glomers.runner.init.api.har;

import dev.glomers.bench.client.http.HtmlPage;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.init.api.Body;
import dev.glomers.runner.init.api.Documents;
import dev.glomers.runner.init.api.GraphQl;
import dev.glomers.runner.init.api.UrlText;
import dev.glomers.runner.init.api.Values;
import dev.glomers.runner.support.UserError;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.POJONode;
import tools.jackson.databind.node.StringNode;

/** Reads the entries of a HAR file, and evens out the differences between browsers and other recorders. */
final class HarFile {
    /** In the JSON of all bodies. */
    private static final int MAX_VALUES = 500_000;

    private static final int MAX_URL_LENGTH = 16_000;
    /** A larger body counts as not recorded. */
    private static final int MAX_BODY_LENGTH = 1 << 20;

    private static final Pattern URL =
            Pattern.compile("(?is)https?://(?:[^/?#]*@)?([^/?#]++)/?([^?#]*+)\\??([^#]*+).*");
    private static final Pattern PART_NAME = Pattern.compile("(?i); ?name=\"?([^\";\r\n]*+)");
    private static final Pattern PART_TYPE = Pattern.compile("(?i)Content-Type: *([\\w.+-]+/[\\w.+-]+)");

    private int index;
    private long values;
    private long characters;

    /** The requests of a file, a zip or a directory. Their indexes, and the limits, go on from those of earlier calls. */
    List<Exchange> read(Path recording) {
        List<Exchange> exchanges = new ArrayList<>();
        try (TemporaryDirectory scratch = new TemporaryDirectory()) {
            for (HarLog log : HarLog.in(recording, scratch)) {
                List<JsonNode> entries = log.entries();
                for (int at = 0; at < entries.size(); at++) {
                    JsonNode next = at + 1 < entries.size() ? entries.get(at + 1) : MissingNode.getInstance();
                    exchange(log, index++, entries.get(at), next).ifPresent(exchange -> {
                        count(log, exchange.request());
                        count(log, exchange.response());
                        exchanges.add(exchange);
                    });
                }
            }
        } catch (IOException e) {
            throw UserError.badValue(
                    Documents.name(recording),
                    "a file that cannot be read (" + Documents.quoted(String.valueOf(e.getMessage())) + ")",
                    "a complete HAR file or zip");
        }
        return exchanges;
    }

    private void count(HarLog log, Exchange.Message message) {
        values += size(message.body());
        characters += message.text().length();
        if (values > MAX_VALUES || characters > HarLog.MAX_MEBIBYTES << 20) {
            throw UserError.badValue(
                    log.name(),
                    "bodies beyond the limits",
                    "at most " + Plural.of(MAX_VALUES, "value") + " in " + HarLog.MAX_MEBIBYTES
                            + " MiB; record a shorter session");
        }
    }

    private static long size(JsonNode value) {
        long size = 1;
        for (JsonNode child : value) {
            size += size(child);
        }
        return size;
    }

    private static Optional<Exchange> exchange(HarLog log, int index, JsonNode entry, JsonNode next) {
        JsonNode request = entry.path("request");
        Matcher url = URL.matcher(Values.text(request.path("url")));
        if (url.regionEnd() > MAX_URL_LENGTH || !url.matches()) {
            return Optional.empty();
        }
        String method = Values.text(request.path("method")).toUpperCase(Locale.ROOT);
        int status = entry.at("/response/status").asInt(0);
        // Safari exports a redirected request without its body, which the entry of the redirect's target may have.
        boolean isBodyInNext = status / 100 == 3
                && !request.has("postData")
                && Values.text(next.at("/request/method")).equals("GET");
        JsonNode data = (isBodyInNext ? next.path("request") : request).path("postData");
        Exchange.Message sent = request(log, request, method.equals("GET") ? MissingNode.getInstance() : data);
        // A parameter of a segment, such as ;jsessionid=..., belongs to the recorded session.
        String path = "/" + UrlText.encodedPath(url.group(2).replaceAll(";[^/]*", ""));
        return Optional.of(new Exchange(
                index,
                method,
                url.group(1).toLowerCase(Locale.ROOT),
                path,
                urlEncoded(url.group(3)),
                sent,
                status == 304 ? 200 : status,
                response(log, entry.path("response"), status),
                entry.path("time").asDouble(0),
                false));
    }

    private static Exchange.Message request(HarLog log, JsonNode request, JsonNode data) {
        Map<String, String> headers = headers(request);
        String type = type(headers, data);
        String text = text(log, data);
        JsonNode json = Documents.jsonOrMissing(text);
        JsonNode body;
        if (json instanceof ObjectNode fields && Exchange.graphQl(fields).isPresent()) {
            body = GraphQl.withLiteralsApart(fields);
        } else if (json.isContainer() || type.contains("json")) {
            body = json;
        } else if (type.equals(Body.FORM) || type.equals(Body.MULTIPART)) {
            body = form(type, text, data.path("params"));
        } else {
            body = text.isEmpty() ? MissingNode.getInstance() : StringNode.valueOf(text);
        }
        return new Exchange.Message(
                headers,
                cookies(request, headers.getOrDefault("Cookie", "").split("[;\n]", -1)),
                type,
                text,
                body,
                List.of(),
                List.of());
    }

    /** The text is the better source, since Chrome leaves {@code params} encoded, and Firefox decodes them. */
    private static JsonNode form(String type, String text, JsonNode params) {
        if (!text.isEmpty()) {
            return type.equals(Body.FORM) ? urlEncoded(text) : multipart(text);
        }
        ObjectNode form = Json.object();
        for (JsonNode field : params) {
            add(
                    form,
                    UrlText.decoded(Values.text(field.path("name"))),
                    field.hasNonNull("fileName")
                            ? upload("Content-Type: " + Values.text(field.path("contentType")))
                            : StringNode.valueOf(UrlText.decoded(Values.text(field.path("value")))));
        }
        return form;
    }

    private static JsonNode urlEncoded(String text) {
        ObjectNode form = Json.object();
        UrlText.fields(text).forEach(field -> add(form, field.getKey(), StringNode.valueOf(field.getValue())));
        return form;
    }

    private static JsonNode multipart(String text) {
        ObjectNode form = Json.object();
        String boundary =
                text.lines().filter(line -> line.startsWith("--")).findFirst().orElse("--");
        for (String part : text.split(Pattern.quote(boundary), -1)) {
            String[] headAndBody = part.split("\r?\n\r?\n", 2);
            String head = headAndBody[0];
            Matcher name = PART_NAME.matcher(head);
            // A browser also sends a part for an input in which the user has chosen no file.
            if (headAndBody.length == 2 && name.find() && !head.contains("filename=\"\"")) {
                add(
                        form,
                        name.group(1),
                        head.contains("filename=")
                                ? upload(head)
                                : StringNode.valueOf(headAndBody[1].replaceFirst("\r?\n\\z", "")));
            }
        }
        return form;
    }

    private static JsonNode upload(String headers) {
        Matcher type = PART_TYPE.matcher(headers);
        return new POJONode(new Exchange.Upload(type.find() ? type.group(1) : "text/plain"));
    }

    /** A name that occurs several times gets a list. */
    private static void add(ObjectNode form, String name, JsonNode value) {
        JsonNode earlier = form.path(name);
        if (earlier instanceof ArrayNode list) {
            list.add(value);
        } else {
            form.set(
                    name,
                    earlier.isMissingNode()
                            ? value
                            : form.arrayNode().add(earlier).add(value));
        }
    }

    private static Exchange.Message response(HarLog log, JsonNode response, int status) {
        Map<String, String> headers = headers(response);
        headers.putIfAbsent("Location", Values.text(response.path("redirectURL")));
        JsonNode content = response.path("content");
        String type = type(headers, content);
        // A client does not follow a redirect, so it would not see a body that the browser took from the target.
        boolean isRedirect = status / 100 == 3 && status != 304;
        String text = isRedirect || Traffic.isAssetType(type) ? "" : text(log, content);
        Optional<HtmlPage> page =
                Optional.of(text).filter(any -> type.contains("html")).map(HtmlPage::of);
        // Firefox joins several cookies with line feeds, and Safari with commas.
        String[] cookies = headers.getOrDefault("Set-Cookie", "").split("\n|, (?=[\\w.-]++=)", -1);
        return new Exchange.Message(
                headers,
                cookies(response, cookies),
                type,
                text,
                Documents.jsonOrMissing(text),
                page.map(HtmlPage::controls).orElse(List.of()),
                page.map(HtmlPage::forms).orElse(List.of()));
    }

    private static String text(HarLog log, JsonNode content) {
        Optional<String> attached = log.attachment(content, MAX_BODY_LENGTH + 1);
        if (attached.isPresent()) {
            return bounded(attached.get());
        }
        String text = bounded(Values.text(content.path("text")));
        try {
            return Values.text(content.path("encoding")).equals("base64")
                    ? new String(Base64.getMimeDecoder().decode(text), StandardCharsets.UTF_8)
                    : text;
        } catch (IllegalArgumentException e) {
            // The browser has cut off a large body.
            return "";
        }
    }

    private static String bounded(String body) {
        return body.length() > MAX_BODY_LENGTH ? "" : body;
    }

    private static String type(Map<String, String> headers, JsonNode content) {
        String written = headers.getOrDefault("Content-Type", Values.text(content.path("mimeType")));
        String type = written.split("[;\n]", 2)[0].strip().toLowerCase(Locale.ROOT);
        return type.matches("[\\w.+-]+/[\\w.+-]+") ? type : "";
    }

    /** The values of one name are joined with line feeds. */
    private static Map<String, String> headers(JsonNode message) {
        return message.path("headers")
                .valueStream()
                .collect(Collectors.groupingBy(
                        header -> Values.text(header.path("name")),
                        () -> new TreeMap<>(String.CASE_INSENSITIVE_ORDER),
                        Collectors.mapping(header -> Values.text(header.path("value")), Collectors.joining("\n"))));
    }

    private static Map<String, String> cookies(JsonNode message, String[] inHeaders) {
        Map<String, String> cookies = new LinkedHashMap<>();
        message.path("cookies")
                .forEach(cookie -> cookies.put(Values.text(cookie.path("name")), Values.text(cookie.path("value"))));
        for (String cookie : inHeaders) {
            String[] pair = cookie.split(";", 2)[0].strip().split("=", 2);
            if (pair.length == 2) {
                cookies.put(pair[0], pair[1]);
            }
        }
        return cookies;
    }
}
