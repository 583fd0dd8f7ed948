package dev.glomers.runner.cli.machine;

import dev.glomers.bench.support.NodeHost;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.EngineNames;
import dev.glomers.runner.cli.common.Amounts;
import dev.glomers.runner.cli.common.ConfirmOption;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.GlomersCommand;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.engine.Docker;
import dev.glomers.runner.engine.GlomersImage;
import dev.glomers.runner.engine.MaelstromPatch;
import dev.glomers.runner.engine.image.Checkout;
import dev.glomers.runner.engine.image.ImageBuild;
import dev.glomers.runner.engine.image.MaelstromRelease;
import dev.glomers.runner.engine.image.ProxySettings;
import dev.glomers.runner.engine.image.Unobtainable;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.run.Provenance;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "build", mixinStandardHelpOptions = true, description = """
                Build the image from this checkout of Glomers.

                The command downloads Maelstrom's release once into `.maelstrom/`, checks its SHA-256, builds the
                image, and removes the image that the new one replaces. Behind a proxy, set `http_proxy` and
                `https_proxy`, which the download and the build both use.
                """, footer = """
                glomers image build --languages
                """)
public final class ImageBuildCommand extends GlomersCommand {
    enum Target {
        maelstrom,
        bench
    }

    @Option(
            names = "--target",
            paramLabel = "ENGINE",
            description = "Put this engine into the image: `maelstrom`, or `bench` for the simulator." + DEFAULT)
    private Target target = Target.maelstrom;

    @Option(
            names = "--languages",
            description =
                    "Add Python, Ruby, Node.js, Elixir and Erlang for nodes in these languages, and Java 25 for the"
                            + " simulator on macOS. This makes the image up to 450 MB larger. Every image can run Java 21 and native"
                            + " executables, and one with Maelstrom also has Java 25, Python, Maven and Go.")
    private boolean isWithLanguages;

    @Option(names = "--tag", paramLabel = "NAME", description = "Give the image this name." + DEFAULT)
    private String tag = EngineChoice.DEFAULT_IMAGE;

    @Option(
            names = "--maelstrom-tarball",
            paramLabel = "FILE",
            description = "Take Maelstrom from this `maelstrom.tar.bz2`. Default:"
                    + " `.maelstrom/maelstrom.tar.bz2`, which is downloaded if it is missing.")
    private @Nullable Path tarball;

    @Option(
            names = "--maelstrom-version",
            paramLabel = "VERSION",
            description = "Use another release of Maelstrom. This also needs --sha256. Default: the version of"
                    + " the tarball.")
    private @Nullable String version;

    @Option(
            names = "--sha256",
            paramLabel = "HEX",
            description = "Require Maelstrom's tarball to have this SHA-256. Default: the hash of release 0.2.4.")
    private @Nullable String sha256;

    @Option(
            names = "--no-cache",
            description = "Rebuild all layers of the image, for example to get Debian's newest packages.")
    private boolean fromScratch;

    /** For runner/bin/verify-matrix, since the exit code is the same for all failures of a build. */
    @Option(
            names = "--unreachable-to",
            paramLabel = "FILE",
            hidden = true,
            description =
                    "If the build fails for lack of a Docker daemon or of a download, write the reason to this new file.")
    private @Nullable Path reasonFile;

    @Override
    protected ExitCode run() {
        if (target == Target.bench) {
            refuse("--maelstrom-tarball", tarball);
            refuse("--maelstrom-version", version);
            refuse("--sha256", sha256);
        }
        try {
            make(terminal());
        } catch (UserError error) {
            Unobtainable.reasonOf(error).ifPresent(this::writeReason);
            throw error;
        }
        return ExitCode.MET;
    }

    private void writeReason(String reason) {
        if (reasonFile == null) {
            return;
        }
        try {
            Files.writeString(reasonFile, Terminal.multiline(reason) + "\n", StandardOpenOption.CREATE_NEW);
        } catch (IOException e) {
            throw new UncheckedIOException(reasonFile + " can't be created: " + e.getMessage(), e);
        }
    }

    private static void refuse(String option, @Nullable Object value) {
        if (value != null) {
            throw new UserError(option + ": found it beside --target bench, whose image has no Maelstrom\n"
                    + "    leave one of them out");
        }
    }

    private void make(Terminal terminal) {
        Home home = Home.find();
        long startNanos = System.nanoTime();
        ImageBuild.Built built;
        try (BuildProgress progress = new BuildProgress(terminal)) {
            Checkout checkout = home.checkout();
            checkout.check();
            ImageBuild.checkName(tag);
            ProxySettings proxies = new ProxySettings(System.getenv());
            Optional<MaelstromRelease> wanted =
                    target == Target.bench ? Optional.empty() : Optional.of(release(checkout));
            Docker.problem().ifPresent(why -> {
                throw Unobtainable.error(why, "no image can be built: " + why);
            });
            Optional<ImageBuild.WithRelease> release = wanted.map(
                    each -> new ImageBuild.WithRelease(each, each.file(checkout, tarball, proxies, progress)));
            List<String> packages = isWithLanguages ? ImageBuild.LANGUAGES : List.of();
            built = new ImageBuild(checkout, tag, release, packages, proxies, labels(home.folder()), fromScratch)
                    .run(progress);
        }
        print(built, System.nanoTime() - startNanos, terminal);
    }

