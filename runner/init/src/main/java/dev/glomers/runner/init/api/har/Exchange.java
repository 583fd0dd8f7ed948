package dev.glomers.runner.init.api.har;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.client.http.HtmlPage;
import dev.glomers.runner.init.api.Body;
import dev.glomers.runner.init.api.GraphQl;
import dev.glomers.runner.init.api.UrlText;
import dev.glomers.runner.init.api.Values;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A recorded request with its response.
 *
 * @param index its position in the recording
 * @param host with its port
 * @param path percent-encoded
 * @param query an object with the decoded fields
 * @param status 0 or less if there was no response
 * @param isScriptedLink whether it is a link of a page that a script has followed, and that may therefore act
 */
record Exchange(
        int index,
        String method,
        String host,
        String path,
        JsonNode query,
        Message request,
        int status,
        Message response,
        double millis,
        boolean isScriptedLink) {
    /** The fields with which GraphQL, JSON-RPC and some forms select an operation. */
    private static final List<String> SELECTORS =
            // shell: none, since cmd is the name of a field here.
            List.of("operationName", "action", "_action", "intent", "cmd", "op", "_method");

    private static final Pattern ABOUT_SESSION = Pattern.compile("(?i)(log|sign)[_-]?in|callback|verify");
    private static final Pattern WORD = Pattern.compile("[A-Za-z][A-Za-z_./-]{0,60}\\d?");

    /**
     * @param headers their names ignore case
     * @param cookies those that a request sends, or a response sets
     * @param type the media type without its parameters
     * @param text empty if the browser has not kept the body
     * @param body JSON, or the fields of a form, or the text of another request; otherwise the missing node
     * @param controls those of a page
     */
    record Message(
            Map<String, String> headers,
            Map<String, String> cookies,
            String type,
            String text,
            JsonNode body,
            List<HtmlPage.Control> controls,
            List<HtmlPage.Form> forms) {
        String header(String name) {
            return headers.getOrDefault(name, "");
        }
    }

    /** Stands in a form for a file, whose name and content stay out of the experiment. */
    record Upload(String type) {}

    Exchange withPath(String other) {
        return copy(this, set(Exchange::path).to(other));
    }

    Exchange withBody(JsonNode body) {
        Message changed = copy(request, set(Message::body).to(body));
        return copy(this, set(Exchange::request).to(changed));
    }

    Exchange asScriptedLink() {
        return copy(this, set(Exchange::isScriptedLink).to(true));
    }

    boolean isForm() {
        return List.of(Body.FORM, Body.MULTIPART).contains(request.type);
    }

    boolean isRead() {
        return method.equals("GET")
                ? !isScriptedLink && !mayBeActingLink()
                : graphQl().filter(operation -> !operation.isMutation()).isPresent();
    }

    /** Some applications change data with a link that leads back to a page. Trying it will show whether it has an effect. */
    private boolean mayBeActingLink() {
        if (!isRedirect()) {
            return false;
        }
        boolean onlyCompletesPath = redirectPath().startsWith(path) && query.isEmpty();
        boolean isAboutSession =
                ABOUT_SESSION.matcher(path + " " + response.header("Location")).find();
        boolean namesAction = leadsBack() && segments().size() + query.size() > 1;
        return !onlyCompletesPath && !isAboutSession && (namesAction || hasId());
    }

    boolean hasId() {
        return Stream.concat(segments().stream(), fields().stream().map(Leaf::text))
                .anyMatch(Names::looksGenerated);
    }

    boolean isRedirect() {
        return status == 302 || status == 303;
    }

    String redirectPath() {
        return response.header("Location").isEmpty() ? "" : resolved(response.header("Location"));
    }

    /** The path to which a URL in the response leads. */
    String resolved(String url) {
        String target = pathOf(url);
        if (target.isEmpty()) {
            return url.contains("//") && !url.startsWith("?") ? "/" : path;
        }
        String whole = target.startsWith("/") ? target : path.substring(0, path.lastIndexOf('/') + 1) + target;
        return URI.create("/" + UrlText.encodedPath(whole.replaceFirst("^/+", "")))
                .normalize()
                .getRawPath();
    }

    /** Whether it redirects to the page from which it came. */
    boolean leadsBack() {
        return isRedirect() && !redirectPath().isEmpty() && redirectPath().equals(pathOf(request.header("Referer")));
    }

    private static String pathOf(String url) {
        return url.replaceAll("^\\w+://[^/]*|[?#].*", "");
    }

    Optional<GraphQl> graphQl() {
        return graphQl(method.equals("GET") ? query : request.body);
    }

    static Optional<GraphQl> graphQl(JsonNode fields) {
        return fields.has("query")
                ? GraphQl.of(Values.text(fields.get("query")), Values.text(fields.path("operationName")))
                : Optional.empty();
    }

    boolean isPage() {
        return isRead() && response.type.contains("html");
    }

    /** A form succeeds with a redirect, and GraphQL and JSON-RPC also refuse with status 200. */
    boolean hasSucceeded() {
        boolean hasError = !response.body.path("errors").isEmpty() && !variant().isEmpty()
                || request.body.has("jsonrpc") && response.body.hasNonNull("error");
        return status / 100 == 2 && !hasError || !isRead() && isRedirect();
    }

    /** Whether the request has had a body that the recorder has not kept. */
    boolean lacksBody() {
        String length = request.header("Content-Length");
        boolean hadBody = length.isEmpty() ? isForm() : !length.equals("0");
        return !isRead() && hadBody && request.text.isEmpty() && request.body.isEmpty();
    }

    /** The same for most requests of one operation, before their routes are known. */
    String kind() {
        return method + " " + UrlText.shape(action());
    }

    List<String> segments() {
        return List.of(path.substring(1).split("/", -1));
    }

    /** The values in the query and in the body of the request. */
    List<Leaf> fields() {
        return Stream.of(query, request.body)
                .flatMap(tree -> Leaf.all(tree).stream())
                .toList();
    }

    /** The fields that tell apart the operations of one path, each with its word. */
    Map<String, String> selectors() {
        Map<String, String> selectors = new LinkedHashMap<>();
        graphQl().ifPresent(operation -> selectors.put("query", operation.field()));
        for (String name : request.body.has("jsonrpc") ? List.of("method") : SELECTORS) {
            String word = Values.text((query.has(name) ? query : request.body).path(name));
            if (WORD.matcher(word).matches()) {
                selectors.put(name, word);
            }
        }
        return selectors;
    }

    /** Empty for most requests, since their method and path say what they do. */
    String variant() {
        return selectors().values().stream().findFirst().orElse("");
    }

    /** The path, and the variant as if it were a further segment. */
    String action() {
        return variant().isEmpty() ? path : path + "/" + variant();
    }

    /** Shows nothing that may be a credential. */
    @Override
    public String toString() {
        return "entry " + index;
    }
}
