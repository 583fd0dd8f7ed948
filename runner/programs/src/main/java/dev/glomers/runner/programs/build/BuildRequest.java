package dev.glomers.runner.programs.build;

import dev.glomers.runner.programs.project.BuildSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * What to build.
 *
 * @param folder where the user's own script runs
 * @param buildsProjects false for a node that is only checked out
 * @param revision the name of the revision that is built in a copy; empty for the working tree
 * @param limit for each command
 */
public record BuildRequest(
        Path folder, BuildSettings settings, boolean buildsProjects, Optional<String> revision, Duration limit) {}
