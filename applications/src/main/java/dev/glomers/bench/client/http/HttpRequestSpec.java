package dev.glomers.bench.client.http;

import dev.glomers.bench.client.RequestSpec;
import dev.glomers.bench.client.Schema;
import dev.glomers.bench.client.http.ResponsePattern.Meaning;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.TemplateReader;
import dev.glomers.bench.client.template.ValuePath;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * How a request is sent over HTTP, and what a response means for its op. docs/workload-file.md has the table.
 *
 * @param name the name of the request in the workload, for messages to the user
 * @param isReadOnly whether the request has no effect, so that a client may repeat it
 * @param isPreparation whether it belongs to the login, or to a setup that runs once
 * @param isOfRound whether a response that does not acknowledge it is a refusal, and no mistake of the workload
 * @param acceptsHtml whether an HTML page acknowledges it
 * @param template has the fields of an {@link HttpRequest}
 * @param pathVariables the names of the variables in the path, without those in the query
 * @param cookieJar see {@link CookieJar#named}
 * @param patterns the entries of {@code ok}, {@code refused} and {@code absent}, in the order in which they are tried
 * @param responseFields what the JSON object of the response must have
 * @param whole the schema of a body that is no object; empty if it has fields, or if the workload does not describe it
 */
record HttpRequestSpec(
        String name,
        boolean isReadOnly,
        boolean isPreparation,
        boolean isOfRound,
        boolean acceptsHtml,
        Template template,
        List<String> pathVariables,
        int port,
        boolean keepsAlive,
        String cookieJar,
        Duration timeout,
        List<ResponsePattern> patterns,
        Map<String, Schema> responseFields,
        Optional<Schema> whole,
        Pages pages)
        implements RequestSpec {

    @Override
    public String summary(JsonNode values) {
        // The body of a login has a password.
        JsonNode body = values.path(HttpRequest.BODY);
        return new HttpRequest(values).start() + (isOfRound && !body.isMissingNode() ? " " + Json.text(body) : "");
    }

    @Override
    public boolean hasResult() {
        return whole.isPresent() || !responseFields.isEmpty();
    }

    @Override
    public Map<String, Object> responseVariables() {
        Map<String, Object> examples = new LinkedHashMap<>();
        examples.put(Template.REPLY, ValuePath.Placeholder.UNKNOWN);
        examples.put(HttpResponse.STATUS, TemplateReader.NUMBER);
        examples.put(Template.HEADERS, ValuePath.Placeholder.UNKNOWN);
        examples.put(HttpResponse.COOKIES, ValuePath.Placeholder.UNKNOWN);
        examples.put(HttpResponse.HTML, ValuePath.Placeholder.UNKNOWN);
        return examples;
    }

    RequestOutcome outcome(HttpMessage response) {
        ResponseBody parsed = ResponseBody.of(response);
        Meaning named = patterns.stream()
                .filter(pattern -> pattern.matches(response, parsed))
                .map(ResponsePattern::meaning)
                .findFirst()
                .orElse(null);
        if (named == Meaning.REFUSED) {
            return new RequestOutcome.Refused();
        }
        if (named == Meaning.ABSENT) {
            return new RequestOutcome.Absent();
        }
        boolean isText = whole.filter(Schema.TEXT::equals).isPresent();
        if (named == null) {
            if (response.status() / 100 != 2 || patterns.stream().anyMatch(each -> each.meaning() == Meaning.OK)) {
                return new RequestOutcome.Unmatched();
            }
            // Flask and PHP send this content type with every body by default, so the body must look like HTML too.
            if (!isText && !acceptsHtml && response.hasType("html") && HtmlPage.isPage(response.body())) {
                return new RequestOutcome.Page();
            }
        }
        ResponseBody body = isText ? ResponseBody.asText(response) : parsed;
        Optional<String> problem = problem(body);
        return problem.isPresent() ? new RequestOutcome.WrongBody(problem.get()) : new RequestOutcome.Ok(body);
    }

    private Optional<String> problem(ResponseBody body) {
        if (body.syntaxError().isPresent() && hasResult()) {
            return Optional.of("JSON that cannot be parsed");
        }
        for (Map.Entry<String, Schema> field : responseFields.entrySet()) {
            JsonNode value = body.json().get(field.getKey());
            if (value == null) {
                return Optional.of("no field " + field.getKey());
            }
            if (!field.getValue().matches().test(value)) {
                return Optional.of("a field " + field.getKey() + " that does not match reply");
            }
        }
        return whole.filter(schema -> !schema.matches().test(body.json()))
                .map(schema -> "a body that does not match reply");
    }
}
