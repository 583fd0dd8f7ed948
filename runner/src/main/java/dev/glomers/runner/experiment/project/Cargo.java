package dev.glomers.runner.experiment.project;

import dev.glomers.runner.support.SharedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Builds a workspace. Cargo's own messages name the executables, wherever its settings put them. */
final class Cargo implements BuildTool {
    private static final String MANIFEST = "Cargo.toml";
    private static final String MESSAGES = Project.PROGRAMS + "/cargo.json";
    private static final Pattern WORKSPACE = Pattern.compile("(?m)^\\[workspace[].]");

    @Override
    public String executable() {
        return "cargo";
    }

    @Override
    public List<String> buildFiles() {
        return List.of(MANIFEST);
    }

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
    public List<String> calls(Project project) {
        return List.of("build -q --release --workspace --message-format=json-render-diagnostics >" + MESSAGES);
    }

    @Override
    public List<Product> products(Project project) throws IOException {
        List<Product> products = new ArrayList<>();
        for (String line : Files.readAllLines(project.root().resolve(MESSAGES))) {
            // A procedural macro can print other lines.
            JsonNode message = JsonMapper.shared().readTree(line.startsWith("{\"reason\":") ? line : "{}");
            if (message.path("executable").isString()) {
                Path built = Path.of(message.path("executable").stringValue());
                Path crate =
                        Path.of(message.path("manifest_path").stringValue()).resolveSibling("");
                // Cargo resolves symbolic links, but the user's path may have some.
                Path origin = project.root().resolve(project.root().toRealPath().relativize(crate));
                products.add(new Product(
                        SourceTree.name(built), origin, file -> SharedFiles.write(file, Files.readAllBytes(built))));
            }
        }
        return products;
    }
}
