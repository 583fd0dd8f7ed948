package dev.glomers.bench.client.http.mock;

import dev.glomers.bench.client.http.HttpMessage;
import dev.glomers.bench.client.http.UrlEncoding;
import dev.glomers.bench.support.yaml.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The requests that a mock answers, such as {@code POST /shops/$shop/charges}.
 *
 * @param path matches the method and the path
 * @param parameters the query parameters that a request must have, in any order and beside any others
 */
public record MockRoute(Part path, Map<String, Part> parameters) {
    private static final String NAME = "[A-Za-z](?:\\w*[A-Za-z0-9])?";
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:(" + NAME + ")|\\{(" + NAME + ")})");

    /** A pattern with a group for each of these variables. */
    public record Part(Pattern pattern, List<String> names) {
        static Part of(String written, String anyValue) {
            List<String> names = new ArrayList<>();
            StringBuilder pattern = new StringBuilder();
            Matcher variable = VARIABLE.matcher(written);
            int end = 0;
            while (variable.find()) {
                names.add(variable.group(variable.group(1) == null ? 2 : 1));
                pattern.append(Pattern.quote(written.substring(end, variable.start())));
                pattern.append('(').append(anyValue).append(')');
                end = variable.end();
            }
            return new Part(Pattern.compile(pattern + Pattern.quote(written.substring(end))), names);
        }

        /** Adds the values of the variables if the text matches. */
        boolean match(String text, UnaryOperator<String> decode, Map<String, String> values) {
            Matcher matcher = pattern.matcher(text);
            if (!matcher.matches()) {
                return false;
            }
            for (int i = 0; i < names.size(); i++) {
                values.put(names.get(i), decode.apply(matcher.group(i + 1)));
            }
            return true;
        }
    }

    /** Reads a method and a path. A mistake is reported at {@code source}. */
    public static MockRoute read(String written, Yaml source) {
        String[] pathAndQuery = written.split("\\?", 2);
        Map<String, Part> parameters = new LinkedHashMap<>();
        UrlEncoding.decodeForm(pathAndQuery.length < 2 ? "" : pathAndQuery[1])
                .forEach((name, values) -> parameters.put(name, Part.of(values.get(0), ".+")));
        MockRoute route = new MockRoute(Part.of(pathAndQuery[0], "[^/]+"), parameters);
        List<String> names = route.names();
        for (String name : names) {
            if (names.indexOf(name) != names.lastIndexOf(name)) {
                source.refuse("a path that uses each name once", "give the second $" + name + " another name");
                break;
            }
        }
        return route;
    }

    public List<String> names() {
        List<String> names = new ArrayList<>(path.names);
        parameters.values().forEach(part -> names.addAll(part.names));
        return names;
    }

    /** The values of the variables. Empty if the request has another route. */
    Optional<Map<String, String>> match(HttpMessage request) {
        Map<String, String> values = new LinkedHashMap<>();
        boolean matches = path.match(request.start().split("\\?", 2)[0], UrlEncoding::decodePath, values);
        Map<String, List<String>> query = UrlEncoding.decodeForm(request.query());
        for (Map.Entry<String, Part> parameter : parameters.entrySet()) {
            List<String> sent = query.get(parameter.getKey());
            matches &= sent != null && parameter.getValue().match(sent.get(0), UnaryOperator.identity(), values);
        }
        return matches ? Optional.of(values) : Optional.empty();
    }
}
