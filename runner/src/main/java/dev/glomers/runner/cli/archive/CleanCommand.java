package dev.glomers.runner.cli.archive;

import dev.glomers.bench.process.cache.StartupCache;
import dev.glomers.bench.process.image.Images;
import dev.glomers.bench.process.os.OrphanedProcesses;
import dev.glomers.bench.process.os.OwnedDirectories;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.support.Nearest;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.ArchiveException;
import dev.glomers.runner.archive.Baselines;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.KnownFiles;
import dev.glomers.runner.archive.PackedStore;
import dev.glomers.runner.archive.Removal;
import dev.glomers.runner.archive.Retention;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunFiles;
import dev.glomers.runner.cli.archive.compat.MissingDetails;
import dev.glomers.runner.cli.common.Amounts;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.ConfirmOption;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.engine.Docker;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.report.Reports;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.io.function.Uncheck;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "clean", description = """
                Free disk space, and remove what killed runs left behind.

                Without flags, the command removes only leftovers: processes, containers with their volumes, and
                temporary files. It then touches neither results nor running commands.

                To delete or compress results, choose one of --keep, --remove, --stores, --pack and --unpack. A store
                is the directory with the history, logs and pictures of one test. See docs/experiments.md.
                """, footer = """
                # Delete old runs, and keep the newest 30 of each experiment.
                glomers clean --keep 30
                # Delete one run with all of its files.
                glomers clean --remove broadcast/RUN-ID
                # Delete only the histories, logs and pictures of a run.
                glomers clean --stores broadcast/RUN-ID
                """)
public final class CleanCommand extends ArchiveCommand {
    private static final int SHOWN = 20;

    @Parameters(
            arity = "0..*",
            paramLabel = "RUN",
            description = "RUN is `EXPERIMENT/RUN-ID`, or the directory of a run. With --keep, name experiments"
                    + " instead, or nothing for all experiments. With --pack and --unpack, name one run, and"
                    + " after it the ids or names of tests, or nothing for all tests.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--dry-run", description = "Only show what the command would do, and change nothing.")
    private boolean isDryRun;

    @ArgGroup(exclusive = true, multiplicity = "0..1")
    private Work work = new Work();

    @Mixin
    private ConfirmOption confirm = new ConfirmOption();

    private static final class Work {
        @Option(names = "--remove", description = "Delete the named runs and hunts, after asking for confirmation.")
        private boolean removes;

        @Option(
                names = "--keep",
                paramLabel = "N",
                description = "Delete old runs and hunts, after asking for confirmation. The newest N finished runs"
                        + " and N finished hunts of each experiment stay, and unless N is 0, the last one of each"
                        + " engine. An unfinished one stays until N newer ones exist. Baselines and running commands"
                        + " also stay, and do not count toward N.")
        private @Nullable Integer keep;

        @Option(
                names = "--stores",
                description = "Delete the stores of the named runs, after asking for confirmation. Metrics, verdicts"
                        + " and reports stay. So do other raw files, which can have secrets: see SECURITY.md.")
        private boolean removesStores;

        @Option(
                names = "--pack",
                description = "Compress the stores of a run to about a tenth of their size. A run already does this"
                        + " for tests that had no problems.")
        private boolean packs;

        @Option(
                names = "--unpack",
                description = "Decompress the stores of a run, for editors and tools that cannot read gzip.")
        private boolean unpacks;

        @Option(
                names = "--cache",
                description =
                        "Also delete the cached class-data archives of JVMs. The next test of each system then takes longer.")
        private boolean clearsCache;
    }

