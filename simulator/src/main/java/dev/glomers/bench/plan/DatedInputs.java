package dev.glomers.bench.plan;

import dev.glomers.bench.process.image.Container;
import dev.glomers.bench.process.image.ContainerFiles;
import dev.glomers.bench.process.image.Images;
import dev.glomers.bench.process.image.Volume;
import dev.glomers.bench.process.volume.GlomersFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the inputs of a system on which its {@link StartDate} depends. It ignores what it cannot read, as nodes must. */
public final class DatedInputs {
    private static final Pattern CERTIFICATE_FILE =
            Pattern.compile("(?i).*\\.(pem|crt|cer|der|jks|p12|pfx)|.*(cert|certificate|keystore)");

    /** These directories have other people's files, among them certificates for their own tests. */
    private static final Pattern FOREIGN_DIRECTORY = Pattern.compile(
            "\\.git|\\.cache|\\.?venv|node_modules|vendor|site-packages|lib|s?bin|share|include|proc|sys");

    private static final int MAX_DEPTH = 4;
    private static final int MAX_ENTRIES = 5000;
    private static final int MAX_BYTES = 64 << 10;
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    /** The files and directories that the system is given by name. */
    private final SortedSet<Path> named = new TreeSet<>();

    /** Directories in which only certificates count, because the other files may be the output of the last test. */
    private final SortedSet<Path> surroundings = new TreeSet<>();

    private final List<Validity> certificates = new ArrayList<>();
    private Instant newestChange = Instant.EPOCH;

    private DatedInputs(List<Role> roles) {
        for (Role role : roles) {
            if (role.launch() instanceof Launch.AsProcess process) {
                add(process);
            }
        }
        for (Path file : named.stream().flatMap(DatedInputs::filesIn).toList()) {
            newestChange = Collections.max(List.of(newestChange, changeOf(file)));
            readCertificates(file);
        }
        surroundings.stream().flatMap(DatedInputs::filesIn).forEach(this::readCertificates);
    }

    /** Returns the plan with a date at which the certificates of its servers are valid, and their files lie in the past. */
    public static TestPlan chooseDate(TestPlan plan) {
        if (!plan.hasServers()) {
            return plan;
        }
        DatedInputs inputs = new DatedInputs(plan.roles());
        return plan.with(TestOption.DATE, StartDate.choose(inputs.newestChange, inputs.certificates));
    }

    private void add(Launch.AsProcess process) {
        List<String> texts = new ArrayList<>(process.arguments());
        texts.addAll(process.environment().values());
        texts.addAll(process.supervision().files().values());
        texts.forEach(text -> certificates.addAll(Validity.inText(text)));
        if (process.container().isPresent()) {
            add(process.container().get());
            return;
        }
        process.directory().ifPresent(surroundings::add);
        Path directory = process.directory().orElse(process.namedIn());
        addIfFile(directory, process.executable().toString());
        texts.stream()
                .flatMap(text -> Stream.of(text.split("[\\s=,;'\"]+", -1)))
                .forEach(word -> addIfFile(directory, word));
    }

    private void add(Container container) {
        for (Volume volume : container.volumes()) {
            if (volume instanceof Volume.OfUser mount) {
                named.add(mount.source());
            }
        }
        if (container.image().isBuilt() && Images.areUnpackedHere()) {
            try {
                surroundings.add(new ContainerFiles(container).root());
            } catch (IOException e) {
                // The start of the node reports this.
            }
        }
    }

    private void addIfFile(Path directory, String word) {
        try {
            if (Files.isRegularFile(directory.resolve(word))) {
                named.add(directory.resolve(word));
            }
        } catch (InvalidPathException e) {
            // The word is no path.
        }
    }

    /** Lists a file, or a directory breadth-first, so that a limit leaves out the deepest files. */
    private static Stream<Path> filesIn(Path root) {
        List<Path> found = new ArrayList<>(List.of(root));
        for (int next = 0; next < found.size() && found.size() < MAX_ENTRIES; next++) {
            Path path = found.get(next);
            if (next == 0 || (path.getNameCount() - root.getNameCount() <= MAX_DEPTH && isOwnDirectory(path))) {
                found.addAll(children(path));
            }
        }
        return found.stream().filter(Files::isRegularFile);
    }

    private static boolean isOwnDirectory(Path path) {
        return Files.isDirectory(path) && !hasName(path, FOREIGN_DIRECTORY) && !GlomersFiles.areIn(path);
    }

    /** Links are left out, because those of an image would lead to the files of this machine. */
    private static List<Path> children(Path directory) {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> !Files.isSymbolicLink(file)).sorted().toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of();
        }
    }

    private void readCertificates(Path file) {
        try {
            if (hasName(file, CERTIFICATE_FILE) && Files.size(file) <= MAX_BYTES) {
                // A certificate that begins after it was written is invalid on purpose, or a node has made it in
                // virtual time.
                Instant written = changeOf(file).plus(CLOCK_SKEW);
                Validity.inFile(Files.readAllBytes(file)).stream()
                        .filter(validity -> validity.from().isBefore(written))
                        .forEach(certificates::add);
            }
        } catch (IOException e) {
            // Private keys have the same endings, and often belong to another user.
        }
    }

    private static boolean hasName(Path path, Pattern name) {
        return name.matcher(String.valueOf(path.getFileName())).matches();
    }

    private static Instant changeOf(Path file) {
        return Instant.ofEpochMilli(file.toFile().lastModified());
    }
}
