package dev.glomers.runner.experiment.openapi;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The resources of a description, and how they depend on each other. As in RESTler and Schemathesis, an endpoint consumes
 * what another one produces if its path continues the other's path, or if a field has the name of the other's collection.
 *
 * @param wantedNouns the {@link Resource#noun}s of the collections that the user has named
 */
record Resources(List<Resource> all, List<String> wantedNouns) {
    /** A path or a tag with one of these words administers the server, or concerns credentials or other servers. */
    private static final Set<String> ADMINISTRATION = Set.of(
            "admin",
            "administration",
            "administrator",
            "superuser",
            "sudo",
            "manage",
            "management",
            "actuator",
            "internal",
            "system",
            "server",
            "cluster",
            "debug",
            "config",
            "configuration",
            "setting",
            "maintenance",
            "shutdown",
            "restart",
            "reset",
            "purge",
            "backup",
            "restore",
            "migrate",
            "migration",
            "plugin",
            "license",
            "auth",
            "oauth",
            "oauth2",
            "login",
            "logout",
            "session",
            "token",
            "key",
            "apikey",
            "secret",
            "credential",
            "password",
            "role",
            "permission",
            "hook",
            "webhook",
            "mirror",
            "runner");

    /**
     * Such a collection may hold accounts. The setup may create one, but no request changes or deletes it unless the user
     * has named the collection.
     */
    private static final Set<String> ACCOUNTS =
            Set.of("user", "account", "member", "profile", "identity", "me", "tenant", "register", "signup", "email");

    /** The limit keeps the workload that probes them within the limit of requests. */
    private static final int MAX_RESOURCES = 80;

    /**
     * The most promising resources come first.
     *
     * @param wanted the names or paths of the collections that the user wants to test
     */
    static Resources of(Description description, List<String> wanted) {
        List<String> nouns = wanted.stream()
                .map(name -> Resource.singular(name.replaceFirst("/$", "").replaceFirst(".*/", "")))
                .toList();
        List<Resource> found = new ArrayList<>();
        for (Endpoint endpoint : description.endpoints()) {
            // Some APIs create with PUT, and update with POST.
            boolean creates =
                    description.find(endpoint.pattern(), "POST", "PUT").equals(Optional.of(endpoint));
            if (creates && endpoint.pattern().matches(".*/[A-Za-z][\\w-]*") && isHarmless(endpoint)) {
                resource(endpoint, description, nouns).ifPresent(found::add);
            }
        }
        Resources unsorted = new Resources(found, nouns);
        return new Resources(
                found.stream()
                        .sorted(Comparator.comparing(unsorted::promise).reversed())
                        .limit(MAX_RESOURCES)
                        .toList(),
                nouns);
    }

    private static boolean isHarmless(Endpoint endpoint) {
        return Stream.concat(Stream.of(endpoint.pattern()), endpoint.tags().stream())
                .flatMap(Resources::words)
                .noneMatch(ADMINISTRATION::contains);
    }

    private static Stream<String> words(String text) {
        return Arrays.stream(text.split("[^A-Za-z0-9]+|(?<=[a-z])(?=[A-Z])")).map(Resource::singular);
    }

    private static Optional<Resource> resource(Endpoint create, Description description, List<String> wantedNouns) {
        String collection = create.pattern();
        String name = collection.substring(collection.lastIndexOf('/') + 1);
        Optional<Endpoint> item = description.endpoints().stream()
                .filter(each -> isItemOf(collection, name, each.pattern()) && isHarmless(each))
                .min(Comparator.comparing((Endpoint each) -> !each.pattern().equals(collection + "/{}"))
                        .thenComparing(each -> each.pattern().length()));
        String itemPattern = item.map(Endpoint::pattern).orElse(collection + "/{}");
        List<String> parameters = item.map(Endpoint::parameters).orElse(List.of("id"));
        int own = (itemPattern.length() - withoutIds(itemPattern).length()) / "/{}".length();
        Optional<Endpoint> list = description.find(collection, "GET").filter(Resources::isHarmless);
        boolean hasChildren =
                description.endpoints().stream().anyMatch(each -> each.pattern().startsWith(itemPattern + "/"));
        if (item.isEmpty() && !hasChildren && (list.isEmpty() || create.method().equals("PUT"))) {
            // It is an action or a single object.
            return Optional.empty();
        }
        boolean mayChange = mayChange(name, wantedNouns);
        return Optional.of(new Resource(
                name,
                create,
                itemPattern,
                parameters.subList(parameters.size() - own, parameters.size()),
                list.filter(each -> mayChange),
                description.find(itemPattern, "GET").filter(Resources::isHarmless),
                description.find(itemPattern, "PATCH", "PUT", "POST").filter(each -> mayChange && isHarmless(each)),
                description.find(itemPattern, "DELETE").filter(each -> mayChange && isHarmless(each))));
    }

    private static boolean mayChange(String name, List<String> wantedNouns) {
        return wantedNouns.contains(Resource.singular(name)) || words(name).noneMatch(ACCOUNTS::contains);
    }

    /** An item need not be below its collection: {@code /projects/{}/tasks} may create {@code /tasks/{}}. */
    private static boolean isItemOf(String collection, String name, String pattern) {
        String above = withoutIds(pattern);
        return !above.equals(pattern)
                && Resource.singular(above.substring(above.lastIndexOf('/') + 1))
                        .equals(Resource.singular(name))
                && collection.startsWith(Resource.throughLastParameter(above));
    }

    private static String withoutIds(String pattern) {
        return pattern.replaceFirst("(/\\{})+$", "");
    }

    /** Bugs of concurrency are most likely where one request changes several resources. */
    private int promise(Resource resource) {
        return 2 * resource.endpoints().size()
                + 3 * references(resource).size()
                - resource.create().parameters().size();
    }

    /** The resources that a workload may be about. */
    List<Resource> testable() {
        return all.stream().filter(each -> mayChange(each.name(), wantedNouns)).toList();
    }

    /** The names of all collections, in alphabetical order. */
    List<String> names() {
        return all.stream().map(Resource::name).distinct().sorted().toList();
    }

    /** Those with this name or this path. */
    List<Resource> named(String wanted) {
        String pattern = Endpoint.PARAMETER.matcher(wanted).replaceAll("{}").replaceFirst("/$", "");
        return testable().stream()
                .filter(each -> wanted.startsWith("/")
                        ? pattern.equals(each.create().pattern())
                                || pattern.equals(
                                        each.create().base() + each.create().pattern())
                        : each.noun().equals(Resource.singular(wanted)))
                .toList();
    }

    /** The simplest way to create the item that contains this collection. */
    Optional<Resource> parent(Resource child) {
        return all.stream()
                .filter(each -> each.itemPattern().equals(child.parentPattern()) && !each.equals(child))
                .min(Comparator.comparing(each -> each.create().parameters().size()));
    }

    /** The resources whose ids a creation can send. */
    List<Resource> references(Resource resource) {
        return Bodies.fields(resource.create().body()).entrySet().stream()
                .flatMap(field -> referenced(resource, field.getKey(), field.getValue()).stream())
                .filter(testable()::contains)
                .distinct()
                .toList();
    }

    /** The nearest resource that a field such as {@code labels} or {@code projectId} refers to. */
    Optional<Resource> referenced(Resource from, String field, Shape shape) {
        Shape id = shape.is("array") ? shape.items() : shape;
        String stem = field.replaceFirst("([_-]ids?|Ids?|IDs?)$", "");
        boolean isId = id.is("integer")
                || id.is("string")
                        && (!stem.equals(field)
                                || id.format().toLowerCase(Locale.ROOT).equals("uuid"));
        return all.stream()
                .filter(each -> isId
                        && each.noun().equals(Resource.singular(stem))
                        && !each.noun().equals(from.noun()))
                .filter(each -> from.parentPattern().startsWith(each.parentPattern()))
                .max(Comparator.comparing(each -> each.parentPattern().length()));
    }
}
