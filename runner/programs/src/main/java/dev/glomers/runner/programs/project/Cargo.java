package dev.glomers.runner.programs.project;

import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.programs.files.SharedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Builds the programs that {@code cargo metadata} lists. Cargo's messages then say where their executables are. */
final class Cargo implements BuildTool {
    private static final String MANIFEST = "Cargo.toml";
    private static final List<String> METADATA = List.of("metadata", "--no-deps", "--format-version=1");

    /**
     * The target directory, below the build's own. One that the user shares between projects would mix up their programs, since
     * Cargo gives two checkouts of a package the same fingerprint.
     */
    private static final String TARGET = ".target";

    private static final Pattern WORKSPACE = Pattern.compile("(?m)^\\[workspace[].]");

    /** @param name the name of its {@link Product}, whereas {@code listed} has Cargo's */
    private record Target(String name, Path crate, String crateId, JsonNode listed, boolean isSecondary) {
        boolean isMadeBy(JsonNode message) {
            return message.path("executable").isString()
                    && Stream.of("name", "kind", "src_path")
                            .allMatch(key -> message.path("target").path(key).equals(listed.path(key)));
        }
    }

    @Override
    public String executable() {
        return "cargo";
    }

    @Override
    public String searchedLocations() {
        return "the binaries and examples that cargo metadata names";
    }

    @Override
    public List<String> buildFiles() {
        return List.of(MANIFEST);
    }

    /** Holds the programs of all crates below it. Only Cargo says which of these are members of the workspace. */
    @Override
    public Path root(Path module) {
        return SourceTree.upFrom(module)
                .filter(directory -> WORKSPACE
                        .matcher(SourceTree.text(directory.resolve(MANIFEST)))
                        .find())
                .findFirst()
                .orElse(module);
    }

    @Override
    public String compiler(Project project) {
        return project.outputOf("rustc", "--version");
    }

    /** Always runs Cargo, which quickly finds what has changed. */
    @Override
    public List<Product> build(Project project, Project.Shell shell) throws IOException, InterruptedException {
        CargoStamp stamp = new CargoStamp(project);
        if (shell.buildsAnew() || stamp.hasHiddenChange()) {
            forgetOwnCrates(project, shell);
        }
        List<Product> products = buildCrates(project, shell);
        stamp.save();
        return products;
    }

    /** Dependencies stay compiled if possible, since they take most of the time. */
    private static void forgetOwnCrates(Project project, Project.Shell shell) throws IOException, InterruptedException {
        if (!Files.isDirectory(project.file(TARGET))) {
            return;
        }
        List<String> words = new ArrayList<>(List.of("clean", "-q", "--release"));
        Set<Path> members = new TreeSet<>(List.of(project.root()));
        for (JsonNode workspace : project.ask(shell, "(" + command(project, project.root(), METADATA) + " || true)")) {
            for (JsonNode member : workspace.path("packages")) {
                words.add("--package=" + member.path("name").asString(""));
                members.add(directory(member, project));
            }
        }
        boolean hasOtherCrates = SourceTree.directories(project.root(), Projects::isOwn)
                .anyMatch(directory -> Files.exists(directory.resolve(MANIFEST)) && !members.contains(directory));
        if (hasOtherCrates) {
            TemporaryDirectory.delete(project.file(TARGET));
        } else {
            shell.run(inOwnTarget(project) + command(project, project.root(), words));
        }
    }

    /** A prefix for commands. Since version 1.91, Cargo can keep its fingerprints in a second directory. */
    private static String inOwnTarget(Project project) {
        Path target = project.root().relativize(project.file(TARGET));
        return "CARGO_TARGET_DIR=" + target + " CARGO_BUILD_BUILD_DIR=" + target + " ";
    }

    private List<Product> buildCrates(Project project, Project.Shell shell) throws IOException, InterruptedException {
        List<Product> products = new ArrayList<>();
        Set<Path> known = new TreeSet<>();
        Path first = project.named().startsWith(project.root()) && isUsedIn(project.named())
                ? project.named()
                : project.root();
        for (Path crate : SourceTree.directories(first, Projects::isOwn).toList()) {
            if (!crate.equals(first) && (known.contains(crate) || !isWantedAlone(crate, project))) {
                continue;
            }
            String command = command(project, crate, METADATA);
            // Cargo refuses a crate that its workspace neither lists nor excludes, which only matters if the user named
            // it.
            for (JsonNode workspace : project.ask(shell, crate.equals(first) ? command : "(" + command + " || true)")) {
                workspace.path("packages").forEach(member -> known.add(directory(member, project)));
                products.addAll(buildWorkspace(workspace, project, shell));
            }
        }
        return products;
    }

    /** Whether the directory has a crate that is built even if it is no member of the workspace. */
    private boolean isWantedAlone(Path crate, Project project) {
        boolean isNamed = crate.startsWith(project.named())
                || SourceTree.name(project.named()).startsWith(project.flatName(crate) + "-");
        return isNamed && isUsedIn(crate) && root(crate).equals(project.root()) && Projects.mentionsProtocol(crate);
    }

