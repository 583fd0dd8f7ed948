package dev.glomers.runner.programs.project;

import dev.glomers.bench.process.os.OwnedDirectories;
import dev.glomers.bench.process.tracer.Handover;
import dev.glomers.bench.support.NodeHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Builds each main package by itself, because {@code go build ./...} would give 3/a and 5/a the same name. */
final class Go implements BuildTool {
    private static final String MODULE_FILE = "go.mod";
    private static final Pattern MAIN_FUNCTION = Pattern.compile("(?m)^func main\\(");
    private static final Pattern REPLY_TYPE = Pattern.compile("_ok\"");

    /** @param sources the package, or some of its files */
    private record MainPackage(String name, Path directory, List<Path> sources) {}

    @Override
    public String executable() {
        return "go";
    }

    @Override
    public String searchedLocations() {
        return "the main packages that go list names";
    }

    @Override
    public List<String> buildFiles() {
        return List.of(MODULE_FILE);
    }

    @Override
    public Path root(Path module) {
        return module;
    }

    @Override
    public String compiler(Project project) {
        return project.outputOf("go", "version");
    }

    /** Always runs the compiler, which quickly finds what has changed. */
    @Override
    public List<Product> build(Project project, Project.Shell shell) throws IOException, InterruptedException {
        List<Product> products = new ArrayList<>();
        for (JsonNode listed : packages(project, shell)) {
            for (MainPackage main : programsOf(listed, project)) {
                if (project.wants(main.name(), main.directory())) {
                    Path output = project.root().relativize(project.file(main.name()));
                    List<String> words = new ArrayList<>(List.of("build", "-o", output.toString()));
                    words.addAll(1, reproducible(project.root()));
                    main.sources()
                            .forEach(source -> words.add("./" + project.root().relativize(source)));
                    try {
                        shell.run(command(project, words));
                        products.add(new Product(
                                main.name(),
                                false,
                                Projects.namesResponse(main.sources().get(0))));
                    } catch (BuildFailedException e) {
                        project.leaveOutProgram(shell, main.name(), e);
                    }
                }
            }
        }
        Path mark = project.file(Handover.PORTABLE_MARK);
        if (NodeHost.here().needsContainer() && !Files.isSymbolicLink(mark)) {
            Files.createSymbolicLink(
                    mark, project.output().relativize(project.root().resolve(MODULE_FILE)));
        }
        return products;
    }

    /**
     * The flags with which the same sources give the same program, whose results are then known. Go would add the commit, and the
     * path of a temporary checkout. Other paths stay, so that explanations can quote the sources.
     */
    static List<String> reproducible(Path root) {
        return OwnedDirectories.contain(root) ? List.of("-buildvcs=false", "-trimpath") : List.of("-buildvcs=false");
    }

    /** Names each directory, because {@code ./...} leaves out those in which all files have build tags. */
    private List<JsonNode> packages(Project project, Project.Shell shell) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("list", "-e", "-find", "-json"));
        List<String> ignored = ignored(project, shell);
        sourcesBelow(project.root())
                .map(file -> "./" + project.root().relativize(file.resolveSibling("")))
                .distinct()
                .filter(directory -> ignored.stream().noneMatch((directory + "/")::contains))
                .forEach(words::add);
        return project.ask(shell, command(project, words));
    }

    /**
     * The directories that go.mod ignores, which Go leaves out only of patterns. They have the form {@code ./drafts/} below
     * the root, and {@code /drafts/} at any depth.
     */
    private static List<String> ignored(Project project, Project.Shell shell) throws IOException, InterruptedException {
        if (!SourceTree.text(project.root().resolve(MODULE_FILE)).contains("ignore")) {
            return List.of();
        }
        return project.ask(shell, project.command(List.of("mod", "edit", "-json"))).stream()
                .flatMap(module -> module.path("Ignore").valueStream())
                .map(entry -> entry.path("Path").asString(""))
                .map(path -> ((path.startsWith("./") ? "" : "/") + path + "/").replace("//", "/"))
                .toList();
    }

    /** The system also decides which files belong to a package. */
    private static String command(Project project, List<String> words) {
        String target = "GOOS=linux GOARCH=" + NodeHost.here().platformOfContainers() + " CGO_ENABLED=0 ";
        return (project.settings().isForContainer() ? target : "") + project.command(words);
    }

    private Stream<Path> sourcesBelow(Path directory) {
        return SourceTree.files(directory, this::isPartOfModule)
                .filter(file -> SourceTree.name(file).endsWith(".go"));
    }

    private boolean isPartOfModule(Path directory) {
        return !SourceTree.isSkipped(directory) && !SourceTree.name(directory).startsWith("_") && !isUsedIn(directory);
    }

    boolean hasMainFunction(Path directory) {
        return sourcesBelow(directory).anyMatch(file -> has(file, MAIN_FUNCTION));
    }

    /**
     * Solvers also keep several programs in one package, perhaps behind build tags. Each file with a main function is
     * then a program, together with the files that have none.
     */
    private static List<MainPackage> programsOf(JsonNode listed, Project project) {
        Path directory = project.path(
                listed.path("Dir").asString(listed.path("ImportPath").asString("")));
        List<Path> files = files(listed, directory, "GoFiles", "CgoFiles", "InvalidGoFiles");
        List<Path> mains =
                files.stream().filter(file -> has(file, MAIN_FUNCTION)).toList();
        List<Path> tagged = files(listed, directory, "IgnoredGoFiles").stream()
                .filter(file -> mains.isEmpty() && has(file, MAIN_FUNCTION) && has(file, REPLY_TYPE))
                .toList();
        if (!listed.has("Dir") && listed.has("Error")) {
            // The compiler will say why Go does not know the directory, such as a go.work that lacks its module.
            return Projects.mentionsProtocol(directory)
                    ? List.of(new MainPackage("main", directory, List.of(directory)))
                    : List.of();
        }
        boolean isMain = listed.path("Name").asString("").equals("main");
        if (mains.size() <= 1 && tagged.isEmpty()) {
            // A broken solution is built too, so that the compiler says what is wrong with it.
            boolean isProgram = mains.isEmpty()
                    ? isMain && files.stream().anyMatch(file -> has(file, REPLY_TYPE))
                    : isMain || listed.has("Error");
            String name = directory.equals(project.root())
                    ? programName(listed.path("ImportPath").asString(""))
                    : project.flatName(directory);
            return isProgram ? List.of(new MainPackage(name, directory, List.of(directory))) : List.of();
        }
        List<MainPackage> programs = new ArrayList<>();
        for (Path main : mains.isEmpty() ? tagged : mains) {
            Stream<Path> shared = files.stream().filter(file -> isMain && !mains.contains(file));
            String name = project.flatName(main).replaceFirst("\\.go$", "");
            programs.add(new MainPackage(
                    name, directory, Stream.concat(Stream.of(main), shared).toList()));
        }
        return programs;
    }

    /** Like Go itself, this ignores a major version at the end of the path, which would also read as a challenge. */
    private static String programName(String importPath) {
        return importPath.replaceFirst("/v[0-9]+$", "").replaceFirst(".*/", "");
    }

    private static List<Path> files(JsonNode listed, Path directory, String... fields) {
        return Stream.of(fields)
                .flatMap(field -> listed.path(field).valueStream())
                .map(JsonNode::asString)
                .filter(name -> !name.endsWith("_test.go"))
                .distinct()
                .map(directory::resolve)
                .toList();
    }

    private static boolean has(Path file, Pattern pattern) {
        return pattern.matcher(SourceTree.text(file)).find();
    }
}
