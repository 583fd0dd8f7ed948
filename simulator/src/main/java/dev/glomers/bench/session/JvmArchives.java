package dev.glomers.bench.session;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.cache.CacheKey;
import dev.glomers.bench.process.cache.EntryInputs;
import dev.glomers.bench.process.cache.StartupCache;
import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.bench.process.tracer.JvmStarts;
import dev.glomers.bench.process.tracer.NetworkAccess;
import dev.glomers.bench.process.tracer.NetworkNeeded;
import dev.glomers.bench.support.RunScope;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Gives the JVMs of a test class-data archives, which save them most of the loading of classes. tracer/JVM.md describes
 * the tracer's part.
 *
 * <p>A JVM runs differently with an archive. So the archives come from a {@link TrialBoot}, which depends only on the
 * system, and a test never goes on without them: the first JVM that could use one makes the test start again. Systems
 * without such a JVM pay nothing.
 */
final class JvmArchives {
    private static final long SEED = 0x6172_6368_6976_6573L;
    private static final Duration SETTLING = Duration.ofSeconds(2);

    /** Further equal nodes load the same classes. */
    private static final int MAX_EQUAL_NODES = 3;

    // An entry of the cache has these, besides the files of the archives.
    private static final String INPUTS = "inputs";
    private static final String MOUNTS = "mounts";

    /** The descriptions of the systems whose JVMs have asked for archives. */
    private static final RunScope.Key<Set<String>> WANTED = RunScope.set();

    private final TestPlan plan;
    private final NetworkAccess access;
    private final String description;

    JvmArchives(TestPlan test, NetworkAccess access) {
        TestPlan ideal = TrialBoot.planOf(test, SEED);
        boolean hasMany = ideal.roles().size() == 1 && ideal.nodes().size() > MAX_EQUAL_NODES;
        this.plan = hasMany ? ideal.withOnlyNodes(ideal.nodes().subList(0, MAX_EQUAL_NODES)) : ideal;
        // All attempts at a test share the archives, whatever they do about the world outside.
        this.access = new NetworkAccess(access.namespace(), NetworkAccess.Policy.REFUSE);
        this.description = TrialBoot.describe(plan, this.access);
    }

    static boolean arePossible(TestPlan plan, NetworkAccess access) {
        return !plan.settings().environment().hasPlainRuntimes() && JvmStarts.canHaveArchives(access);
    }

    /** Makes the next attempt, and all later tests of this system, begin with archives. */
    void noteWanted() {
        WANTED.current().add(description);
    }

    /** Gives the nodes of a test their archives, or lets them ask for some. Call it before they start. */
    void offerTo(NodeFactory nodes) throws IOException, InterruptedException {
        // Among several roles, a JVM may start only after a database has, and then a second attempt is expensive.
        if (!WANTED.current().contains(description)
                && !(plan.roles().size() > 1 && StartupCache.inHome().has(key()))) {
            nodes.jvms().ask();
            return;
        }
        String mounts = CacheKey.of("", TrialBoot.mountsOf(plan));
        Path archives = Files.createDirectory(nodes.temporary().path().resolve(JvmStarts.DIRECTORY));
        nodes.jvms()
                .useFrom(StartupCache.usable()
                        .use(
                                key(),
                                entry -> Files.readString(entry.resolve(MOUNTS)).equals(mounts)
                                        && EntryInputs.areUnchanged(entry.resolve(INPUTS)),
                                entry -> create(entry, mounts),
                                entry -> linkArchives(entry, archives)));
    }

    private String key() throws IOException {
        return CacheKey.of(description, List.of());
    }

    /** Returns whether the entry holds for later tests too. */
    private boolean create(Path entry, String mounts) throws IOException, InterruptedException {
        Path list = Files.createFile(entry.resolve(INPUTS));
        FileTime start = Files.getLastModifiedTime(list);
        try (TrialBoot boot = new TrialBoot(plan, access, list)) {
            linkArchives(boot.archiveClasses(SETTLING), entry);
        } catch (EndlessNodes | NetworkNeeded e) {
            // The system has no archives, and the test will show what is wrong with it.
        }
        if (Thread.interrupted()) {
            // An interrupt kills the nodes, which says nothing about them.
            throw new InterruptedException();
        }
        UsedFiles used = new UsedFiles();
        used.addFrom(list);
        Files.writeString(entry.resolve(MOUNTS), mounts);
        return EntryInputs.save(used, start.toInstant(), list);
    }

    /** A test has links of its own, so the cache may be emptied while it runs. Returns the target directory. */
    private static Path linkArchives(Path from, Path to) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(from, "*.{jsa,inputs}")) {
            for (Path file : files) {
                Path name = from.relativize(file);
                try {
                    Files.createLink(to.resolve(name), file);
                } catch (IOException | UnsupportedOperationException e) {
                    // The directories are on different file systems.
                    Files.copy(file, to.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
        return to;
    }
}
