package dev.glomers.bench.process.program;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Tells a node where it and the other nodes are. These variables are replaced in its arguments and in the values of its
 * environment. A port after a variable, as in {@code $PEERS:80}, is appended to each address.
 *
 * <ul>
 *   <li>{@code $NODE}: the node's id
 *   <li>{@code $ADDRESS}: its address, which is also in {@code GLOMERS_ADDRESS}
 *   <li>{@code $PEERS}: the addresses of the other nodes of its role, separated by commas; also {@code GLOMERS_PEERS}
 *   <li>{@code $NODES(db)}: the addresses of all nodes of the role db; also {@code GLOMERS_NODES_DB}
 *   <li>{@code $STORAGE}: the directory whose files survive a restart of the node
 *   <li>{@code $ROLLING_RESTARTS}: how often a rolling restart has stopped the node
 * </ul>
 *
 * @param roles the addresses of each role's nodes, by the role's name
 */
public record NodeVariables(
        String id, String address, List<String> peers, Map<String, List<String>> roles, int rollingRestarts) {
    /** A regular expression for the names of the variables that take no role. */
    public static final String NAMES = "ADDRESS|NODE|PEERS|STORAGE|ROLLING_RESTARTS";

    private static final Pattern VARIABLE = Pattern.compile(
            "(?<!\\$)(?<dollars>\\$++)(?:(?<name>" + NAMES + ")\\b|NODES\\((?<role>[\\w.-]+)\\))(?<port>:\\d+)?");

    public NodeVariables {
        peers = List.copyOf(peers);
        roles = Collections.unmodifiableMap(new LinkedHashMap<>(roles));
    }

    /** The variables of a node's first start. */
    public NodeVariables(String id, String address, List<String> peers, Map<String, List<String>> roles) {
        this(id, address, peers, roles, 0);
    }

    NodeVariables afterRollingRestarts(int count) {
        return new NodeVariables(id, address, peers, roles, count);
    }

    /** The names of the roles to which a text refers with {@code $NODES(name)}. */
    public static List<String> rolesNamedIn(String text) {
        List<String> names = new ArrayList<>();
        Matcher variable = VARIABLE.matcher(text);
        while (variable.find()) {
            if (variable.group("role") != null && !isEscaped(variable)) {
                names.add(variable.group("role"));
            }
        }
        return names;
    }

    /** Directly before the name of a variable, two dollar signs stand for one. */
    private static boolean isEscaped(Matcher variable) {
        return variable.group("dollars").length() % 2 == 0;
    }

    /** The first variable in a text that {@link #fill} would replace. */
    public static Optional<String> firstIn(String text) {
        Matcher variable = VARIABLE.matcher(text);
        while (variable.find()) {
            if (!isEscaped(variable)) {
                return Optional.of(variable.group());
            }
        }
        return Optional.empty();
    }

    /** What {@link #fill} makes of a text without variables. */
    public static String unescaped(String text) {
        return VARIABLE.matcher(text)
                .replaceAll(variable -> Matcher.quoteReplacement(
                        variable.group().substring(variable.group(1).length() / 2)));
    }

    /** Returns the text that {@link #fill} turns into this one. */
    public static String literal(String text) {
        return VARIABLE.matcher(text).replaceAll("${dollars}$0");
    }

    /** Converts a text in which two dollar signs stand for one everywhere, as they do in a service. */
    public static String ofService(String text) {
        Matcher variable = VARIABLE.matcher(text);
        StringBuilder converted = new StringBuilder();
        int end = 0;
        while (variable.find()) {
            converted
                    .append(text.substring(end, variable.start()).replace("$$", "$"))
                    .append(variable.group());
            end = variable.end();
        }
        return converted.append(text.substring(end).replace("$$", "$")).toString();
    }

    public String fill(String text, Path storage) {
        StringBuilder filled = new StringBuilder();
        Matcher variable = VARIABLE.matcher(text);
        while (variable.find()) {
            int dollars = variable.group("dollars").length();
            String literal = "$".repeat(dollars / 2);
            if (isEscaped(variable)) {
                variable.appendReplacement(
                        filled,
                        Matcher.quoteReplacement(literal + variable.group().substring(dollars)));
                continue;
            }
            String port = Objects.requireNonNullElse(variable.group("port"), "");
            String value = valuesOf(variable, storage).stream()
                    .map(each -> each + port)
                    .collect(Collectors.joining(","));
            variable.appendReplacement(filled, Matcher.quoteReplacement(literal + value));
        }
        return variable.appendTail(filled).toString();
    }

    private List<String> valuesOf(Matcher variable, Path storage) {
        String role = variable.group("role");
        if (role != null) {
            return Objects.requireNonNull(roles.get(role), role);
        }
        return switch (variable.group("name")) {
            case "ADDRESS" -> List.of(address);
            case "NODE" -> List.of(id);
            case "STORAGE" -> List.of(storage.toString());
            case "ROLLING_RESTARTS" -> List.of(Integer.toString(rollingRestarts));
            default -> peers;
        };
    }

    public void addTo(Map<String, String> environment) {
        environment.put("GLOMERS_ADDRESS", address);
        environment.put("GLOMERS_PEERS", String.join(",", peers));
        roles.forEach((role, addresses) -> environment.put(
                "GLOMERS_NODES_"
                        + role.toUpperCase(Locale.ROOT).replace('-', '_').replace('.', '_'),
                String.join(",", addresses)));
    }
}