    /** A tarball of another release, or of a commit, knows its version. */
    private MaelstromRelease release(Checkout checkout) {
        String found = version == null && tarball != null && sha256 != null
                ? MaelstromRelease.versionOfTarball(tarball).orElse(null)
                : version;
        return MaelstromRelease.of(checkout, found, sha256);
    }

    private static SortedMap<String, String> labels(Path home) {
        SortedMap<String, String> labels = new TreeMap<>();
        SortedMap<String, String> facts = Provenance.gather(home, new TreeMap<>(), home);
        // Sources that were unpacked inside another repository do not have its commit.
        boolean isClone = Files.exists(home.resolve(".git"));
        Optional.ofNullable(facts.get("git-commit")).filter(any -> isClone).ifPresent(commit -> {
            boolean isDirty = !"false".equals(facts.get("git-dirty"));
            labels.put(ImageBuild.COMMIT_LABEL, isDirty ? commit + "+" : commit);
        });
        Optional.ofNullable(ImageBuildCommand.class.getPackage().getImplementationVersion())
                .ifPresent(version -> labels.put("glomers.version", version));
        return labels;
    }

    private void print(ImageBuild.Built built, long nanos, Terminal terminal) {
        GlomersImage image = built.image();
        boolean isOld = image.created().isBefore(Instant.now().minusNanos(nanos).minusSeconds(2));
        terminal.println((isOld ? "Nothing changed in " : "Built ") + tag + ": "
                + Home.find().checkout().harness(image) + ", " + Amounts.bytes(image.bytes()) + ", id "
                + image.shortId() + ", "
                + seconds(nanos));
        built.replaced()
                .ifPresent(old ->
                        terminal.println("Replaced " + old.shortId() + ", built " + Amounts.ago(old.created()) + ", "
                                + (built.isReplacedGone()
                                        ? "and removed it."
                                        : old.names().size() > 1
                                                ? "which keeps its other name."
                                                : "and kept it, because a container or another image uses it.")));
        if (built.cleared() > 0) {
            terminal.println(
                    "Removed " + Plural.of(built.cleared(), "image") + " that earlier builds left without a name.");
        }
        if (!image.hasBench()) {
            MaelstromPatch.warningOf(tag, image).ifPresent(warning -> terminal.text("Warning: " + warning));
        }
        String option = tag.equals(EngineChoice.DEFAULT_IMAGE) ? "" : " --image " + tag;
        String engine = image.hasBench() ? "docker" : EngineNames.MAELSTROM;
        terminal.println("Use it: ./glomers run experiments/gossip-glomers.yaml --engine " + engine + option);
    }

    private static String seconds(long nanos) {
        return Math.round(nanos / 1e9) + " s";
    }

    /** Offers to build the image that a run lacks, if somebody is at the terminal. */
    public static void offerMissing(EngineChoice choice, List<Cell> cells, Terminal terminal) {
        if (!terminal.isInteractive()) {
            return;
        }
        choice.missingImage(cells).ifPresent(name -> {
            String question =
                    (NodeHost.here().needsContainer() ? "Virtual time needs Docker's image " : "There is no image ")
                            + Terminal.printable(name) + ". Build it now, with Maelstrom?";
            if (ConfirmOption.isNotDenied(question, terminal.out())) {
                ImageBuildCommand build = new ImageBuildCommand();
                build.tag = name;
                build.isWithLanguages = NodeHost.here().needsContainer();
                build.make(terminal);
            }
        });
    }

    /**
     * Shows the steps of a build: in a terminal on one line that changes, except for long steps, and in a file on a
     * line each.
     */
    static final class BuildProgress implements ImageBuild.Watcher, MaelstromRelease.Download, AutoCloseable {
        private static final int WIDTH = 68;
        private static final long LONG_NANOS = Duration.ofMillis(1_500).toNanos();
        private static final long REDRAW_NANOS = Duration.ofMillis(200).toNanos();
        private static final String CLEAR_LINE = "\r\u001b[K";

        private final Terminal terminal;
        private String current = "";
        private long startNanos;
        private long drawnNanos;

        BuildProgress(Terminal terminal) {
            this.terminal = terminal;
        }

        @Override
        public void step(int number, int of, String instruction) {
            String line = Terminal.printable(instruction).replaceAll("\\s+", " ");
            begin("%2s/%s  %s".formatted(number, of, line));
        }

        @Override
        public void began(URI from) {
            begin("downloading " + from);
        }

        @Override
        public void progressed(long bytes, long of) {
            if (terminal.isInteractive() && System.nanoTime() - drawnNanos > REDRAW_NANOS) {
                draw(current + "  " + Amounts.bytes(bytes) + (of > 0 ? " of " + Amounts.bytes(of) : ""));
            }
        }

        private void begin(String line) {
            close();
            current = Cut.at(line, WIDTH);
            startNanos = System.nanoTime();
            if (terminal.isInteractive()) {
                draw(current);
            } else {
                terminal.println("  " + current);
            }
        }

        private void draw(String line) {
            drawnNanos = System.nanoTime();
            terminal.out().print(CLEAR_LINE + "  " + line);
            terminal.out().flush();
        }

        /** Removes the line that changes, so that other text can follow. */
        @Override
        public void close() {
            if (!terminal.isInteractive() || current.isEmpty()) {
                return;
            }
            long tookNanos = System.nanoTime() - startNanos;
            terminal.out().print(CLEAR_LINE);
            if (tookNanos > LONG_NANOS) {
                terminal.println("  " + current + "  " + seconds(tookNanos));
            }
            terminal.out().flush();
            current = "";
        }
    }
}
