package dev.glomers.runner.engine;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.input.system.CommandReader;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Origin;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.program.ProgramSources;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.programs.files.InterpreterCommand;
import dev.glomers.runner.programs.files.ProgramDirectories;
import dev.glomers.runner.programs.jvm.JavaCommand;
import dev.glomers.runner.programs.jvm.MainClass;
import dev.glomers.runner.programs.jvm.StartScript;
import dev.glomers.runner.support.SystemFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the user's files that a launch names, and translates their paths for a container, which has them below
 * {@link ImagePaths#USER_NODE}. The program, the arguments, the variables and the directory all follow one rule. Only an
 * interpreter is replaced, by that of the image.
 */
record ContainerLaunch(Launch.AsProcess process) {
    /** A word, the value of an option, or an element of a list such as that of PYTHONPATH. */
    private static final Pattern PERHAPS_PATH = Pattern.compile("[^=:,]*/[^=:,]*");

    /** The files of the user's node, which a container needs. Empty for our own programs. */
    static Optional<NodeMounts> mounts(TestPlan plan) {
        List<Path> paths = new ArrayList<>(system(plan)
                .map(file -> List.of(file.resolveSibling(""), file))
                .or(() -> of(plan).map(ContainerLaunch::files))
                .orElse(List.of()));
        // Of such a directory, only the node's own file is mounted.
        paths.removeIf(ProgramDirectories::isOne);
        return NodeMounts.of(paths);
    }

    /** The directory that has all these files, unless that is the whole machine, or has its programs. */
    static Optional<Path> nodeDirectory(TestPlan plan) {
        return mounts(plan)
                .map(NodeMounts::root)
                .filter(root -> root.getParent() != null && !ProgramDirectories.isOne(root));
    }

    /** The version of Java for which the node's main class was compiled, if that is known. */
    static Optional<Integer> javaRelease(TestPlan plan) {
        return of(plan).flatMap(launch -> launch.java()
                .flatMap(java -> java.mainClass(launch.base()))
                .map(MainClass::release)
                .or(() -> new StartScript(launch.base().resolve(launch.process.program())).release()));
    }

    /** The file that describes the plan's services, if it has any. */
    static Optional<Path> system(TestPlan plan) {
        return plan.origin().filter(Origin::hasServices).map(Origin::experiment);
    }

    /** Empty for our own programs, and for services. */
    static Optional<ContainerLaunch> of(TestPlan plan) {
        return system(plan).isEmpty() && plan.nodeRoles().get(0).launch() instanceof Launch.AsProcess process
                ? Optional.of(new ContainerLaunch(process))
                : Optional.empty();
    }

    /** The same launch as the container starts it. */
    Launch.AsProcess translated(Optional<NodeMounts> mounts) {
        UnaryOperator<Path> seen =
                path -> mounts.map(all -> all.inContainer(path)).orElse(path);
        List<String> command = java().map(java ->
                        words(javaInImage(java), java.withPaths(base(), seen).arguments()))
                .or(() -> interpreter().map(interpreter -> interpreter.inImage(seen)))
                .orElseGet(() -> words(programIn(seen).toString(), process.arguments()));
        // A relative path leads to the same file, because the mounts keep their places among each other.
        UnaryOperator<String> text = word -> withFiles(
                word,
                (written, file) -> written.startsWith("/") ? seen.apply(file).toString() : written);
        SortedMap<String, String> environment = new TreeMap<>(process.environment());
        environment.replaceAll((name, value) -> text.apply(value));
        return copy(
                process,
                set(Launch.AsProcess::program).to(Path.of(command.get(0))),
                set(Launch.AsProcess::arguments)
                        .to(command.stream().skip(1).map(text).toList()),
                set(Launch.AsProcess::directory).to(process.directory().map(seen)),
                set(Launch.AsProcess::environment).to(environment));
    }

    /** The previews of a release exist only in that release, so the newer Java of nodes would refuse such a class. */
    private String javaInImage(JavaCommand java) {
        boolean needsOlderJava = java.mainClass(base())
                .filter(main -> main.usesPreview() && main.release() == ImagePaths.JAVA_RELEASE)
                .isPresent();
        return needsOlderJava ? ImagePaths.JAVA : JavaCommand.JAVA;
    }

    private Path programIn(UnaryOperator<Path> seen) {
        return ownProgram()
                .filter(file -> process.program().isAbsolute() || !file.equals(process.executable()))
                .map(seen)
                .orElse(process.program());
    }

    private List<Path> files() {
        List<Path> files = new ArrayList<>(process.directory().stream().toList());
        ownProgram().ifPresent(program -> files.addAll(List.of(program.resolveSibling(""), program)));
        java().ifPresent(java -> files.addAll(java.files(base())));
        interpreter().ifPresent(command -> files.addAll(command.files()));
        // The words before a script may name the interpreter, which is not mounted.
        List<String> arguments = interpreter()
                .map(command -> command.inImage(UnaryOperator.identity()))
                .orElse(process.arguments());
        for (String text : words(arguments, process.environment().values())) {
            String unused = withFiles(text, (written, file) -> {
                files.add(file);
                return written;
            });
        }
        return files;
    }

    /** The executable, unless the image has its own. The target of a link may be in another directory, so it counts. */
    private Optional<Path> ownProgram() {
        Path program = process.executable();
        boolean isOfImage = !program.isAbsolute()
                || java().isPresent()
                || interpreter().isPresent()
                || (SystemFiles.include(program)
                        && process.directory()
                                .filter(own -> !program.startsWith(own) || ProgramDirectories.isOne(own))
                                .isPresent());
        if (isOfImage) {
            return Optional.empty();
        }
        return Optional.of(program)
                .filter(Files::isSymbolicLink)
                .flatMap(link -> IfReadable.get(link::toRealPath))
                .filter(target -> !SystemFiles.include(target))
                .or(() -> Optional.of(program));
    }

    private interface Replacement {
        String of(String written, Path file);
    }

    /** Replaces each path of the user's files in an argument, or in the value of a variable. */
    private String withFiles(String text, Replacement replacement) {
        Optional<Path> whole = usersFile(text);
        if (whole.isPresent()) {
            return replacement.of(text, whole.get());
        }
        return PERHAPS_PATH
                .matcher(text)
                .replaceAll(part -> Matcher.quoteReplacement(usersFile(part.group())
                        .map(file -> replacement.of(part.group(), file))
                        .orElse(part.group())));
    }

    private Optional<Path> usersFile(String word) {
        boolean isPath = word.startsWith("/")
                || (word.contains("/") && process.directory().isPresent());
        return CommandReader.path(base(), word)
                .filter(path -> isPath && !SystemFiles.include(path))
                .filter(path -> Files.isRegularFile(path) || hasInputs(path));
    }

    /** An empty directory, or one that all programs share, is where the node wants to write. Mounts are read-only. */
    private static boolean hasInputs(Path directory) {
        String[] entries = directory.toFile().list();
        return entries != null
                && entries.length > 0
                && directory.getNameCount() > 0
                && !ProgramSources.isShared(directory);
    }

    private Optional<JavaCommand> java() {
        return JavaCommand.of(process.program(), process.arguments());
    }

    private Optional<InterpreterCommand> interpreter() {
        return InterpreterCommand.of(process.program(), process.arguments(), process.directory());
    }

    /** Where the relative paths of the node begin. One without a directory of its own has only absolute paths. */
    private Path base() {
        return process.directory().orElse(Path.of("/"));
    }

    private static List<String> words(String program, List<String> arguments) {
        return words(List.of(program), arguments);
    }

    private static List<String> words(List<String> first, Collection<String> others) {
        return Stream.concat(first.stream(), others.stream()).toList();
    }
}
