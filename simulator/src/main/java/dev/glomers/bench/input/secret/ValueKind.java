package dev.glomers.bench.input.secret;

import java.util.List;

/** What a value in an experiment, a workload or a Compose file is, according to the keys above it. */
enum ValueKind {
    /** A parameter or the name of a case, by which reports tell cells apart. */
    AXIS,
    /** The value of an environment variable or a build argument. */
    VARIABLE,
    /** The value of a header, or a field of a login, a set-up or a database's account. */
    FIELD,
    /** A script, a statement of a set-up, or the content of a file. */
    SCRIPT,
    /** A word of a service's command. */
    ARGUMENT,
    /** The value of an argument below a node's {@code args}. Reports show it as a parameter, unless it is a secret. */
    PARAMETER,
    /** A word of a node's command, or the script that builds it. */
    COMMAND,
    /** The method and the URL of a request. */
    REQUEST,
    /** The method and the URL of a login or a set-up, whose path may have a token. */
    PREPARATION,
    /** A value that is only there for its anchor. Its aliases decide what it is. */
    ANCHOR,
    OTHER;

    /** The keys of a service that say how it is connected and supervised. Unknown keys are hidden. */
    private static final List<String> STRUCTURE = List.of(
            "image",
            "use",
            "pull",
            "pull_policy",
            "platform",
            "count",
            "scale",
            "replicas",
            "cwd",
            "working_dir",
            "user",
            "after",
            "depends_on",
            "aliases",
            "links",
            "networks",
            "hostname",
            "container_name",
            "ports",
            "expose",
            "volumes",
            "volumes_from",
            "tmpfs",
            "secrets",
            "configs",
            "env_file",
            "extends",
            "profiles",
            "restart",
            "may-exit",
            "stop-signal",
            "stop_signal",
            "stop-grace-period",
            "stop_grace_period",
            "init-process",
            "serves-clients");

    /** @param path as {@link YamlValues#values} has it */
    static ValueKind of(List<String> path) {
        String key = at(path, 0);
        return switch (key) {
            case "cases" -> at(path, 2).equals("name") ? AXIS : of(from(path, 2));
            case "matrix", "include", "exclude", "tune" -> AXIS;
            case "workload" -> inWorkload(from(path, 1));
            case "services" -> inService(from(path, 2));
            case "node", "nodes" -> inNode(path);
            case "compose" -> at(path, 1).equals("variables") ? VARIABLE : OTHER;
            case "init" -> List.of("parameters", "bodies").contains(at(path, 1)) ? SCRIPT : OTHER;
            case "secrets", "configs", "volumes", "networks" -> at(path, 2).equals("file") ? OTHER : SCRIPT;
            default -> key.startsWith("x-") ? ANCHOR : OTHER;
        };
    }

    private static ValueKind inNode(List<String> path) {
        if (at(path, path.size() - 2).equals("env")) {
            return VARIABLE;
        }
        if (at(path, path.size() - 2).equals("args")) {
            return PARAMETER;
        }
        return path.contains("command") || at(path, path.size() - 1).equals("build") ? COMMAND : OTHER;
    }

    private static ValueKind inService(List<String> path) {
        return switch (at(path, 0)) {
            case "" -> OTHER;
            case "env", "environment" -> VARIABLE;
            case "command", "entrypoint" -> ARGUMENT;
            case "build" ->
                switch (at(path, 1)) {
                    case "", "context", "dockerfile", "target" -> OTHER;
                    default -> VARIABLE;
                };
            case "ready", "healthcheck" -> path.contains("command") || path.contains("test") ? ARGUMENT : REQUEST;
            case "deploy" -> inService(from(path, 1));
            default -> STRUCTURE.contains(at(path, 0)) ? OTHER : SCRIPT;
        };
    }

    private static ValueKind inWorkload(List<String> path) {
        return switch (at(path, 0)) {
            case "headers" -> FIELD;
            case "databases" -> List.of("user", "password").contains(at(path, 2)) ? FIELD : OTHER;
            case "login", "setup" -> inPreparation(from(path, at(path, 1).matches("\\d+") ? 2 : 1));
            case "requests", "mocks" -> inRequest(from(path, 2));
            case "ready" -> REQUEST;
            default -> OTHER;
        };
    }

    private static ValueKind inPreparation(List<String> path) {
        return switch (at(path, 0)) {
            case "send", "value" -> FIELD;
            case "query", "command" -> SCRIPT;
            case "http" -> PREPARATION;
            default -> inRequest(path);
        };
    }

    private static ValueKind inRequest(List<String> path) {
        return switch (at(path, 0)) {
            case "headers" -> FIELD;
            case "http" -> REQUEST;
            default -> OTHER;
        };
    }

    private static String at(List<String> path, int index) {
        return index >= 0 && index < path.size() ? path.get(index) : "";
    }

    private static List<String> from(List<String> path, int index) {
        return path.subList(Math.min(index, path.size()), path.size());
    }
}
