package dev.glomers.runner.programs.choice;

import dev.glomers.bench.support.ShellWords;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.programs.files.UnusableNodeException;
import dev.glomers.runner.programs.project.Project;
import dev.glomers.runner.programs.project.Projects;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says where Glomers has looked for a node in vain, and what the user can do. */
public final class NoNode {
    private static final int MAX_LISTED = 3;

    /** A tool that Glomers does not run by itself. Its flags are only an example, since projects differ. */
    private record OtherTool(String name, String buildFile, String command, String node) {}

    private static final List<OtherTool> OTHER_TOOLS = List.of(
            new OtherTool("sbt", "build\\.sbt", "sbt assembly", "JAR"),
            new OtherTool("Mill", "build\\.(sc|mill)", "mill __.assembly", "JAR"),
            new OtherTool("Leiningen", "project\\.clj", "lein uberjar", "JAR"),
            new OtherTool("CMake", "CMakeLists\\.txt", "cmake -B build && cmake --build build", ""),
            new OtherTool("Zig", "build\\.zig", "zig build", ""),
            new OtherTool("Dune", "dune-project", "dune build", ""),
            new OtherTool("Mix", "mix\\.exs", "mix escript.build", "PROGRAM"),
            new OtherTool("Cabal", ".*\\.cabal", "cabal build", "PROGRAM"),
            new OtherTool(".NET", ".*\\.(sln|[cf]sproj)", "dotnet build", ""),
            new OtherTool("TypeScript", "tsconfig\\.json", "npm install && npm run build", ""),
            new OtherTool("Make", "[Mm]akefile", "make", ""));

    private NoNode() {}

    public static UnusableNodeException inProjects(List<Project> projects, Candidates files) {
        String locations = projects.stream()
                .limit(MAX_LISTED)
                .map(Project::searchedLocations)
                .collect(Collectors.joining(", and "));
        String others = files.all().stream()
                .map(Candidate::file)
                .limit(MAX_LISTED)
                .map(Path::toString)
                .collect(Collectors.joining(", "));
        return new UnusableNodeException(
                "no node after the build. Glomers looked at " + locations
                        + (others.isEmpty() ? "" : ". Nothing shows that these are nodes: " + others),
                "name the node's executable or command, and add --build COMMAND if another command makes it");
    }

    public static UnusableNodeException inDirectory(Path directory) {
        List<Path> files = Candidates.list(directory);
        String fix = fixForTool(files)
                .orElse(
                        "name the node's executable or command, and add --build COMMAND if a tool such as sbt or CMake makes it");
        return new UnusableNodeException(
                "no Maelstrom node in " + directory,
                fix + ". Glomers looked for Maven, Gradle, Go and Cargo projects " + Projects.MAX_DEPTH
                        + " levels deep, and for executables that speak the protocol among "
                        + Plural.of(files.size(), "file") + ", without hidden directories, tests and dependencies");
    }

    private static Optional<String> fixForTool(List<Path> files) {
        return OTHER_TOOLS.stream()
                .flatMap(tool -> files.stream()
                        .filter(file -> String.valueOf(file.getFileName()).matches(tool.buildFile()))
                        .min(Comparator.comparingInt(Path::getNameCount))
                        .map(file -> fix(tool, file.resolveSibling("")))
                        .stream())
                .findFirst();
    }

    private static String fix(OtherTool tool, Path project) {
        boolean isHere = project.equals(Path.of("").toAbsolutePath());
        String command = (isHere ? "" : "cd " + ShellWords.quoted(project) + " && ") + tool.command();
        return "say how to build this " + tool.name() + " project, as in --build " + ShellWords.quoted(command)
                + (tool.node().isEmpty() ? "" : " --node " + tool.node());
    }
}
