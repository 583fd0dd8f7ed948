package dev.glomers.runner.experiment.project;

import dev.glomers.bench.support.ShellWords;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builds each main package by itself, because {@code go build ./...} would give 3/a and 5/a the same name. */
final class Go implements BuildTool {
    private static final String MODULE_FILE = "go.mod";
    private static final Pattern MODULE_NAME = Pattern.compile("(?m)^module\\s+(?:\\S*/)?(\\w[\\w.-]*)");
    private static final Pattern MAIN_PACKAGE = Pattern.compile("(?m)^package main\\b");
    private static final Pattern MAIN_FUNCTION = Pattern.compile("(?m)^func main\\(");
    private static final Pattern IGNORED = Pattern.compile("(?m)^//go:build ignore\\b");

    /** @param sources the package, or some of its files */
    private record MainPackage(String name, Path directory, List<Path> sources) {}

    @Override
    public String executable() {
        return "go";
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
    public List<String> calls(Project project) {
        List<String> calls = new ArrayList<>();
        for (MainPackage main : mainPackages(project)) {
            List<String> words = new ArrayList<>(List.of("build", "-o", Project.PROGRAMS + "/" + main.name()));
            main.sources().forEach(source -> words.add("./" + project.root().relativize(source)));
            calls.add(ShellWords.join(words));
        }
        return calls;
    }

    /** The compiler has already written each executable to its place. */
    @Override
    public List<Product> products(Project project) {
        return mainPackages(project).stream()
                .map(main -> new Product(main.name(), main.directory(), file -> {}))
                .toList();
    }

    private List<MainPackage> mainPackages(Project project) {
        return SourceTree.directories(project.root(), this::isPartOfModule)
                .flatMap(directory -> mainPackagesIn(directory, project).stream())
                .filter(main -> project.wants(main.name(), main.directory()))
                .toList();
    }

    private boolean isPartOfModule(Path directory) {
        return !SourceTree.isSkipped(directory) && !SourceTree.name(directory).startsWith("_") && !isUsedIn(directory);
    }

    /** If several files of a directory have a main function, each is a program together with the files that have none. */
    private static List<MainPackage> mainPackagesIn(Path directory, Project project) {
        List<Path> files = SourceTree.children(directory).stream()
                .filter(file -> SourceTree.name(file).matches("[^._].*(?<!_test)\\.go"))
                .filter(file -> has(file, MAIN_PACKAGE) && !has(file, IGNORED))
                .toList();
        List<Path> mains =
                files.stream().filter(file -> has(file, MAIN_FUNCTION)).toList();
        if (!files.isEmpty() && mains.size() <= 1) {
            String name = directory.equals(project.root()) ? moduleName(directory) : project.flatName(directory);
            return List.of(new MainPackage(name, directory, List.of(directory)));
        }
        List<MainPackage> programs = new ArrayList<>();
        for (Path main : mains) {
            List<Path> sources = files.stream()
                    .filter(file -> file.equals(main) || !mains.contains(file))
                    .toList();
            programs.add(new MainPackage(project.flatName(main).replaceFirst("\\.go$", ""), directory, sources));
        }
        return programs;
    }

    private static boolean has(Path file, Pattern pattern) {
        return pattern.matcher(SourceTree.text(file)).find();
    }

    private static String moduleName(Path root) {
        Matcher name = MODULE_NAME.matcher(SourceTree.text(root.resolve(MODULE_FILE)));
        return name.find() ? name.group(1) : "main";
    }
}
