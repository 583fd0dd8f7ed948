package dev.glomers.bench.process.image;

import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.checkers.text.ControlCharacters;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Asks the local Docker engine for images, through the command {@code docker}. It never starts a service. */
final class DockerClient {
    private static final int SHOWN_LINES = 2;

    private DockerClient() {}

    private record Result(boolean isSuccess, List<String> lines) {
        String end() {
            return String.join(" / ", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()));
        }
    }

    /** Returns the digest of an image, which is empty if the engine answers but lacks the image. */
    static Optional<String> find(String name) throws IOException {
        Result result = run(List.of("image", "inspect", "--format={{.Id}}", "--", name));
        Optional<String> digest = result.lines().stream()
                // Podman leaves out the name of the hash function.
                .map(line -> line.contains(":") ? line : "sha256:" + line)
                .filter(line -> line.matches(Image.DIGEST))
                .findFirst();
        if (digest.isEmpty()) {
            requireEngine();
        }
        return digest;
    }

    private static String digestOf(String name) throws IOException {
        return find(name)
                .orElseThrow(() -> new ImageException(
                        "that the Docker engine lacks the image " + name + ", which it has just got", "try again"));
    }

    /** Lets the engine pull an image, with the user's logins and mirrors, and returns its digest. */
    static String pull(String name, Consumer<String> progress) throws IOException {
        Result result = run(List.of("pull", "--", name), progress);
        if (!result.isSuccess()) {
            throw failure(
                    "that Docker cannot pull " + name + ": " + result.end(),
                    "correct the name, log in with docker login, or build the image");
        }
        return digestOf(name);
    }

    /** Returns the digest of the new image. */
    static String build(ImageBuild build) throws IOException {
        try (TemporaryDirectory temporary = new TemporaryDirectory()) {
            Path id = temporary.path().resolve("id");
            List<String> arguments = new ArrayList<>(build.dockerArguments());
            arguments.add(1, "--iidfile=" + id);
            Result result = run(arguments);
            if (!result.isSuccess()) {
                throw failure(
                        "a build that failed: " + result.end(),
                        "to see all of its output, run docker " + String.join(" ", build.dockerArguments()));
            }
            return digestOf(Files.readString(id).strip());
        }
    }

    /** Returns a text that is the same for images with the same layers and configuration. Empty if the engine gives none. */
    static Optional<String> contentOf(String id) throws IOException {
        return inspect(id, "{{json .RootFS.Layers}} {{json .Config}} {{.Architecture}}")
                .filter(content -> content.contains("sha256:"));
    }

    /** Removes an image, unless it has a name or a container. The layers of other images stay. */
    static void removeIfUnnamed(String id) throws IOException {
        if (inspect(id, "{{len .RepoTags}}").equals(Optional.of("0"))) {
            run(List.of("rmi", "--no-prune", id));
        }
    }

    private static Optional<String> inspect(String id, String template) throws IOException {
        // This tells the answer from the engine's warnings.
        String mark = "answer:";
        Result result = run(List.of("image", "inspect", "--format=" + mark + template, "--", id));
        return result.lines().stream()
                .filter(line -> result.isSuccess() && line.startsWith(mark))
                .map(line -> line.substring(mark.length()))
                .findFirst();
    }

    static void save(Image image, Path file) throws IOException {
        Result result = run(List.of("save", "--output=" + file, EqualBuilds.idInEngine(image.digest())));
        if (!result.isSuccess()) {
            throw failure(
                    "that Docker cannot save " + image.name() + " with the digest " + image.digest() + ": "
                            + result.end(),
                    "pull or build that version of the image again");
        }
    }

    /** Any command fails without an engine, so that cause is ruled out first. */
    private static ImageException failure(String found, String fix) throws IOException {
        requireEngine();
        return new ImageException(found, fix);
    }

    private static void requireEngine() throws IOException {
        Result version = run(List.of("version", "--format={{.Client.Version}}"));
        if (!version.isSuccess()) {
            throw new ImageException(
                    "no Docker engine that answers: " + version.end(),
                    "start Docker, or name an image archive that ends with .tar");
        }
    }

    private static Result run(List<String> arguments) throws IOException {
        return run(arguments, line -> {});
    }

    /** @param listener gets each line of the output as soon as it is written */
    private static Result run(List<String> arguments, Consumer<String> listener) throws IOException {
        List<String> command = new ArrayList<>(List.of("docker"));
        command.addAll(arguments);
        Process process;
        try {
            process = new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new ImageException(
                    "no command docker in the PATH", "install Docker, or name an image archive that ends with .tar");
        }
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            process.getOutputStream().close();
            List<String> lines = new ArrayList<>();
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                String plain = ControlCharacters.withoutColours(line).strip();
                if (!plain.isEmpty()) {
                    lines.add(plain);
                    listener.accept(plain);
                }
            }
            return new Result(process.onExit().join().exitValue() == 0, lines);
        } finally {
            process.destroy();
        }
    }
}
