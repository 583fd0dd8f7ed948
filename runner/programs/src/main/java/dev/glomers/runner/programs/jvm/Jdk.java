package dev.glomers.runner.programs.jvm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.parser.Parser;

/**
 * An installed JDK.
 *
 * @param release its version, such as 21
 */
public record Jdk(Path home, int release) {
    private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"([0-9]{1,3})");

    /** Where SDKMAN!, IntelliJ IDEA, Gradle, asdf, mise, Linux and macOS install JDKs. Relative to the user's home. */
    private static final List<String> LOCATIONS = List.of(
            ".sdkman/candidates/java",
            ".jdks",
            ".gradle/jdks",
            ".asdf/installs/java",
            ".local/share/mise/installs/java",
            "Library/Java/JavaVirtualMachines",
            "/usr/lib/jvm",
            "/Library/Java/JavaVirtualMachines");

    /** The oldest installed JDK that fits. Empty if the default will do. */
    public static Optional<Jdk> insteadOfDefault(int release, boolean usesPreview) {
        return insteadOf(defaultHome(), installed(), release, usesPreview);
    }

    /** The newest installed JDK up to a release. Empty if the default is not newer than that. */
    public static Optional<Jdk> insteadOfNewerDefault(int maxRelease) {
        return alternatives(defaultHome(), installed(), jdk -> jdk.release() <= maxRelease)
                .max(Comparator.comparingInt(Jdk::release));
    }

    static Optional<Jdk> insteadOf(Path usual, List<Path> homes, int release, boolean usesPreview) {
        // The previews of a release exist only in that release.
        Predicate<Jdk> fits = jdk -> usesPreview ? jdk.release() == release : jdk.release() >= release;
        return alternatives(usual, homes, fits).min(Comparator.comparingInt(Jdk::release));
    }

    private static Stream<Jdk> alternatives(Path usual, List<Path> homes, Predicate<Jdk> fits) {
        if (at(usual).filter(fits.negate()).isEmpty()) {
            return Stream.empty();
        }
        return homes.stream()
                .flatMap(home -> at(home).or(() -> at(home.resolve("Contents/Home"))).stream())
                .filter(jdk -> fits.test(jdk) && Files.exists(jdk.java().resolveSibling("javac")));
    }

    private static Path defaultHome() {
        Path java = JavaCommand.executable();
        try {
            return java.toRealPath().resolve("../..").normalize();
        } catch (IOException e) {
            // The build will say that it cannot start Java.
            return java;
        }
    }

    private static List<Path> installed() {
        Path user = Path.of(System.getProperty("user.home"));
        Stream<Path> locations = Stream.concat(
                Stream.of(defaultHome().resolveSibling("")), LOCATIONS.stream().map(user::resolve));
        return homesIn(user.resolve(".m2/toolchains.xml"), locations.toList());
    }

    /** The directories that may be JDKs: those in Maven's file of toolchains, and the entries of some locations. */
    static List<Path> homesIn(Path toolchains, List<Path> locations) {
        return Stream.concat(
                        listedIn(toolchains).stream(),
                        locations.stream().flatMap(location -> entries(location).stream()))
                .toList();
    }

    private static List<Path> listedIn(Path toolchains) {
        try {
            return Jsoup.parse(toolchains, null, "", Parser.xmlParser()).select("jdkHome").stream()
                    .map(home -> Path.of(home.text()))
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static List<Path> entries(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static Optional<Jdk> at(Path home) {
        try {
            return VERSION.matcher(Files.readString(home.resolve("release")))
                    .results()
                    .map(version -> new Jdk(home, Integer.parseInt(version.group(1))))
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    public Path java() {
        return home.resolve("bin").resolve(JavaCommand.JAVA);
    }
}
