package dev.glomers.runner.cli.machine;

import dev.glomers.bench.process.tracer.LinuxContainer;
import dev.glomers.bench.process.tracer.NamespaceSupport;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.bench.support.NodeHost;
import dev.glomers.runner.archive.EngineNames;
import dev.glomers.runner.archive.Removal;
import dev.glomers.runner.cli.common.Amounts;
import dev.glomers.runner.cli.common.ArchiveAsJson;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.machine.MachineChecks.Check;
import dev.glomers.runner.engine.Docker;
import dev.glomers.runner.engine.DockerDaemon;
import dev.glomers.runner.engine.MemoryLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;

@Command(name = "doctor", description = """
                Show what works on this machine, and how to fix the rest.

                The command checks the engines, the Docker daemon, the machine's resources, the archive, and the
                tracer that virtual time needs. It also lets the tracer create the namespaces of a node. Its exit code
                is 0 even if something is missing.
                """)
public final class DoctorCommand extends ArchiveCommand {
    /** Further lines of a check begin below its first one. */
    private static final String INDENT = " ".repeat(15);

    @Mixin
    private EngineChoice engineChoice = new EngineChoice();

    @Option(names = "--json", description = "Print the result as a JSON object.")
    private boolean json;

    @Override
    protected ExitCode run() {
        MachineReport report = report();
        if (json) {
            out().println(report.json());
        } else {
            print(report);
        }
        return ExitCode.MET;
    }

    private void print(MachineReport report) {
        terminal().println("Engines");
        for (EngineChoice.Status engine : report.engines()) {
            List<String> lines = engine.works() ? List.of(engine.summary()) : engine.missing();
            print(EngineNames.place(engine.name())
                    .map(place -> new Check(EngineNames.MAELSTROM, engine.works(), place + ": " + lines.get(0)))
                    .orElseGet(() -> new Check(EngineNames.option(engine.name()), engine.works(), lines.get(0))));
            lines.stream().skip(1).forEach(more -> terminal().println(INDENT + more));
        }
        if (!report.daemon().isEmpty()) {
            terminal().println("\nDocker daemon");
            report.daemon().forEach(this::print);
        }
        terminal().println("\nThis machine");
        print(new Check("JDK", true, report.jdk()));
        report.checks().forEach(this::print);
        report.programs().forEach(program -> {
            String text = program.found() ? "on the PATH" : "not on the PATH: " + program.without();
            print(new Check(program.name(), program.found(), text));
        });
        print(new Check("home", true, report.home()));
    }

    private void print(Check check) {
        String mark = terminal()
                .styled(check.good() ? "✓" : "✗", check.good() ? Terminal.Style.GOOD : Terminal.Style.DOUBTFUL);
        terminal()
                .println("  %s %-10s %s"
                        .formatted(mark, check.name(), check.text().replace("\n", "\n" + INDENT)));
    }

    private MachineReport report() {
        Optional<DockerDaemon> found = Docker.answers() ? Optional.of(Docker.daemon()) : Optional.empty();
        List<Check> daemon = new ArrayList<>();
        found.ifPresent(each -> {
            daemon.add(new Check("address", true, each.address() + ", version " + each.version()));
            daemon.addAll(MachineChecks.daemon(each, engineChoice.memory(MemoryLimits.shareOf(each))));
        });
        boolean areCellsHere = found.map(DockerDaemon::isHere).orElse(true);
        List<Check> checks = new ArrayList<>(MachineChecks.machine(
                engineChoice.memory(MemoryLimits.shareOf(LocalMachine.memory())), archive.folder(), 1, areCellsHere));
        // This reads the size of every file.
        int runs = archive.open().runs().size() + archive.open().hunts().size();
        checks.add(new Check(
                "archive",
                true,
                archive.folder() + " has " + runs + (runs == 1 ? " run or hunt" : " runs and hunts") + ", which take "
                        + Amounts.bytes(Removal.bytes(archive.folder())) + "; glomers clean frees space"));
        boolean isInContainer = NodeHost.here().needsContainer()
                && LinuxContainer.of(EngineChoice.DEFAULT_IMAGE).isPresent();
        Optional<String> problem = isInContainer ? Optional.empty() : TracerProgram.ourProblem();
        String works = isInContainer
                ? "your nodes run in virtual time, in the image " + EngineChoice.DEFAULT_IMAGE
                : "your nodes can run in virtual time";
        checks.add(new Check("tracer", problem.isEmpty(), problem.orElse(works)));
        if (!isInContainer && problem.isEmpty()) {
            String missing = NamespaceSupport.ofThisMachine().problem();
            String allowed = "each node gets its own network and /tmp, so servers can be tested";
            checks.add(new Check("namespaces", missing.isEmpty(), missing.isEmpty() ? allowed : missing));
        }
        return new MachineReport(
                1,
                List.of(engineChoice.docker(), engineChoice.local(), engineChoice.simulator()),
                daemon,
                System.getProperty("java.vm.name") + " " + Runtime.version(),
                LocalMachine.cores(),
                checks,
                List.of(
                        new ProgramFound("git", "runs don't record their commit, and a local Maelstrom does not start"),
                        new ProgramFound("gnuplot", "every verdict of a local Maelstrom is unknown"),
                        new ProgramFound(
                                "dot",
                                "a local Maelstrom says unknown instead of invalid for some anomalies; install"
                                        + " graphviz")),
                Home.find().folder().toString());
    }

    /**
     * Its JSON form has the schema {@code doctor-1.schema.json} beside this class. Without a Docker daemon,
     * {@code daemon} is empty.
     */
    public record MachineReport(
            int schema,
            List<EngineChoice.Status> engines,
            List<Check> daemon,
            String jdk,
            int cores,
            List<Check> checks,
            List<ProgramFound> programs,
            String home) {
        String json() {
            DefaultIndenter lines = new DefaultIndenter("  ", "\n");
            return ArchiveAsJson.MAPPER
                    .writer()
                    .with(new DefaultPrettyPrinter().withObjectIndenter(lines).withArrayIndenter(lines))
                    .writeValueAsString(this);
        }
    }

    /** @param without what goes wrong if the program is missing */
    record ProgramFound(String name, boolean found, String without) {
        private ProgramFound(String name, String without) {
            this(name, LocalMachine.hasProgram(name), without);
        }
    }
}