    @Override
    protected ExitCode run() {
        if (work.keep != null) {
            removeAllBut(work.keep);
            return ExitCode.MET;
        }
        boolean isOfRuns = work.removes || work.removesStores || work.packs || work.unpacks;
        if (isOfRuns && names.isEmpty()) {
            throw new UserError("glomers clean: found no RUN; name one that glomers list shows");
        }
        if (!isOfRuns && !names.isEmpty()) {
            throw new UserError(
                    names.get(0) + ": found nothing to do with it; add --remove, --stores, --pack or --unpack");
        }
        if (work.removes) {
            remove(finished("removed"));
        } else if (work.removesStores) {
            removeStores(finished("trimmed"));
        } else if (work.packs) {
            change("packed", PackedStore::pack);
        } else if (work.unpacks) {
            change("unpacked", PackedStore::unpack);
        } else {
            removeLeftovers();
        }
        return ExitCode.MET;
    }

    private void removeLeftovers() {
        Map<String, Runnable> removals = new LinkedHashMap<>();
        OrphanedProcesses.find()
                .forEach(orphan ->
                        removals.put("process " + orphan.pid() + ": " + orphan.command(), OrphanedProcesses::end));
        if (Docker.answers()) {
            Docker.orphans()
                    .forEach(orphan -> removals.put(
                            "container " + orphan.id() + " of the test " + orphan.cell(),
                            () -> Docker.remove(orphan.id())));
        } else {
            out().println("No Docker daemon responds, so containers were not checked.");
        }
        Removal.leftovers(archive.open()).forEach(file -> removals.put(withSize(file), () -> Removal.remove(file)));
        OwnedDirectories.orphans()
                .forEach(directory -> removals.put(withSize(directory), () -> removeTemporary(directory)));
        Uncheck.get(Images::leftovers)
                .forEach(directory ->
                        removals.put(withSize(directory), () -> Uncheck.accept(Images::removeLeftover, directory)));
        StartupCache cache = StartupCache.inHome();
        Uncheck.get(work.clearsCache ? cache::entries : cache::leftovers)
                .forEach(entry -> removals.put(withSize(entry), () -> Uncheck.accept(cache::remove, entry)));
        removals.keySet().forEach(name -> out().println("  " + Terminal.printable(name)));
        if (removals.isEmpty()) {
            out().println("Nothing to remove.");
        } else if (isDryRun) {
            out().println("Would remove " + Plural.of(removals.size(), "thing") + ".");
        } else {
            removals.values().forEach(Runnable::run);
            out().println("Removed " + Plural.of(removals.size(), "thing") + ".");
        }
    }

    private static String withSize(Path file) {
        return file + " (" + Amounts.bytes(Removal.bytes(file)) + ")";
    }

    /** A node may have made directories that their owner cannot enter. The second attempt reports what is still left. */
    private static void removeTemporary(Path directory) {
        TemporaryDirectory.delete(directory);
        Removal.remove(directory);
    }

    private List<Path> finished(String done) {
        return names.stream().map(name -> finished(name, done)).distinct().toList();
    }

    private Path finished(String name, String done) {
        Path run = archive.finished(name, done);
        UserError.require(
                RunFiles.isRunOrHunt(run),
                name,
                "a directory that Glomers has not made",
                "a run or a hunt that glomers list shows");
        return run;
    }

    private void removeAllBut(int keep) {
        UserError.require(keep >= 0, "--keep", keep, "0 or more");
        List<Path> runs = new ArrayList<>(archive.open().runs());
        runs.addAll(archive.open().hunts());
        runs.removeIf(run -> !RunFiles.isRunOrHunt(run));
        for (String experiment : names) {
            if (runs.stream().noneMatch(run -> Archive.experimentOf(run).equals(experiment))) {
                throw new UserError(experiment + ": found no run of it in " + archive.folder()
                        + "\n    expected an experiment that glomers list shows");
            }
        }
        List<Path> candidates = runs.stream()
                .filter(run -> names.isEmpty() || names.contains(Archive.experimentOf(run)))
                .filter(run ->
                        !Archive.isBeingWritten(run) && !Baselines.beside(run).name(run))
                .toList();
        List<Path> surplus =
                CellGroup.by(candidates, run -> List.of(Archive.experimentOf(run), HuntRecord.isHunt(run)))
                        .values()
                        .stream()
                        .flatMap(alike -> Retention.surplus(alike, keep).stream())
                        .toList();
        if (surplus.isEmpty()) {
            out().println("Nothing to remove: each run is among the newest, a baseline, or the last of its engine.");
        } else {
            remove(surplus);
        }
    }

