package dev.glomers.runner.init.api;

import dev.glomers.wire.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * The operation that a GraphQL document asks for.
 *
 * @param field the first field that it selects, without its alias
 */
public record GraphQl(boolean isMutation, String field) {
    /** The key of a body under which {@link #withLiteralsApart} puts the strings and numbers of its document. */
    public static final String LITERALS = "x-literals";

    private static final Pattern TOKEN =
            Pattern.compile("#[^\\n]*+|\"(?:[^\"\\\\]++|\\\\.)*+\"|-?\\d[\\d.]*+|\\$?\\w++|[^\\s,]");
    private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");
    /** Stands for a literal. GraphQL has no angle brackets. */
    private static final Pattern GAP = Pattern.compile("<(\\w+)#(\\d{1,6})>");

    /**
     * Empty if the text is no GraphQL.
     *
     * @param name selects one of several operations; may be empty
     */
    public static Optional<GraphQl> of(String document, String name) {
        List<String> tokens = TOKEN.matcher(document)
                .results()
                .map(MatchResult::group)
                .filter(token -> !token.startsWith("#"))
                .toList();
        int depth = 0;
        int definition = 0;
        for (int index = 0; index + 2 < tokens.size(); index++) {
            String token = tokens.get(index);
            if (depth == 0 && token.equals("{")) {
                String keyword = tokens.get(definition);
                boolean isChosen = name.isEmpty() || tokens.get(definition + 1).equals(name);
                boolean hasAlias = tokens.get(index + 2).equals(":") && index + 3 < tokens.size();
                String field = tokens.get(index + (hasAlias ? 3 : 1));
                if (keyword.equals("{") || keyword.matches("query|mutation") && isChosen) {
                    // Relay's queries begin with a fragment.
                    return Optional.of(field.equals(".") ? tokens.get(definition + 1) : field)
                            .filter(NAME.asMatchPredicate())
                            .map(word -> new GraphQl(keyword.equals("mutation"), word));
                }
            }
            if (token.equals("{") || token.equals("(")) {
                depth++;
            } else if (token.equals(")")) {
                depth--;
            } else if (token.equals("}") && --depth == 0) {
                definition = index + 1;
            }
        }
        return Optional.empty();
    }

    /** Makes fields of the literals in a body's document, so that they can be bound, varied and hidden as variables can. */
    public static JsonNode withLiteralsApart(ObjectNode body) {
        ObjectNode literals = Json.object();
        StringBuilder document = new StringBuilder();
        Matcher token = TOKEN.matcher(Values.text(body.path("query")));
        String name = "value";
        while (token.find()) {
            if (NAME.matcher(token.group()).matches()) {
                name = token.group();
            } else if (token.group().startsWith("#")) {
                token.appendReplacement(document, "");
            } else if (token.group().matches("(?s)\".+\"|-?\\d.*")) {
                JsonNode value = Documents.jsonOrMissing(token.group());
                if (!value.isMissingNode()) {
                    String gap = "<" + name + "#" + literals.path(name).size() + ">";
                    literals.withArrayProperty(name).add(value);
                    token.appendReplacement(document, value.isString() ? '"' + gap + '"' : gap);
                }
            }
        }
        ObjectNode apart = body.deepCopy()
                .put("query", token.appendTail(document).toString().strip().replaceAll("\\s+", " "));
        return literals.isEmpty() ? apart : apart.set(LITERALS, literals);
    }

    /** Whether the text is a document with neither strings nor comments. */
    public static boolean isWithoutLiterals(String text) {
        return of(text, "").isPresent()
                && GAP.matcher(text).replaceAll("").replace("\"\"", "").matches("[^\"#]*");
    }

    /** Reverses {@link #withLiteralsApart} for the template of a body. Any other template stays as it is. */
    public static Object withLiteralsInPlace(Object body) {
        if (!(body instanceof Map<?, ?> fields && fields.get(LITERALS) instanceof Map<?, ?> literals)) {
            return body;
        }
        Map<Object, Object> whole = new LinkedHashMap<>(fields);
        whole.remove(LITERALS);
        whole.put("query", GAP.matcher(String.valueOf(fields.get("query"))).replaceAll(gap -> {
            int index = Integer.parseInt(gap.group(2));
            Object value = literals.get(gap.group(1)) instanceof List<?> values && index < values.size()
                    ? values.get(index)
                    : "";
            String quoted = Json.text(StringNode.valueOf(value.toString()));
            return Matcher.quoteReplacement(quoted.substring(1, quoted.length() - 1));
        }));
        return whole;
    }
}
