package dev.glomers.bench.process.image;

import dev.glomers.bench.process.os.DryRun;
import dev.glomers.bench.process.os.OwnedDirectories;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.support.RunScope;
import dev.glomers.bench.support.store.CacheLocation;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Finds images, and keeps them unpacked in the user's cache. Each name, archive and build is resolved once in a
 * {@link RunScope}, so that all tests of a run have the same image.
 */
public final class Images {
    /** Directories and links get this time, since the time of unpacking would differ between machines. */
    static final FileTime FIXED_TIME = FileTime.fromMillis(1_600_000_000_000L);

    /** In a dry run, this is the digest of each image that a run would build or pull. */
    private static final String UNKNOWN_DIGEST = "sha256:" + "0".repeat(64);

    /** This ends the name of an image's directory. It changes whenever unpacking would give other files. */
    private static final String FORMAT = "-2";

    private static final String PARTIAL = ".partial";
    private static final String ROOT = "root";
    private static final String CONFIG = "config.json";
    private static final RunScope.Key<Map<String, Image>> FOUND = RunScope.map();
    private static final RunScope.Key<Map<String, ImageException>> FAILED = RunScope.map();
    private static final RunScope.Key<AtomicBoolean> IS_PULL_FORBIDDEN = new RunScope.Key<>(AtomicBoolean::new);

    private static Consumer<String> progress = step -> {};

    private Images() {}

    /** For the rest of this run, no image is pulled, whatever its service and the environment say. */
    public static void forbidPulls() {
        IS_PULL_FORBIDDEN.current().set(true);
    }

    /** Announces the steps that can take minutes to this listener, each in a sentence. */
    public static synchronized void reportTo(Consumer<String> listener) {
        progress = listener;
    }

    private interface Search<T> {
        T run() throws IOException;
    }

    public static Image inEngine(String name, PullPolicy policy) throws IOException {
        return fromDocker("engine " + policy + " " + name, name, () -> findOrPull(name, policy));
    }

    private static String findOrPull(String name, PullPolicy ofService) throws IOException {
        boolean isPullForbidden = IS_PULL_FORBIDDEN.current().get();
        Optional<PullPolicy> ofUser = isPullForbidden ? Optional.of(PullPolicy.NEVER) : PullPolicy.ofEnvironment();
        PullPolicy policy = ofUser.orElse(ofService);
        Optional<String> local = DockerClient.find(name);
        if (local.isPresent() && policy != PullPolicy.ALWAYS) {
            return local.get();
        }
        if (policy == PullPolicy.NEVER) {
            String setting = ofUser.isPresent() ? PullPolicy.VARIABLE : "the service's policy";
            throw new ImageException(
                    "no image " + name + " in the local Docker engine, and " + (isPullForbidden ? "--no-pull" : setting)
                            + " forbids pulling it",
                    "run docker pull " + name);
        }
        if (DryRun.isActive()) {
            progress.accept("A run will pull " + name + ".");
            return local.orElse(UNKNOWN_DIGEST);
        }
        progress.accept("Pulling " + name + " through Docker.");
        return DockerClient.pull(name, line -> progress.accept("  " + line));
    }

    public static Image built(ImageBuild build) throws IOException {
        return fromDocker("build " + build, Image.BUILT + build.context().getFileName(), () -> {
            if (DryRun.isActive()) {
                progress.accept("A run will build the image of " + build.dockerfile() + ".");
                return UNKNOWN_DIGEST;
            }
            progress.accept("Building the image of " + build.dockerfile() + ".");
            return EqualBuilds.digestOf(DockerClient.build(build));
        });
    }

    private static Image fromDocker(String key, String name, Search<String> digest) throws IOException {
        if (ImageHandover.isContainer()) {
            return new Image(name, ImageHandover.digestOf(key), Optional.empty());
        }
        return once(key, () -> new Image(name, digest.run(), Optional.empty()));
    }

    public static Image inArchive(Path file) throws IOException {
        return once("archive " + file, () -> {
            try (ImageArchive archive = new ImageArchive(file, file.toString())) {
                return new Image(String.valueOf(file.getFileName()), digestOf(archive.config()), Optional.of(file));
            }
        });
    }

    private static String digestOf(byte[] config) {
        return "sha256:" + DigestUtils.sha256Hex(config);
    }

    private static synchronized Image once(String source, Search<Image> search) throws IOException {
        String key = DryRun.isActive() ? "dry run of " + source : source;
        ImageException failure = FAILED.current().get(key);
        if (failure != null) {
            throw failure;
        }
        Image image = FOUND.current().get(key);
        if (image == null) {
            try {
                image = search.run();
                if (!DryRun.isActive()) {
                    prepare(image, key);
                }
            } catch (ImageException e) {
                FAILED.current().put(key, e);
                throw e;
            }
            FOUND.current().put(key, image);
        }
        return image;
    }

    private static void prepare(Image image, String key) throws IOException {
        if (ImageHandover.isHost()) {
            ImageHandover.offer(key, image);
        } else if (image.isBuilt()) {
            OldBuilds.replaceBy(unpacked(image), key);
        } else {
            unpacked(image);
        }
    }

    public static ImageConfig configOf(Image image) throws IOException {
        if (DryRun.isActive()) {
            return configWithoutUnpacking(image);
        }
        if (ImageHandover.isHost()) {
            try (ImageArchive archive = new ImageArchive(ImageHandover.save(image), image.name())) {
                return ImageConfig.of(Json.read(archive.config()));
            }
        }
        return ImageConfig.of(Json.read(Files.readAllBytes(unpacked(image).resolve(CONFIG))));
    }

