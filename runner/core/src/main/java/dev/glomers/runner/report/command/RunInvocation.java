package dev.glomers.runner.report.command;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.runner.archive.EngineNames;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.archive.RunManifest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** How a run was started, and its directory in the archive. */
record RunInvocation(RunManifest manifest, Path directory) {
    private static final String NO_PATCH = "--no-maelstrom-patch";

    /** Where the paths of the command line lead to the same files. Empty if this is unknown, or on another machine. */
    Optional<Path> folder() {
        return manifest.folder().filter(Files::isDirectory);
    }

    String image() {
        // A run on the bench records no image, but may have named one.
        List<String> named = repeated("--image");
        String fallback = named.isEmpty()
                ? RerunCommands.IMAGE
                : named.get(named.size() - 1).replaceFirst("^--image=", "");
        return manifest.provenance().getOrDefault("image", fallback);
    }

    /** The command {@code glomers test} with these arguments. Empty if it would not work in a copy of the project. */
    Optional<String> test(RecordedArguments recorded) {
        return recorded.passesPrivatePath(manifest)
                ? Optional.empty()
                : relative(recorded).forGlomers().map(words -> enter() + TestHints.glomers(folder(), words));
    }

    RecordedArguments relative(RecordedArguments recorded) {
        return manifest.folder().map(recorded::relativeTo).orElse(recorded);
    }

    /** Leads to the directory in which the run was started, if the report is written in another one. */
    String enter() {
        Path here = TestHints.here();
        return folder().filter(start -> !start.equals(here))
                .map(start -> "cd " + PrivatePaths.here().inShell(Launchers.argument(here, start)) + " && ")
                .orElse("");
    }

    /** With the same experiment, image, clock, nodes and archive. */
    String glomers(String what, String engine, String cell, List<String> seed) {
        return glomers(what, engine, options(engine, cell, seed));
    }

    /** Runs a cell on Maelstrom as it was released, on the real clock, where no seed applies. */
    String onPlainMaelstrom(String engine, String cell) {
        List<String> options = new ArrayList<>(List.of("--clock", "real", NO_PATCH, "--cell", cell));
        RerunCommands.OF_NODE.forEach(option -> options.addAll(repeated(option)));
        RerunCommands.OF_MEMORY.forEach(option -> options.addAll(repeated(option)));
        manifest.argv().stream().filter("--quick"::equals).forEach(options::add);
        options.addAll(testOptions());
        return glomers("run", engine, options);
    }

    /** Whether the run itself was on Maelstrom without our patch and on the real clock. */
    boolean wasOnPlainMaelstrom() {
        return isPatchOff() && !isVirtual();
    }

    private boolean isPatchOff() {
        return "off".equals(manifest.provenance().get("maelstrom-patch"));
    }

    private boolean isVirtual() {
        return "virtual".equals(manifest.provenance().get("clock"));
    }

    private String glomers(String what, String engine, List<String> options) {
        List<String> command = new ArrayList<>(List.of(what, experiment(), "--engine", typed(engine)));
        if (engine.equals("docker") && !image().equals(RerunCommands.IMAGE)) {
            command.addAll(List.of("--image", image()));
        }
        command.addAll(options);
        if (engine.equals("local") && engine.equals(manifest.engine())) {
            command.addAll(repeated("--maelstrom"));
        }
        folder().ifPresent(directory -> command.addAll(archive(directory)));
        StringBuilder assignments = new StringBuilder();
        variables(engine)
                .forEach((name, value) -> assignments.append(name + "=" + Launchers.shell(List.of(value)) + " "));
        return enter()
                + assignments
                + TestHints.glomers(
                        folder(), relative(RecordedArguments.of(command)).words());
    }

    /** The name for {@code --engine}. An image that has the simulator in Maelstrom's place needs {@code docker}. */
    private String typed(String engine) {
        boolean isStandIn = manifest.engine().equals("docker") && RunClock.isOfBench(manifest);
        return engine.equals("docker") && !isStandIn ? EngineNames.MAELSTROM : EngineNames.option(engine);
    }

    /** The options on which the cell's history and grade depend, wherever the engine runs. */
    List<String> options(String engine, String cell, List<String> seed) {
        List<String> argv = manifest.argv();
        boolean isMaelstrom = !engine.equals("embedded");
        List<String> options = new ArrayList<>(List.of("--cell", cell));
        if (isMaelstrom && isVirtual()) {
            options.addAll(List.of("--clock", "virtual"));
        } else if (String.join(" ", argv).matches(".* --clock[ =]real( .*)?")) {
            options.addAll(List.of("--clock", "real"));
        }
        options.addAll(seed);
        RerunCommands.OF_NODE.forEach(option -> options.addAll(repeated(option)));
        if (isMaelstrom) {
            RerunCommands.OF_MEMORY.forEach(option -> options.addAll(repeated(option)));
        }
        if (isMaelstrom && isPatchOff()) {
            options.add(NO_PATCH);
        }
        Stream.of("--fail-disturbed", "--quick").filter(argv::contains).forEach(options::add);
        options.addAll(repeated("--race-budget"));
        options.addAll(testOptions());
        return options;
    }

    /** The flags with which {@code glomers run} has replaced options of the experiment. */
    private List<String> testOptions() {
        List<String> flags = new ArrayList<>();
        for (TestOption option : TestOption.values()) {
            String flag = "--" + option.label();
            if (option.isSwitch()) {
                List<String> forms = List.of(flag, option.negatedFlag().orElse(flag));
                manifest.argv().stream().filter(forms::contains).forEach(flags::add);
            } else if (option != TestOption.NEMESIS_SCRIPT) {
                flags.addAll(repeated(flag));
            }
        }
        return manifest.argv().indexOf("run") == 0 ? flags : List.of();
    }

    /** The environment variables on which the cell's history depends. */
    SortedMap<String, String> variables(String engine) {
        SortedMap<String, String> variables = new TreeMap<>();
        String plots = manifest.provenance().get("maelstrom-plots");
        if (plots != null && !engine.equals("embedded")) {
            variables.put("MAELSTROM_PLOTS", plots);
        }
        return variables;
    }

    /** The experiment as it was written, a path or a name. */
    private String experiment() {
        List<String> argv = manifest.argv();
        for (int i = 1; i < argv.size(); i++) {
            String word = argv.get(i);
            boolean isValue = word.startsWith("-")
                    || RerunCommands.WITH_VALUE.matcher(argv.get(i - 1)).matches();
            String name = word.substring(word.lastIndexOf('/') + 1).replaceFirst("\\.ya?ml$", "");
            if (!isValue && name.equals(manifest.experiment())) {
                return word;
            }
        }
        return manifest.experiment();
    }

    /** Each use of an option. */
    List<String> repeated(String option) {
        List<String> argv = manifest.argv();
        List<String> words = new ArrayList<>();
        for (int i = 0; i < argv.size(); i++) {
            if (argv.get(i).startsWith(option + "=")) {
                words.add(argv.get(i));
            } else if (i > 0 && argv.get(i - 1).equals(option)) {
                words.addAll(List.of(option, argv.get(i)));
            }
        }
        return words;
    }

    /** The option for the archive, unless that is the default one. */
    private List<String> archive(Path folder) {
        Path archive = directory.toAbsolutePath().resolve("../..").normalize();
        return archive.equals(folder.resolve("results"))
                ? List.of()
                : List.of("--results", Launchers.argument(folder, archive));
    }
}
