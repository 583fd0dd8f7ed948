package dev.glomers.runner.engine;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.os.ProcessFamily;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What a test in virtual time finds in our image: its directory, its environment, and the path of its node. The docker
 * engine and the local engine inside a container both take them from here, because a longer path or one more variable
 * is enough for another history.
 */
final class ImageConditions {
    /** The variables that Docker, its client, shells and the image set for a container. The local engine withholds them too. */
    private static final List<String> INCIDENTAL_VARIABLES = List.of(
            "HOSTNAME PWD OLDPWD SHLVL _ TERM GLOMERS_COMMIT GLOMERS_RESULTS MAELSTROM_HOME",
            "HTTP_PROXY HTTPS_PROXY FTP_PROXY ALL_PROXY NO_PROXY",
            "http_proxy https_proxy ftp_proxy all_proxy no_proxy");

    /** The variables that the tracer, the harness or its JVM read. */
    private static final List<String> HARNESS_VARIABLES = List.of(
            "PATH",
            "HOME",
            "LANG",
            "LC_ALL",
            "GODEBUG",
            "JAVA_HOME",
            "JAVA_TOOL_OPTIONS",
            "JDK_JAVA_OPTIONS",
            "_JAVA_OPTIONS",
            "MAELSTROM_OPTIONS",
            "MAELSTROM_PATCH",
            "MAELSTROM_PLOTS",
            Maelstrom.HEAP,
            Maelstrom.STORAGE,
            ProcessFamily.VARIABLE);

    /** Has only the {@link #NODE_STARTER}, since the simulator in Maelstrom's place looks at the files beside a script. */
    private static final String STARTER_DIRECTORY = "start";

    /** A script below the test's directory, which exports all other variables, and then executes its arguments. */
    private static final String NODE_STARTER = STARTER_DIRECTORY + "/node";

    private ImageConditions() {}

    /**
     * The working directory of a test. Tests that share a container have different numbers, and paths of the same
     * length.
     */
    static Path directory(int number) {
        return Path.of(ImagePaths.WORK, String.format(Locale.ROOT, "%03d", number));
    }

    /** Whether a path is in the {@link #directory} of a test. */
    static boolean isOfTest(Path path) {
        return path.toString().matches(ImagePaths.WORK + "/\\d{3}(/.*)?");
    }

    /** The variables to add to those of the image. */
    static SortedMap<String, String> variables(Maelstrom maelstrom, PreparedTest test, Path directory) {
        SortedMap<String, String> variables = new TreeMap<>();
        // The runner's launcher sets this, too.
        variables.put("LC_ALL", "C.UTF-8");
        variables.put(
                "MAELSTROM_OPTIONS",
                String.join(" ", TracedJvm.harnessOptions(maelstrom.memory().harness())));
        if (Maelstrom.needsStorage(test)) {
            variables.put(Maelstrom.STORAGE, directory.resolve("storage").toString());
        }
        return variables;
    }

    /**
     * The command that executes the tracer, in the test's directory. It moves the variables that only nodes need into the
     * {@link #NODE_STARTER}. Maelstrom's JVM then takes the same steps, whatever the user has exported.
     */
    static List<String> beforeTracer(TestPlan plan) {
        String unset = "unset " + String.join(" ", INCIDENTAL_VARIABLES);
        String write = "(umask 077; mkdir " + STARTER_DIRECTORY + "; unset " + String.join(" ", HARNESS_VARIABLES)
                + "; { export -p; echo 'exec \"$@\"'; } >" + NODE_STARTER + ")";
        String kept = HARNESS_VARIABLES.stream()
                .map(name -> "${NAME+\"NAME=$NAME\"}".replace("NAME", name))
                .collect(Collectors.joining(" "));
        String script = startsServices(plan)
                ? unset + "; exec \"$@\""
                : unset + "; " + write + " && exec env -i " + kept + " \"$@\"";
        // shell: runs a fixed script; the command stays a list of arguments
        return List.of("/bin/sh", "-c", script, "tracer");
    }

    /** The arguments of the harness, so that it starts the user's nodes with the {@link #NODE_STARTER}. */
    static List<String> arguments(TestPlan plan, List<String> argv, Path directory) {
        List<String> starter = List.of(directory.resolve(NODE_STARTER).toString());
        return plan.hasProcesses() && !startsServices(plan) ? MaelstromCommand.throughShell(argv, starter) : argv;
    }

    /** The simulator in Maelstrom's place reads services from their file, and passes its own variables on to them. */
    private static boolean startsServices(TestPlan plan) {
        return ContainerLaunch.system(plan).isPresent();
    }

    /**
     * The command that the tracer runs, without Maelstrom's arguments. JVM options of the image's own come last, so
     * they win.
     */
    static List<String> command() {
        String script = "unset " + ProcessFamily.VARIABLE
                + "; export JAVA_TOOL_OPTIONS=\"$0${JAVA_TOOL_OPTIONS:+ $JAVA_TOOL_OPTIONS}\"; exec \"$@\"";
        // shell: runs a fixed script; the command stays a list of arguments
        return List.of("/bin/sh", "-c", script, String.join(" ", TracedJvm.IN_IMAGE), ImagePaths.MAELSTROM);
    }

    /** The host names of nodes, for those that start servers and talk to each other over TCP. */
    record Host(String name, String address) {}

    static List<Host> hosts(PreparedTest test) {
        return IntStream.range(0, test.plan().nodes().size())
                .mapToObj(node -> new Host("n" + node, "127.0." + (1 + node / 250) + "." + (1 + node % 250)))
                .toList();
    }
}
