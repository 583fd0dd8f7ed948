package dev.glomers.runner.engine;

import com.github.dockerjava.api.model.HostConfig;
import dev.glomers.runner.programs.jvm.NewerClass;
import dev.glomers.runner.support.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What is really in an image: the SHA-256 of our files, and the JDK that runs our programs. Each is empty if the image lacks
 * it. Labels can't tell, since {@code docker build} sets none for the jars, and an image inherits those of its base
 * whatever it replaces.
 *
 * @param patchProblem why our patch does not apply to the image's Maelstrom
 * @param javaOfNodes the version of Java that users' nodes get, if that is not the one of our programs
 */
record ImageContents(
        Optional<String> nodeJar,
        Optional<String> benchJar,
        Optional<String> patch,
        Optional<String> patchProblem,
        Optional<String> jdk,
        Optional<String> javaOfNodes) {
    /** The name that sha256sum prints for its standard input. */
    private static final String STDIN = "-";

    /** Prints the {@link MaelstromPatch#sha256} of the image's patch, if it has one. */
    private static final String PATCH_SCRIPT = "sources=$(find " + ImagePaths.ABOVE_PATCH + " -name '*"
            + MaelstromPatch.SOURCES + "' | LC_ALL=C sort); [ -z \"$sources\" ] || cat $sources | sha256sum";

    private static final String RELEASE_FILE = ImagePaths.JAVA_OF_NODES + "/release";

    /** Chooses the JVMs as the launcher of our programs and {@code docker/maelstrom} do. */
    private static final String SCRIPT =
            "sha256sum \"$@\"; " + PATCH_SCRIPT + "; grep -Hs . " + ImagePaths.PATCH_PROBLEM
                    + "; [ -n \"$JAVA_HOME\" ] || grep -Hs . " + RELEASE_FILE
                    + "; \"${JAVA_HOME:+$JAVA_HOME/bin/}java\" -XX:-UsePerfData -XshowSettings:properties -version";

    /** Starts a container, which takes a second. */
    static ImageContents of(String name, GlomersImage image, HostConfig host) {
        // shell: runs a fixed script; the files are arguments
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", SCRIPT, "sh"));
        command.addAll(List.of(ImagePaths.NODE_JAR, ImagePaths.BENCH_JAR));
        return CommandContainer.run(image, command, host)
                .map(ended -> parse(ended.output()))
                .orElseThrow(() -> UserError.ofMachine("Docker can't run a container of the image " + name
                        + "\n    this command shows why: docker run --rm --entrypoint /bin/sh " + name + " -c true"));
    }

    static ImageContents parse(String output) {
        Optional<String> vm = property("java.vm.name", output);
        Optional<String> version = property("java.runtime.version", output);
        return new ImageContents(
                hash(ImagePaths.NODE_JAR, output),
                hash(ImagePaths.BENCH_JAR, output),
                hash(STDIN, output),
                find("^" + Pattern.quote(ImagePaths.PATCH_PROBLEM) + ":(.+)$", output),
                vm.isPresent() && version.isPresent() ? Optional.of(vm.get() + " " + version.get()) : Optional.empty(),
                find("^" + Pattern.quote(RELEASE_FILE) + ":JAVA_VERSION=\"([0-9]{2,3})", output));
    }

    /** Why the image can't run a class that was compiled for this version of Java; empty if it can. */
    Optional<String> refusal(int release, String imageName) {
        return javaOfNodes
                .or(() -> jdk.flatMap(text -> find(" ([0-9]{2,3})\\S*$", text)))
                .map(Integer::parseInt)
                .flatMap(own -> NewerClass.of(release, "the image " + imageName, own))
                .map(NewerClass::refusal);
    }

    private static Optional<String> hash(String file, String output) {
        return find("^([0-9a-f]{64})  " + Pattern.quote(file) + "$", output);
    }

    private static Optional<String> property(String name, String output) {
        return find("^ +" + Pattern.quote(name) + " = (.+)$", output);
    }

    private static Optional<String> find(String line, String output) {
        Matcher matcher = Pattern.compile(line, Pattern.MULTILINE).matcher(output);
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }
}
