package dev.glomers.bench.process.image;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** How {@code docker build} creates an image. The Dockerfile's path is absolute. */
public record ImageBuild(Path context, Path dockerfile, SortedMap<String, String> arguments, Optional<String> target) {
    List<String> dockerArguments() {
        List<String> words = new ArrayList<>(List.of("build", "--file=" + dockerfile));
        arguments.forEach((name, value) -> words.add("--build-arg=" + name + "=" + value));
        target.ifPresent(stage -> words.add("--target=" + stage));
        words.add(context.toString());
        return words;
    }
}
