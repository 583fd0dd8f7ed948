import dev.glomers.bench.input.compose.ComposeSystem;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.runner.cli.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/**
 * For measurements/measure compose-files: runs glomers init and a dry run for each project, and prints a line of JSON with their
 * output and the translated services. One JVM serves all projects. The first argument is a directory for the experiments.
 */
final class ReadProjects {
    private ReadProjects() {}

    public static void main(String[] arguments) throws IOException {
        for (int i = 1; i < arguments.length; i++) {
            String project = arguments[i];
            Path experiment = Path.of(arguments[0], "project-" + i + ".yaml");
            StringWriter init = new StringWriter();
            StringWriter dryRun = new StringWriter();
            boolean isAccepted = glomers(init, "init", project, experiment.toString(), "--openapi=none")
                    && glomers(dryRun, "run", experiment.toString(), "--dry-run", "--results", arguments[0]);
            System.out.println(JsonMapper.shared()
                    .writeValueAsString(Map.of(
                            "accepted", isAccepted,
                            "init", init.toString(),
                            "dryRun", dryRun.toString(),
                            "services", isAccepted ? services(experiment) : Map.of())));
        }
    }

    private static boolean glomers(StringWriter output, String... arguments) {
        PrintWriter writer = new PrintWriter(output, true);
        return Main.commandLine(writer, writer).execute(arguments) == 0;
    }

    private static Object services(Path experiment) throws IOException {
        Yaml.Mapping root = (Yaml.Mapping) new YamlReader(new Problems(experiment.toString()))
                .read(Files.readString(experiment))
                .orElseThrow();
        Yaml compose = root.get("compose").orElseThrow();
        return plain(ComposeSystem.read(compose, root.get("services"), experiment.getParent(), Map.of(), keys -> List.of())
                .services());
    }

    private static Object plain(Yaml tree) {
        if (tree instanceof Yaml.Mapping map) {
            Map<String, Object> entries = new LinkedHashMap<>();
            map.entries().forEach((key, entry) -> entries.put(key, plain(entry.value())));
            return entries;
        }
        return tree instanceof Yaml.Sequence list
                ? list.items().stream().map(ReadProjects::plain).toList()
                : ((Yaml.Scalar) tree).text().replace("$$", "$");
    }
}
