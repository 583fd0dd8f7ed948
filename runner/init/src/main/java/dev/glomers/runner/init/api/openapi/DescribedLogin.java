package dev.glomers.runner.init.api.openapi;

import dev.glomers.runner.init.api.Body;
import dev.glomers.runner.init.api.Login;
import dev.glomers.runner.init.api.LoginNames;
import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Placeholder;
import dev.glomers.runner.init.api.Schema;
import dev.glomers.runner.init.api.Values;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Derives the login from a description's security schemes, and from its operations that take a password. */
final class DescribedLogin {
    /** A body may wrap its fields, as in {@code {user: {password: ...}}}. */
    private static final int LEVELS = 2;

    private final String basePath;
    private final List<Operation> operations;
    /** The paths at which a POST needs credentials, so that nobody can register there. */
    private final Set<String> restrictedPaths;
    /** Those that the whole description requires come first. */
    private final List<JsonNode> schemes;

    DescribedLogin(References references, String basePath, List<Operation> operations, Set<String> restrictedPaths) {
        this.basePath = basePath;
        this.operations = operations;
        this.restrictedPaths = restrictedPaths;
        JsonNode root = references.root();
        JsonNode declared = references.resolve(
                root.has("securityDefinitions")
                        ? root.get("securityDefinitions")
                        : references.resolve(root.path("components")).path("securitySchemes"));
        schemes = Stream.concat(root.path("security").valueStream(), Stream.of(declared))
                .flatMap(names -> names.propertyNames().stream())
                .distinct()
                .map(name -> references.resolve(declared.path(name)))
                .toList();
    }

    Login login() {
        Optional<Operation> login = withPassword(LoginNames::isLoginPath);
        if (login.isEmpty()) {
            boolean isBasic =
                    schemes.stream().anyMatch(scheme -> has(scheme, "scheme", "basic") || has(scheme, "type", "basic"));
            return new Login(
                    List.of(),
                    List.of(),
                    isBasic
                            ? Map.of("Authorization", "Basic " + Placeholder.CREDENTIALS)
                            : header(Placeholder.TOKEN.name()));
        }
        List<Map<String, Object>> registration = withPassword(path -> LoginNames.isRegistrationPath(path)
                        && !path.contains("admin")
                        && !restrictedPaths.contains(path))
                .map(operation -> request(operation, true))
                .stream()
                .toList();
        Map<String, Object> request = request(login.get(), false);
        Schema response = login.get().response();
        Optional<String> token = tokenPointer(response, LEVELS);
        boolean isCookie =
                !response.allProperties().isEmpty() || schemes.stream().allMatch(scheme -> has(scheme, "in", "cookie"));
        if (token.isEmpty() && isCookie) {
            return new Login(registration, List.of(request), Map.of());
        }
        Object capture = token.isPresent() ? "$reply." + token.get() : LoginNames.ANY_TOKEN;
        request.put("capture", Map.of("login-token", response.is("string") ? "$reply" : capture));
        return new Login(registration, List.of(request), header("${login-token}"));
    }

    private static boolean has(JsonNode scheme, String key, String value) {
        return Values.text(scheme.path(key)).equalsIgnoreCase(value);
    }

    private Optional<Operation> withPassword(Predicate<String> isWantedPath) {
        return operations.stream()
                .filter(each -> each.method().equals("POST") && each.hasFixedPath() && isWantedPath.test(each.path()))
                .filter(each -> each.body()
                        .filter(body -> hasPassword(body.schema(), LEVELS))
                        .isPresent())
                .min(Comparator.comparing(each -> each.path().length()));
    }

    private static boolean hasPassword(Schema schema, int levels) {
        return levels > 0
                && schema.properties().entrySet().stream()
                        .anyMatch(field -> Placeholder.ofField(field.getKey()).equals(Optional.of(Placeholder.PASSWORD))
                                || hasPassword(field.getValue(), levels - 1));
    }

    private Map<String, Object> request(Operation operation, boolean isRegistration) {
        Body body = operation.body().orElseThrow();
        Map<String, Object> request = new LinkedHashMap<>(Map.of("http", "POST " + basePath + operation.path()));
        if (!body.mediaType().equals(Body.JSON)) {
            request.put("headers", Map.of("Content-Type", body.mediaType()));
        }
        request.put("send", fields(body.schema(), isRegistration, LEVELS));
        if (operation.statuses().stream().anyMatch(status -> status >= 300)) {
            request.put("ok", operation.statuses());
        }
        return Values.withTexts(request, Values::literal);
    }

    /** The credentials and the required fields. A login names the user only once. */
    private static Map<String, Object> fields(Schema schema, boolean isRegistration, int levels) {
        Map<String, Object> fields = new LinkedHashMap<>();
        Set<String> required = schema.required();
        schema.properties().forEach((name, field) -> {
            Optional<Placeholder> word = Placeholder.ofField(name).filter(any -> field.is("string") || field.is(""));
            boolean hasUser =
                    fields.containsValue(Placeholder.USER.name()) || fields.containsValue(Placeholder.EMAIL.name());
            if (field.is("object") && levels > 1 && (required.contains(name) || hasPassword(field, 1))) {
                fields.put(name, fields(field, isRegistration, levels - 1));
            } else if (word.isPresent()
                    && (isRegistration || !hasUser || word.get() == Placeholder.PASSWORD || required.contains(name))) {
                fields.put(name, word.get().name());
            } else if (required.contains(name)) {
                fields.put(name, name.equals("grant_type") ? "password" : ordinaryValue(field));
            }
        });
        return fields;
    }

    private static Object ordinaryValue(Schema field) {
        return Stream.concat(field.choices().stream(), field.examples().stream())
                .findFirst()
                .orElseGet(() -> switch (field.type()) {
                    case "boolean" -> true;
                    case "integer", "number" -> 1L;
                    case "array" -> List.of();
                    case "object" -> Map.of();
                    default -> "tester";
                });
    }

    private static Optional<String> tokenPointer(Schema response, int levels) {
        Map<String, Schema> fields = levels == 0 ? Map.of() : response.allProperties();
        return fields.entrySet().stream()
                .filter(field -> LoginNames.isTokenField(field.getKey())
                        && !field.getValue().is("object"))
                .map(Map.Entry::getKey)
                .findFirst()
                .or(() -> fields.entrySet().stream()
                        .filter(field -> field.getKey().matches("\\w+"))
                        .flatMap(field ->
                                tokenPointer(field.getValue(), levels - 1)
                                        .map(inner -> field.getKey() + "." + inner)
                                        .stream())
                        .findFirst());
    }

    private Map<String, Object> header(String token) {
        JsonNode scheme = schemes.stream()
                .filter(each ->
                        has(each, "in", "header") || has(each, "scheme", "bearer") || has(each, "type", "oauth2"))
                .findFirst()
                .orElse(MissingNode.getInstance());
        String name = Values.text(scheme.path("name"));
        if (has(scheme, "type", "apiKey") && name.matches("(?i)(?!authorization$)[\\w-]+")) {
            return Map.of(name, token);
        }
        // Only the prose can say that the scheme is not Bearer, as in: required prefix "Token".
        boolean isToken = Pattern.compile("(?i)[\"'`]token[\"'` ]|Authorization: Token")
                .matcher(Values.text(scheme.path("description")))
                .find();
        return Map.of("Authorization", (isToken && has(scheme, "type", "apiKey") ? "Token " : "Bearer ") + token);
    }
}