    private void remove(List<Path> runs) {
        long total = 0;
        for (int i = 0; i < runs.size(); i++) {
            List<Path> ofUser = RunFiles.ofUser(runs.get(i));
            long bytes = Removal.bytes(runs.get(i))
                    - ofUser.stream().mapToLong(Removal::bytes).sum();
            total += bytes;
            if (i < SHOWN) {
                out().println("  " + runs.get(i) + "  " + Amounts.bytes(bytes));
                ofUser.forEach(file -> out().println("    except for your " + Terminal.printable(file.toString())));
            }
        }
        if (runs.size() > SHOWN) {
            out().println("  ... and " + (runs.size() - SHOWN) + " more");
        }
        removeIfConfirmed(Plural.of(runs.size(), "run"), total, () -> {
            runs.forEach(archive.open()::remove);
            new KnownFiles(archive.open()).removeOlderThanAllRuns();
            ArchiveReport.write(archive.open());
        });
    }

    private void removeIfConfirmed(String things, long bytes, Runnable removal) {
        String what = things + ", " + Amounts.bytes(bytes);
        if (isDryRun) {
            out().println("Would remove " + what + ".");
        } else if (confirm.isConfirmed("Remove " + what + " permanently?", out())) {
            removal.run();
            out().println("Removed " + what + ".");
        } else {
            out().println("Nothing was removed.");
        }
    }

    private void removeStores(List<Path> runs) {
        long bytes = runs.stream().mapToLong(Removal::storeBytes).sum();
        removeIfConfirmed("the stores of " + Plural.of(runs.size(), "run"), bytes, () -> {
            for (Path directory : runs) {
                Run run = Archive.read(directory);
                // The cells' pages need these details once the stores are gone.
                MissingDetails.addTo(run);
                Removal.removeStores(directory);
                out().println("Report: " + Reports.write(run));
            }
        });
    }

    /** Changes the stores of a run, then rewrites its report, because that links to files in them. */
    private void change(String done, IOConsumer<Path> change) {
        Path directory = finished(names.get(0), done);
        Run run = Archive.read(directory);
        List<CellRecord> chosen = chosen(run);
        if (isDryRun) {
            out().println(Plural.of(chosen.size(), "store") + " would be " + done + ".");
            return;
        }
        // Reads the stores as they are now.
        MissingDetails.addTo(run);
        long before = Removal.storeBytes(directory);
        for (CellRecord cell : chosen) {
            try {
                change.accept(Archive.cellFolder(directory, cell.id()).resolve("store"));
            } catch (IOException e) {
                throw ArchiveException.ofCell(cell.id(), directory, e);
            }
        }
        out().println(Plural.of(chosen.size(), "store") + (chosen.size() == 1 ? " is " : " are ") + done
                + ": the stores of this run take " + Amounts.bytes(Removal.storeBytes(directory)) + ", and took "
                + Amounts.bytes(before) + ".");
        out().println("Report: " + Reports.write(run));
    }

    private List<CellRecord> chosen(Run run) {
        List<String> cells = names.subList(1, names.size());
        Set<String> known = new LinkedHashSet<>();
        run.cells().forEach(cell -> known.addAll(List.of(cell.id(), cell.name())));
        for (String cell : cells) {
            if (!known.contains(cell)) {
                String hint = Nearest.hint(cell, known);
                throw new UserError(cell + ": found no such test in " + names.get(0)
                        + "\n    expected the id or the name of a test: "
                        + (hint.isEmpty() ? "see glomers show " + names.get(0) : hint));
            }
        }
        return run.cells().stream()
                .filter(cell -> cells.isEmpty() || cells.contains(cell.id()) || cells.contains(cell.name()))
                .toList();
    }
}
