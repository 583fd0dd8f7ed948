package dev.glomers.bench.input.system;

import dev.glomers.bench.support.Applications;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.checkers.text.Secret;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Translates Compose files into our keys of services. The module {@code applications} implements it. It is an interface of its
 * own, because a system is read, and its secrets are masked, before there is any workload or session.
 */
public interface ComposeFiles {
    /** The key of an experiment that names such files. */
    String KEY = "compose";

    static ComposeFiles installed() {
        return Applications.implementationOf(ComposeFiles.class);
    }

    /** What a test needs of the files. */
    interface Translation {
        /** A map from names to our keys of a service. */
        Yaml.Mapping services();

        List<PublishedPort> ports();

        /** What the archive keeps of each file that was read, by its path from the experiment. */
        Map<String, String> sources();

        /** The values from files of variables, and those of Compose secrets. */
        List<Secret> secrets();
    }

    /**
     * Reads the files, and reports their mistakes and what a test does not follow.
     *
     * @param changes the experiment's {@code services}, which change, remove and add services
     * @param directory the absolute directory of the experiment
     * @param shell the user's environment variables, which only cause warnings
     * @param volumesOfImage returns the volumes that the image of a service with our keys declares. Only {@code volumes_from} needs them
     */
    Translation read(
            Yaml compose,
            Optional<Yaml> changes,
            Path directory,
            Map<String, String> shell,
            Function<Yaml.Mapping, List<String>> volumesOfImage);

    /** Each value that a service may take from a file of variables, with the file as its source. */
    List<Secret> secretsIn(Path envFile);
}
