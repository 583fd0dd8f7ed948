package dev.glomers.runner.programs.project;

import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Tells the variables that can change a build from those that only the running node reads, which need no further build. */
public final class BuildVariables {
    private static final Pattern OF_TOOLS =
            Pattern.compile(".*FLAGS|CC|CXX|PATH|JAVA_HOME|GO(EXPERIMENT|TOOLCHAIN|WORK|ENV|OS|ARCH|AMD64|ARM64)"
                    + "|(CGO|CARGO|RUSTC|RUSTUP|MAVEN|GRADLE|ORG_GRADLE|CMAKE|MIX)_.*");

    private static final Pattern BUILD_FILE =
            Pattern.compile("(?i)(gnu)?makefile|justfile|cmakelists.txt|pom.xml|package.json|build\\..*|.*\\.(mk|sh)");

    private BuildVariables() {}

    /** Whether a build tool knows the variable, or the script, a build file or Rust's {@code env!} names it. */
    public static boolean isRead(String variable, String script, Path folder) {
        Predicate<String> namesIt =
                Pattern.compile("\\b" + Pattern.quote(variable) + "\\b").asPredicate();
        Predicate<Path> readsIt =
                file -> BUILD_FILE.matcher(SourceTree.name(file)).matches()
                        ? namesIt.test(SourceTree.text(file))
                        : SourceTree.name(file).endsWith(".rs")
                                && SourceTree.text(file).contains("env!(\"" + variable + '"');
        Predicate<Path> isEntered =
                below -> Projects.isOwn(below) && folder.relativize(below).getNameCount() <= Projects.MAX_DEPTH;
        return OF_TOOLS.matcher(variable).matches()
                || namesIt.test(script)
                || SourceTree.files(folder, isEntered).anyMatch(readsIt);
    }
}