    private static ImageConfig configWithoutUnpacking(Image image) throws IOException {
        Path cached = directoryOf(image).resolve(CONFIG);
        if (Files.isRegularFile(cached)) {
            return ImageConfig.of(Json.read(Files.readAllBytes(cached)));
        }
        if (image.archive().isEmpty()) {
            return ImageConfig.UNKNOWN;
        }
        try (ImageArchive archive = new ImageArchive(image.archive().get(), image.name())) {
            return ImageConfig.of(Json.read(archive.config()));
        }
    }

    /**
     * Whether the files of images can be read here. On macOS, only the container that runs the tests has them, and a dry
     * run unpacks none.
     */
    public static boolean areUnpackedHere() {
        return !ImageHandover.isHost() && !DryRun.isActive();
    }

    /** What killed runs have left in the cache: images that are half unpacked, and the notes of {@link ImageHandover}. */
    public static synchronized List<Path> leftovers() throws IOException {
        List<Path> leftovers = new ArrayList<>(OwnedDirectories.orphansIn(cache()));
        for (Path entry : ImageTree.children(cache())) {
            if (entry.toString().endsWith(PARTIAL) && whileNobodyUnpacks(entry, () -> {})) {
                leftovers.add(entry);
            }
        }
        return leftovers;
    }

    /** Removes one of the {@link #leftovers}, unless a run has begun to unpack that image again. */
    public static synchronized void removeLeftover(Path leftover) throws IOException {
        if (leftover.toString().endsWith(PARTIAL)) {
            whileNobodyUnpacks(leftover, () -> TemporaryDirectory.delete(leftover));
        } else {
            TemporaryDirectory.delete(leftover);
        }
    }

    /** Returns false, without running the action, if another process holds the lock of this incomplete image. */
    private static boolean whileNobodyUnpacks(Path partial, Runnable action) throws IOException {
        String name = partial.toString();
        Path lock = Path.of(name.substring(0, name.length() - PARTIAL.length()) + ".lock");
        if (!Files.isWritable(lock)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.WRITE)) {
            boolean isFree = channel.tryLock() != null;
            if (isFree) {
                action.run();
            }
            return isFree;
        }
    }

    private static Path directoryOf(Image image) {
        return cache().resolve(image.digest().replace(':', '-') + FORMAT);
    }

    static Path rootOf(Image image) throws IOException {
        return unpacked(image).resolve(ROOT);
    }

    static Path cache() {
        if (ImageHandover.isContainer()) {
            return Path.of(ImageHandover.VOLUME, "images");
        }
        return CacheLocation.directory().resolve("images");
    }

    /** An image gets its final name only when it is complete. A lock keeps other runs from unpacking it meanwhile. */
    private static synchronized Path unpacked(Image image) throws IOException {
        Path directory = directoryOf(image);
        if (image.isBuilt()) {
            protect(directory);
        }
        if (Files.isDirectory(directory)) {
            return directory;
        }
        Path partial = partial(directory);
        try (FileChannel lock = openLock(Path.of(directory + ".lock"))) {
            progress.accept("Unpacking " + (image.isBuilt() ? "the " : "") + image.name() + " into the cache.");
            lock.lock();
            if (!Files.isDirectory(directory)) {
                try {
                    TemporaryDirectory.delete(partial);
                    unpack(image, Files.createDirectory(partial));
                    Files.move(partial, directory, StandardCopyOption.ATOMIC_MOVE);
                } finally {
                    TemporaryDirectory.delete(partial);
                }
            }
        }
        return directory;
    }

    /** The name that an image's directory has while it is incomplete. */
    static Path partial(Path directory) {
        return Path.of(directory + PARTIAL);
    }

    private static void protect(Path directory) throws ImageException {
        try {
            OldBuilds.use(directory);
        } catch (IOException e) {
            throw unwritableCache();
        }
    }

    static ImageException unwritableCache() {
        return new ImageException(
                "that the cache " + cache() + " cannot be written", "set XDG_CACHE_HOME to a directory of yours");
    }

    private static FileChannel openLock(Path file) throws ImageException {
        try {
            Files.createDirectories(file.resolveSibling(""));
            return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw unwritableCache();
        }
    }

    private static void unpack(Image image, Path directory) throws IOException {
        // An image may have secrets, set-user-ID programs, and directories that all users may write.
        Files.setAttribute(directory, "unix:mode", Integer.parseInt("700", 8));
        Path saved = directory.resolve("image.tar");
        Optional<Path> existing = image.archive().or(() -> ImageHandover.archiveOf(image));
        if (existing.isEmpty()) {
            DockerClient.save(image, saved);
        }
        Path root = Files.createDirectory(directory.resolve(ROOT));
        Files.setAttribute(root, "unix:mode", Integer.parseInt("755", 8));
        try (ImageArchive archive = new ImageArchive(existing.orElse(saved), image.name())) {
            byte[] config = archive.config();
            if (image.archive().isPresent() && !digestOf(config).equals(image.digest())) {
                throw new ImageException(
                        "another image than " + image.digest() + " in "
                                + image.archive().get(),
                        "restore the archive with which the test ran");
            }
            archive.unpackTo(new ImageTree(root));
            Files.write(directory.resolve(CONFIG), config);
        }
        Files.deleteIfExists(saved);
        fixTimes(root);
    }

    private static void fixTimes(Path file) throws IOException {
        for (Path child : ImageTree.children(file)) {
            fixTimes(child);
        }
        if (Files.isDirectory(file) || Files.isSymbolicLink(file)) {
            Files.setAttribute(file, "lastModifiedTime", FIXED_TIME, LinkOption.NOFOLLOW_LINKS);
        }
    }
}