    private static List<Product> buildWorkspace(JsonNode workspace, Project project, Project.Shell shell)
            throws IOException, InterruptedException {
        List<String> names = workspace
                .path("packages")
                .valueStream()
                .flatMap(Cargo::programsOf)
                .map(Cargo::name)
                .toList();
        // Programs with the same name overwrite each other, so each is copied before the next one is built.
        boolean haveSameName = names.stream().distinct().count() < names.size();
        boolean isOutside =
                !project.path(workspace.path("workspace_root").asString("")).equals(project.root());
        Map<Path, List<Target>> calls = new TreeMap<>();
        for (JsonNode member : workspace.path("packages")) {
            Path crate = directory(member, project);
            boolean needsPrefix = (haveSameName || isOutside) && !crate.equals(project.root());
            String id = member.path("name").asString("") + ":"
                    + member.path("version").asString("");
            for (JsonNode listed : programsOf(member).toList()) {
                String name = (needsPrefix ? project.flatName(crate) + "-" : "") + name(listed);
                if (project.wants(name, crate)) {
                    boolean isSecondary =
                            is("example", listed) && programsOf(member).anyMatch(other -> is("bin", other));
                    calls.computeIfAbsent(haveSameName ? crate : project.root(), key -> new ArrayList<>())
                            .add(new Target(name, crate, id, listed, isSecondary));
                }
            }
        }
        List<Product> products = new ArrayList<>();
        for (List<Target> targets : calls.values()) {
            products.addAll(buildWhatCompiles(targets, project, shell));
        }
        return products;
    }

    /** Cargo stops at the first broken program, so after a failure each one is built by itself. */
    private static List<Product> buildWhatCompiles(List<Target> targets, Project project, Project.Shell shell)
            throws IOException, InterruptedException {
        try {
            return buildTargets(targets, project, shell);
        } catch (BuildFailedException e) {
            if (targets.size() == 1) {
                project.leaveOutProgram(shell, targets.get(0).name(), e);
                return List.of();
            }
            List<Product> products = new ArrayList<>();
            for (Target target : targets) {
                products.addAll(buildWhatCompiles(List.of(target), project, shell));
            }
            return products;
        }
    }

    /** An example, or a program that needs a feature, counts if it looks like a node or the crate has no ordinary program. */
    private static Stream<JsonNode> programsOf(JsonNode member) {
        Predicate<JsonNode> isOrdinary =
                target -> is("bin", target) && target.path("required-features").isEmpty();
        boolean hasOrdinary = member.path("targets").valueStream().anyMatch(isOrdinary);
        return member.path("targets")
                .valueStream()
                .filter(target -> is("bin", target) || is("example", target))
                .filter(target -> isOrdinary.test(target)
                        || !hasOrdinary
                        || Projects.mentionsProtocol(
                                Path.of(target.path("src_path").asString(""))));
    }

    private static List<Product> buildTargets(List<Target> targets, Project project, Project.Shell shell)
            throws IOException, InterruptedException {
        Set<String> words =
                new LinkedHashSet<>(List.of("build", "-q", "--release", "--message-format=json-render-diagnostics"));
        for (Target target : targets) {
            words.add("--package=" + target.crateId());
            words.add((is("bin", target.listed()) ? "--bin=" : "--example=")
                    + target.listed().path("name").asString(""));
            target.listed().path("required-features").forEach(feature -> words.add("--features=" + feature.asString()));
        }
        List<Product> products = new ArrayList<>();
        String command = inOwnTarget(project) + command(project, targets.get(0).crate(), List.copyOf(words));
        for (JsonNode message : project.ask(shell, command)) {
            for (Target target : targets) {
                if (target.isMadeBy(message)) {
                    SharedFiles.write(
                            project.file(target.name()),
                            Files.readAllBytes(
                                    Path.of(message.path("executable").asString())));
                    Path source = Path.of(target.listed().path("src_path").asString(""));
                    products.add(new Product(target.name(), target.isSecondary(), Projects.namesResponse(source)));
                }
            }
        }
        products.sort(Comparator.comparing(Product::name));
        return products;
    }

    private static String command(Project project, Path crate, List<String> words) {
        return project.command(words) + " --manifest-path "
                + ShellWords.quoted("./" + project.root().relativize(crate.resolve(MANIFEST)));
    }

    private static Path directory(JsonNode member, Project project) {
        return project.path(member.path("manifest_path").asString("")).resolveSibling("");
    }

    private static String name(JsonNode target) {
        return (is("example", target) ? "examples-" : "") + target.path("name").asString("");
    }

    private static boolean is(String kind, JsonNode target) {
        return target.path("kind").path(0).asString("").equals(kind);
    }
}
