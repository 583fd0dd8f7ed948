package dev.glomers.bench.input.system;

import dev.glomers.bench.process.image.Volume;
import dev.glomers.bench.support.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads an entry of the key {@code volumes}. */
final class VolumeEntry {
    static final String FORM = "TARGET, SOURCE:TARGET or SOURCE:TARGET:OPTIONS, with an absolute TARGET";

    private static final String READ_ONLY = "ro";
    private static final String SHARED = "shared";
    private static final String NO_COPY = "nocopy";
    private static final String SUBPATH = "subpath=";
    private static final List<String> COMMON_OPTIONS = List.of(READ_ONLY, "rw", SHARED);

    private VolumeEntry() {}

    /** Empty unless the text is an absolute path below the root. */
    static Optional<String> target(String text) {
        String target = text.replaceAll("/+", "/").replaceFirst("/$", "");
        return Optional.of(target).filter(path -> path.matches("/[^:\\x00]+"));
    }

    /** @param directory to which the path of a source is relative */
    static Optional<Volume> read(Yaml written, String text, Path directory) {
        List<String> parts = List.of(text.split(":", -1));
        boolean isTmpfs = parts.size() == 2 && parts.get(1).equals("tmpfs");
        Optional<String> target = target(parts.get(isTmpfs || parts.size() == 1 ? 0 : 1));
        if (target.isEmpty() || parts.size() > 3) {
            return written.refuse(FORM, "");
        }
        if (isTmpfs || parts.size() == 1) {
            return Optional.of(isTmpfs ? new Volume.Tmpfs(target.get()) : Volume.Own.anonymous(target.get()));
        }
        String source = parts.get(0);
        List<String> options = parts.size() > 2 ? List.of(parts.get(2).split(",", -1)) : List.of();
        boolean isNamed = source.matches(Volume.NAME);
        for (String option : options) {
            boolean isOfVolume = option.equals(NO_COPY) || option.startsWith(SUBPATH);
            if (!COMMON_OPTIONS.contains(option) && !(isNamed && isOfVolume)) {
                return written.refuse(
                        "the option \"" + option + "\"",
                        isNamed ? "ro, rw, shared, nocopy or subpath=PATH" : "ro, rw or shared",
                        "");
            }
        }
        if (isNamed) {
            return named(written, source, target.get(), options);
        }
        if (!source.matches("[./][^\\x00]*")) {
            return written.refuse("a source that is the name of a volume, or a path that starts with . or /", "");
        }
        Path file = directory.resolve(source).normalize();
        boolean isShared = options.contains(SHARED);
        if (Files.isRegularFile(file) || Files.isDirectory(file) || (isShared && !Files.exists(file))) {
            return Optional.of(new Volume.OfUser(file, target.get(), options.contains(READ_ONLY), isShared));
        }
        return written.refuse(
                "no file or directory at " + file,
                "a file or directory",
                "create it, or use a named volume, such as data:" + target.get());
    }

    private static Optional<Volume> named(Yaml written, String name, String target, List<String> options) {
        if (!options.contains(SHARED)) {
            return options.stream().allMatch("rw"::equals)
                    ? Optional.of(new Volume.Own(name, target))
                    : written.refuse(
                            "options for a volume that only this node has",
                            "a volume that others can fill",
                            "add the option shared, as in " + name + ":" + target + ":shared,ro");
        }
        String subpath = options.stream()
                .filter(option -> option.startsWith(SUBPATH))
                .map(option -> option.substring(SUBPATH.length()))
                .findFirst()
                .orElse("");
        return Volume.Shared.isSubpath(subpath)
                ? Optional.of(new Volume.Shared(
                        name, target, options.contains(READ_ONLY), options.contains(NO_COPY), subpath))
                : written.refuse("the subpath " + subpath, "a relative path without ..", "");
    }
}
