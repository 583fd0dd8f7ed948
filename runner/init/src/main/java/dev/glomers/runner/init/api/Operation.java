package dev.glomers.runner.init.api;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A kind of request that an application accepts.
 *
 * @param path percent-encoded, with its parameters in braces, and without the base path
 * @param id the description's {@code operationId}, or what tells apart recorded operations with one name; may be empty
 * @param parameters beginning with those of the path, in its order
 * @param statuses those that are known to mean success
 * @param response the body of a successful response
 */
public record Operation(
        String method,
        String path,
        String id,
        boolean isDeprecated,
        List<Parameter> parameters,
        Optional<Body> body,
        List<Integer> statuses,
        Schema response,
        Optional<Recorded> recorded) {
    public static final Pattern PARAMETER = Pattern.compile("\\{([^{}/]+)}");
    /** The methods that a workload can send. */
    public static final List<String> METHODS = List.of("GET", "HEAD", "OPTIONS", "POST", "PUT", "PATCH", "DELETE");

    /**
     * What a recording shows about an operation, beside the values in its schemas.
     *
     * @param predecessors the writes that may have given it its state, in their order, as {@link #isNamed} expects them
     * @param redirects where its successful calls have led, as {@link UrlText#shape} gives it
     */
    public record Recorded(
            List<String> predecessors, List<String> redirects, Optional<GraphQl> graphQl, boolean isWrite) {
        /** A recorded slug may lack the digits that ours has. */
        public boolean redirectsTo(String location) {
            String regex = Pattern.quote(UrlText.shape(location)).replace("{}", "\\E[^/?]+\\Q");
            return redirects.stream().anyMatch(shape -> shape.matches(regex));
        }
    }

    /** An operation of which nothing else is known. */
    public static Operation of(String method, String path) {
        return new Operation(
                method, path, "", false, List.of(), Optional.empty(), List.of(), Schema.ANY, Optional.empty());
    }

    public Operation below(String base) {
        return new Operation(method, base + path, id, isDeprecated, parameters, body, statuses, response, recorded);
    }

    public boolean is(String wanted) {
        return method.equals(wanted);
    }

    public boolean hasFixedPath() {
        return parameters(Parameter.In.PATH).isEmpty();
    }

    public boolean endsWithId() {
        return pattern().endsWith("{}");
    }

    public String name() {
        return method + " " + path;
    }

    /** The path without the names of its parameters and without a slash at its end, for comparisons. */
    public String pattern() {
        return PARAMETER.matcher(path).replaceAll("{}").replaceFirst("/$", "");
    }

    /** The path, followed by the root field for GraphQL, whose operations all have one path. */
    public String route() {
        return isGraphQl() ? path + "/" + id : path;
    }

    public boolean isGraphQl() {
        return recorded.flatMap(Recorded::graphQl).isPresent();
    }

    /** What it is about, in the singular. */
    public String noun() {
        return Words.noun(route());
    }

    /** Empty if its path names a resource. */
    public Optional<Procedure> procedure() {
        return Procedure.of(route());
    }

    /** Whether the text is its name, which is followed by its id if other operations may have the same name. */
    public boolean isNamed(String text) {
        return text.equals(name()) || text.equals(name() + " " + id);
    }

    /** Also true of a recorded link that may act, such as /notes/7/delete. */
    public boolean isWriting() {
        return recorded.map(Recorded::isWrite)
                .orElse(!List.of("GET", "HEAD", "OPTIONS").contains(method));
    }

    public List<Parameter> parameters(Parameter.In in) {
        return parameters.stream().filter(parameter -> parameter.in() == in).toList();
    }

    @Override
    public String toString() {
        return isGraphQl() ? name() + " " + id : name();
    }
}
