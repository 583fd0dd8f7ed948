package dev.glomers.runner.experiment.openapi;

import io.swagger.v3.oas.models.security.SecurityScheme;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The keys of a workload with which clients log in, according to a description. Words in capitals are the user's to fill in. */
final class LoginLines {
    private LoginLines() {}

    static List<String> of(Description description) {
        Optional<Endpoint> login = description.endpoints().stream()
                .filter(each ->
                        each.method().equals("POST") && each.parameters().isEmpty())
                .filter(each -> each.pattern().matches("(?i).*(log-?in|sign-?in|token|sessions?|auth|authenticate)"))
                .filter(each -> Bodies.fields(each.body()).containsKey("password"))
                .findFirst();
        if (login.isPresent()) {
            return withRequest(login.get(), description);
        }
        if (description.security().stream().anyMatch(scheme -> "basic".equalsIgnoreCase(scheme.getScheme()))) {
            return List.of("headers: {Authorization: Basic CREDENTIALS}  # printf USER:PASSWORD | base64");
        }
        return List.of(header(description, "TOKEN"));
    }

    static Optional<String> registration(Description description) {
        return description.endpoints().stream()
                .filter(each ->
                        each.method().equals("POST") && each.parameters().isEmpty() && !each.isForm())
                .filter(each -> each.pattern().matches("(?i)(?!.*admin).*(regist\\w+|sign-?up|/users)"))
                .filter(each -> Bodies.fields(each.body()).containsKey("password"))
                .findFirst()
                .map(each -> {
                    Map<String, Object> fields =
                            Bodies.creation(each.body(), Bodies.Style.DISTINCT, (name, shape) -> Optional.empty());
                    Bodies.fields(each.body())
                            .keySet()
                            .forEach(name -> placeholder(name).ifPresent(word -> fields.put(name, word)));
                    Map<String, Object> request = new LinkedHashMap<>(Map.of("http", each.line(List.of())));
                    request.put("send", Templates.fill(Bodies.wrapped(each.body(), fields), Map.of("value", "tester")));
                    return "setup: [" + YamlText.flow(request) + "]";
                });
    }

    private static Optional<String> placeholder(String field) {
        if (field.matches("(?i)e-?mail")) {
            return Optional.of("EMAIL");
        }
        if (field.matches("(?i).*password.*")) {
            return Optional.of("PASSWORD");
        }
        return field.matches("(?i)user_?(name)?|login|identity|identifier") ? Optional.of("USER") : Optional.empty();
    }

    private static List<String> withRequest(Endpoint login, Description description) {
        Map<String, Object> fields = new LinkedHashMap<>();
        Bodies.fields(login.body()).keySet().stream()
                .filter(name -> placeholder(name)
                        .filter(word -> !word.equals("PASSWORD"))
                        .isPresent())
                .findFirst()
                .ifPresent(name -> fields.put(name, placeholder(name).orElseThrow()));
        fields.put("password", "PASSWORD");
        Map<String, Object> request = new LinkedHashMap<>(Map.of("http", login.line(List.of())));
        if (login.isForm()) {
            request.put("headers", login.headers("login"));
        }
        request.put("send", Bodies.wrapped(login.body(), fields));
        Optional<String> token = tokenPlace(login.response(), 2);
        if (token.isEmpty()
                && description.security().stream().allMatch(scheme -> scheme.getIn() == SecurityScheme.In.COOKIE)) {
            return List.of("login: " + YamlText.flow(request));
        }
        request.put("result", Templates.reply(token.orElse("TOKEN_FIELD")));
        return List.of("login: " + YamlText.flow(request), header(description, "${login}"));
    }

    private static Optional<String> tokenPlace(Shape response, int depth) {
        for (Map.Entry<String, Shape> field : response.allProperties().entrySet()) {
            if (field.getKey().matches("(?i)((access|auth|id)_?)?token|access|jwt|key")
                    && !field.getValue().is("object")) {
                return Optional.of(field.getKey());
            }
            Optional<String> inner = depth > 1 ? tokenPlace(field.getValue(), depth - 1) : Optional.empty();
            if (inner.isPresent()) {
                return Optional.of(field.getKey() + "." + inner.get());
            }
        }
        return Optional.empty();
    }

    private static String header(Description description, String token) {
        String name = description.security().stream()
                .filter(scheme -> scheme.getIn() == SecurityScheme.In.HEADER && scheme.getName() != null)
                .map(SecurityScheme::getName)
                .findFirst()
                .orElse("Authorization");
        return "headers: "
                + YamlText.flow(Map.of(name, name.equalsIgnoreCase("Authorization") ? "Bearer " + token : token));
    }
}
