package dev.glomers.runner.report.command;

import dev.glomers.bench.support.PrivatePaths;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Where a container has a copy of the user's project, and how the paths that the user wrote lead there.
 *
 * @param project the project's root, as the run saw it
 * @param start the directory in which the run was started
 * @param target the project's root in the container
 */
record ProjectMount(Path project, Path start, Path target) {
    static final Path WORK = Path.of("/work");

    /** @param wasInContainer whether the run itself had the project in a container, whose paths then stay */
    static ProjectMount of(Path project, Path start, boolean wasInContainer) {
        if (wasInContainer) {
            return new ProjectMount(project, start, project.getParent() == null ? WORK : project);
        }
        // A relative path such as solution/node stays right if the project keeps its place below the working directory.
        boolean isBelow = project.startsWith(start) && !PrivatePaths.entersHome(start, project);
        return new ProjectMount(project, start, isBelow ? WORK.resolve(start.relativize(project)) : WORK);
    }

    /** The directory of the container in which the user's relative paths begin. */
    Path workingDirectory() {
        return start.startsWith(project) && project.getParent() != null ? inContainer(start) : WORK;
    }

    Path inContainer(Path file) {
        return target.resolve(project.relativize(file));
    }

    /** The value of a flag for the container, where neither an absolute path nor one that leaves the directory finds the project. */
    String translated(String value) {
        if (project.getParent() == null) {
            return value.replaceAll("(^|=)/(?!work/|opt/)", "$1" + WORK + "/");
        }
        List<String> spellings = new ArrayList<>(List.of(project.toString()));
        PrivatePaths.home()
                .filter(project::startsWith)
                .ifPresent(home -> spellings.add("~/" + home.relativize(project)));
        if (!start.startsWith(project) && target.equals(WORK)) {
            spellings.add(start.relativize(project).toString());
        }
        String any = spellings.stream().map(Pattern::quote).collect(Collectors.joining("|"));
        return value.replaceAll(
                "(?<=^|[\\s=:'\"])(" + any + ")(?=$|[\\s/:;'\"])", Matcher.quoteReplacement(target.toString()));
    }
}
