package dev.glomers.bench.process.program;

import dev.glomers.bench.support.NodeHost;
import dev.glomers.bench.support.ShellWords;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The commands that start our programs, in a checkout or in an installation. */
public final class Launchers {
    /** The directory of the commands of an installation; empty in a checkout. */
    private static final String BIN = System.getProperty("glomers.bin", "");

    /** The directory of the checkout; empty if it is the working directory. */
    private static final String CHECKOUT = System.getProperty("glomers.checkout", "");

    /** This property names a tracer for a JVM whose own installation was built for another system. */
    public static final String TRACER_PROPERTY = "glomers.tracer";

    public static final String GLOMERS =
            BIN.isEmpty() ? (CHECKOUT.isEmpty() ? "." : CHECKOUT) + "/glomers" : command("glomers");

    public static final String BENCH = BIN.isEmpty() ? inCheckout("bench/bin/bench") : command("bench");

    /** Runs one of our programs as a node. */
    public static final String NODE = BIN.isEmpty() ? inCheckout("node/bin/node") : BIN + "/glomers-node";

    private Launchers() {}

    public static String shell(List<String> words) {
        return ShellWords.join(words);
    }

    /**
     * A command with one of these launchers that does the same wherever it is pasted, because it first enters a
     * directory.
     */
    public static String in(Path directory, String launcher, List<String> arguments) {
        List<String> words = new ArrayList<>(List.of(seenFrom(directory, launcher)));
        words.addAll(arguments);
        return "cd " + shell(List.of(directory.toString())) + " && " + shell(words);
    }

    public static String here(String launcher, List<String> arguments) {
        return in(Path.of("").toAbsolutePath(), launcher, arguments);
    }

    /** A launcher's name or path for a command that starts in this directory. */
    public static String seenFrom(Path directory, String launcher) {
        if (!BIN.isEmpty()) {
            return launcher;
        }
        Path whole = Path.of(launcher).toAbsolutePath().normalize();
        Path checkout = Path.of(CHECKOUT).toAbsolutePath().normalize();
        if (!directory.equals(checkout)) {
            return whole.toString();
        }
        Path below = checkout.relativize(whole);
        return below.getNameCount() == 1 ? "./" + below : below.toString();
    }

    /** Whether the command {@code glomers} on the PATH is this one. */
    public static boolean isOnPath() {
        Optional<Path> found = SearchPath.ours().find("glomers");
        try {
            return found.isPresent() && Files.isSameFile(found.get(), Path.of(GLOMERS));
        } catch (IOException e) {
            return false;
        }
    }

    /** A file's path for a command that starts in this directory. */
    public static String argument(Path directory, Path file) {
        Path whole = file.toAbsolutePath().normalize();
        if (whole.equals(directory)) {
            return ".";
        }
        return (whole.startsWith(directory) ? directory.relativize(whole) : whole).toString();
    }

    /**
     * The checkout or unpacked package around this jar. Empty if it is elsewhere, such as in the repository of a build
     * tool.
     */
    public static Optional<Path> home() {
        for (Path path = codeSource().orElse(null); path != null; path = path.getParent()) {
            if (Files.isExecutable(path.resolve("node/bin/node"))
                    || Files.isExecutable(path.resolve("bin/glomers-node"))) {
                return Optional.of(path);
            }
        }
        return Optional.empty();
    }

    /** Options for another JVM that prints the same commands. */
    public static List<String> properties() {
        return List.of("-Dglomers.bin=" + BIN, "-Dglomers.checkout=" + CHECKOUT);
    }

    private static Optional<Path> codeSource() {
        CodeSource source = Launchers.class.getProtectionDomain().getCodeSource();
        try {
            return source == null || source.getLocation() == null
                    ? Optional.empty()
                    : Optional.of(Path.of(source.getLocation().toURI()));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    /** The program that runs others in virtual time. It may not be there. */
    public static Path tracer() {
        String named = System.getProperty(TRACER_PROPERTY);
        if (named != null) {
            return Path.of(named);
        }
        // A program that uses this library finds it in an installation.
        Path home = home().or(() -> SearchPath.ours().find("glomers").flatMap(Launchers::installation))
                .orElse(Path.of("").toAbsolutePath());
        // A release has one for each processor.
        return Stream.of("lib/virtual-time-" + NodeHost.here().processor(), "lib/virtual-time")
                .map(home::resolve)
                .filter(Files::isExecutable)
                .findFirst()
                .orElse(home.resolve("tracer/build/virtual-time"));
    }

    private static Optional<Path> installation(Path command) {
        try {
            return Optional.ofNullable(command.toRealPath().getParent()).map(Path::getParent);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static String inCheckout(String launcher) {
        return CHECKOUT.isEmpty() ? launcher : CHECKOUT + "/" + launcher;
    }

    /**
     * The command by which users can start a program. The PATH may have none of this name, or that of another
     * installation.
     */
    private static String command(String name) {
        Path ours = Path.of(BIN, name);
        Optional<Path> found = SearchPath.ours().find(name);
        try {
            return found.isPresent() && Files.isSameFile(found.get(), ours) ? name : ours.toString();
        } catch (IOException e) {
            return ours.toString();
        }
    }
}
