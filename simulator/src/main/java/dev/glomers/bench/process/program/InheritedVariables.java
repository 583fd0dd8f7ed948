package dev.glomers.bench.process.program;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Decides which exported variables a node inherits, on every engine and clock. Tests record exactly these.
 *
 * <p>Nobody can tell which variables a program reads, and even one that it never reads can change a history: a runtime that
 * copies the environment collects its garbage at another moment. So a node inherits all variables but those on fixed lists.
 * If the lists miss a variable, that costs only reuse. docs/machine.md states the rule.
 */
public final class InheritedVariables {
    /** The user lists withheld variables that nodes need in this variable, separated by commas. A star matches any text. */
    private static final String LIST = "GLOMERS_INHERIT";

    /** The settings of Glomers itself. A proxy would also get the requests that nodes send to each other. */
    private static final Pattern OF_COMMAND = Pattern.compile("GLOMERS_.*|MAELSTROM_HOME|BENCH_HEAP_MIB|TMPDIR"
            + "|DOCKER_(CERT_PATH|CONFIG|CONTEXT|HOST|TLS_.*)|(?i:(https?|ftp|all|no)_proxy)");

    /** Some shells drop other names, so they would not reach the nodes of every engine. */
    private static final Pattern SHELL_NAME = Pattern.compile("[A-Za-z_]\\w*");

    private static final Pattern OF_SESSION =
            Pattern.compile("PATH|HOME|USER|LOGNAME|LANG|LANGUAGE|LC_.*|TZ|JAVA_HOME|NODE_CDS");

    private static final Pattern OF_MACHINE = Pattern.compile("PATH|HOME|USER|LOGNAME|HOSTNAME|SHELL|TMPDIR|LANG"
            + "|GOROOT|PYTHONHOME|VIRTUAL_ENV|(CARGO|GEM|JAVA|MAELSTROM|RUSTUP)_HOME|(JAVA_TOOL|JDK_JAVA|_JAVA)_OPTIONS"
            + "|NODE_(CDS|JAR)|BENCH_JAR|(LC|LD|DYLD|DOCKER|XDG|CONDA)_.*");

    private InheritedVariables() {}

    /** The variables that a node inherits from a process with this environment. */
    public static SortedMap<String, String> of(Map<String, String> environment) {
        Pattern listed = listedIn(environment);
        SortedMap<String, String> inherited = new TreeMap<>(environment);
        inherited.remove(LIST);
        inherited
                .keySet()
                .removeIf(name ->
                        isWithheld(name, environment) && !listed.matcher(name).matches());
        inherited.computeIfPresent("PATH", (name, path) -> withoutRepetitions(path));
        return inherited;
    }

    /**
     * Leaves exactly these variables in the environment of a new process. An unchanged one keeps its bytes, which Java would
     * lose if they are not valid in its encoding.
     */
    public static void replace(Map<String, String> environment, Map<String, String> variables) {
        environment.keySet().removeIf(name -> !variables.containsKey(name));
        variables.forEach((name, value) -> {
            if (!value.equals(environment.get(name))) {
                environment.put(name, value);
            }
        });
    }

    private static boolean isWithheld(String name, Map<String, String> environment) {
        return TerminalVariables.contains(name)
                || SchedulerVariables.contains(name, environment)
                || OF_COMMAND.matcher(name).matches()
                || !isShellName(name);
    }

    /** A shell within a shell, as in tmux or an editor, adds the directories of the user's profile once more. */
    private static String withoutRepetitions(String path) {
        return String.join(":", new LinkedHashSet<>(List.of(path.split(":", -1))));
    }

    private static boolean isShellName(String name) {
        return SHELL_NAME.matcher(name).matches();
    }

    /** Whether the user has asked that nodes inherit this variable. */
    public static boolean isListed(String name, Map<String, String> environment) {
        return listedIn(environment).matcher(name).matches();
    }

    /** Whether a variable only says who has logged in, and where the programs are. The machines of shards may differ in these. */
    public static boolean isOfSession(String name) {
        return OF_SESSION.matcher(name).matches();
    }

    /** Whether a variable can follow a node into a container. Those that describe this machine's user and programs cannot. */
    public static boolean isPortable(String name) {
        return isShellName(name) && !OF_MACHINE.matcher(name).matches();
    }

    private static Pattern listedIn(Map<String, String> environment) {
        List<String> alternatives = new ArrayList<>();
        for (String name : environment.getOrDefault(LIST, "").split(",", -1)) {
            alternatives.add(Pattern.quote(name.strip()).replace("*", "\\E.*\\Q"));
        }
        return Pattern.compile(String.join("|", alternatives));
    }
}
