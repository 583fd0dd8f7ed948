package dev.glomers.runner.cli.run;

import dev.glomers.bench.process.program.ShellSecrets;
import dev.glomers.bench.support.Version;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Identity;
import dev.glomers.runner.archive.RunInputs;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunManifest.Shard;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.cli.machine.EngineChoice;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.run.ImageCommit;
import dev.glomers.runner.run.Provenance;
import dev.glomers.runner.run.ReferenceBuilds;
import dev.glomers.runner.run.RunOptions;
import dev.glomers.runner.run.SupportedCells;
import dev.glomers.runner.run.identity.PlannedIdentity;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A run that is about to start. {@code argv} is the command line that runs it again. */
record NewRun(
        Experiment experiment,
        @Nullable Shard shard,
        EngineChoice.Chosen chosen,
        long seed,
        String label,
        List<String> argv) {
    List<Cell> cells() {
        return experiment.cells();
    }

    /** The cells, after those of a shard's {@link ReferenceBuilds}. */
    List<Cell> cellsToBuild() {
        List<Cell> references = shard == null
                ? List.of()
                : ReferenceBuilds.of(chosen.supported().cells(), cells());
        return Stream.concat(references.stream(), cells().stream()).toList();
    }

    Identity identity(RunManifest manifest, RunOptions options) {
        return PlannedIdentity.of(
                manifest, shard == null ? cells() : chosen.supported().cells(), options.flags());
    }

    RunWriter start(Archive archive, RunManifest manifest, RunOptions options) {
        RunWriter writer = archive.startRun(manifest);
        identity(manifest, options).writeIn(writer.directory(), manifest);
        return writer;
    }

    RunManifest manifest(Archive archive) {
        Instant start = Instant.now();
        Home home = Home.find();
        Path directory = experiment.file().toAbsolutePath().resolveSibling("");
        SortedMap<String, String> provenance = Provenance.gather(directory, home.executables(cells()), home.folder());
        provenance.put(RunManifest.VERSION, Version.number());
        provenance.putAll(Provenance.ofNodes(cells(), false));
        provenance.putAll(chosen.engine().provenance());
        chosen.supported().skipped().ifPresent(skipped -> provenance.put(SupportedCells.FACT, skipped));
        boolean isDirty = "true".equals(provenance.get("git-dirty"));
        RunInputs inputs = home.inputFiles().of(experiment, chosen.engine(), isDirty);
        provenance.putAll(inputs.facts());
        if (home.isImage()) {
            ImageCommit.in(home.folder(), home.checkout().jars().values())
                    .ifPresent(commit ->
                            provenance.putAll(commit.facts(!inputs.experiment().isAbsolute())));
        }
        if (experiment.hasSubmissions()) {
            provenance.put(RunManifest.SUBMISSIONS, "true");
        }
        if (!label.isEmpty()) {
            provenance.put("label", label);
        }
        return new RunManifest(
                        experiment.name(),
                        archive.runIdAt(experiment.name(), start),
                        experiment.question(),
                        experiment.source(),
                        chosen.engine().name(),
                        chosen.reason() + chosen.clock().text(),
                        chosen.engine().harness(),
                        provenance,
                        seed,
                        ShellSecrets.hide(argv),
                        cells().stream().map(Cell::planned).toList(),
                        shard,
                        start,
                        null,
                        List.of(),
                        null,
                        experiment.warnings().stream().map(Problem::toString).toList())
                .withClock(chosen.clock().clock());
    }
}
