package dev.glomers.runner.support.jvm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

    /** The oldest JDK that fits, among Maven's toolchains and those beside the default. Empty if the default will do. */
    public static Optional<Jdk> insteadOfDefault(int release, boolean usesPreview) {
        Path toolchains = Path.of(System.getProperty("user.home"), ".m2", "toolchains.xml");
        try {
            Path usual = JavaCommand.executable().toRealPath().resolve("../..");
            return insteadOf(usual.normalize(), toolchains, release, usesPreview);
        } catch (IOException e) {
            // The compiler or the JVM will say that it is too old.
            return Optional.empty();
        }
    }

    static Optional<Jdk> insteadOf(Path usual, Path toolchains, int release, boolean usesPreview) throws IOException {
        // The previews of a release exist only in that release.
        Predicate<Jdk> fits = jdk -> usesPreview ? jdk.release() == release : jdk.release() >= release;
        if (at(usual).filter(fits.negate()).isEmpty()) {
            return Optional.empty();
        }
        List<Path> homes = new ArrayList<>();
        if (Files.isRegularFile(toolchains)) {
            Jsoup.parse(toolchains, null, "", Parser.xmlParser())
                    .select("jdkHome")
                    .forEach(home -> homes.add(Path.of(home.text())));
        }
        try (Stream<Path> siblings = Files.list(usual.resolveSibling(""))) {
            homes.addAll(siblings.sorted().toList());
        }
        return homes.stream()
                .flatMap(home -> at(home).stream())
                .filter(jdk -> fits.test(jdk) && Files.exists(jdk.java().resolveSibling("javac")))
                .min(Comparator.comparingInt(Jdk::release));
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
