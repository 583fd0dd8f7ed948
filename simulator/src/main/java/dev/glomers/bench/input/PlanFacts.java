package dev.glomers.bench.input;

import dev.glomers.bench.input.secret.Checksum;
import dev.glomers.bench.plan.DatedInputs;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.support.Digest;
import dev.glomers.bench.support.json.JsonTexts;
import dev.glomers.bench.support.json.RecordWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.apache.commons.codec.digest.DigestUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Names all that a test's plan decides, so that two plans can be compared fact by fact. No fact shows a secret. */
public record PlanFacts(PreparedTest test) {
    /** The setting for the program, the arguments and the directory of a node that is no service. */
    public static final String COMMAND = "the command of the node";
    /** The setting for the seed. */
    public static final String SEED = "the test's seed";

    /**
     * The options that are not at their defaults, the seed, the workload and the nodes.
     *
     * @param anchor paths in the project around this directory count relative to it
     * @param relocation replaces the paths in a text that differ between two runs of the same test
     */
    public SortedMap<String, String> settings(Path anchor, UnaryOperator<String> relocation) {
        TestPlan plan = test.plan();
        SortedMap<String, String> facts = new TreeMap<>();
        plan.values().forEach((option, value) -> facts.put(option.label(), value));
        facts.put(TestOption.NODE_COUNT.label(), Integer.toString(plan.nodes().size()));
        facts.put(TestOption.CONCURRENCY.label(), Integer.toString(plan.concurrency()));
        facts.put(SEED, Long.toString(plan.seed()));
        test.scenario().ifPresent(scenario -> facts.put("the scenario", Digest.of(scenario.text())));

        PathWriter paths = new PathWriter(anchor.resolve(SavedStores.PLAN));
        ObjectNode json = savedForm(paths, relocation);
        facts.put("the workload", Digest.of(json.path("workload").toString()));
        json.path(StoredSecrets.KEY)
                .forEach(secrets -> addChecksums("the value of ", secrets.path("checksums"), facts));
        json.path("services")
                .forEachEntry((service, keys) -> addChecksums("in the service " + service + ", the key ", keys, facts));
        for (int i = 0; i < plan.roles().size(); i++) {
            Role role = plan.roles().get(i);
            ObjectNode saved = (ObjectNode) json.path("roles").path(i);
            if (saved.path("launch") instanceof ObjectNode launch) {
                launch.remove("environment");
            }
            // The node count has its own fact.
            if (plan.roles().size() == 1) {
                saved.remove("nodes");
            }
            facts.put(isService(role) ? "the service " + role.name() : COMMAND, Digest.of(saved.toString()));
            if (role.launch() instanceof Launch.AsProcess process) {
                process.environment()
                        .forEach((name, value) -> facts.put(
                                variable(name, role),
                                Digest.marked(Checksum.ofSecret(paths.text(relocation.apply(value))))));
            }
        }
        return facts;
    }

    /** The plan as a store has it, so that a new part of a launch or a workload needs no line here. */
    private ObjectNode savedForm(PathWriter paths, UnaryOperator<String> relocation) {
        ObjectNode json = RecordWriter.write(SavedPlan.forStore(test.plan(), Optional.empty()));
        StoredSecrets.hide(json, test.plan());
        JsonTexts.replace(json, "roles", (key, text) -> relocation.apply(text));
        PlanPaths.makeRelative(json, paths);
        return json;
    }

    /**
     * A digest of all that decides the test apart from its files. Unlike the {@link #settings}, it has absolute paths and whole
     * secrets, so no change can escape it.
     */
    public String digest(UnaryOperator<String> relocation) {
        TestPlan plan = DatedInputs.chooseDate(test.plan());
        ObjectNode json = RecordWriter.write(SavedPlan.forStore(plan, Optional.empty()));
        json.remove(List.of("origin", "fingerprints"));
        json.put("planned date", test.plan().value(TestOption.DATE));
        json.put("scenario", test.scenario().map(Scenario::text).orElse(""));
        json.put("inherited", inherited().toString());
        return DigestUtils.sha256Hex(relocation.apply(json.toString()));
    }

    private static void addChecksums(String prefix, JsonNode checksums, SortedMap<String, String> facts) {
        checksums.forEachEntry((name, checksum) -> facts.put(prefix + name, Digest.marked(checksum.asString())));
    }

    /** The private checksums of the variables that the nodes get from this process. Services in images get none. */
    public SortedMap<String, String> inheritedVariables() {
        SortedMap<String, String> variables = inherited();
        variables.replaceAll((name, value) -> Digest.marked(Checksum.ofSecret(value)));
        return variables;
    }

    private SortedMap<String, String> inherited() {
        SortedMap<String, String> variables = new TreeMap<>();
        for (Role role : test.plan().nodeRoles()) {
            if (role.launch() instanceof Launch.AsProcess process
                    && process.container().isEmpty()) {
                variables.putAll(process.command().inheritedVariables());
            }
        }
        return variables;
    }

    /** The jar of a workload that is a Java class. The definition of any other is among the settings. */
    public Optional<Path> workloadJar() {
        return WorkloadFiles.file(test.plan().workload().flag())
                .filter(file -> test.plan().workload().definition().isEmpty())
                .map(Path::of);
    }

    /** The files that the nodes probably use, for those that the tracer does not watch. */
    public List<Path> probableFiles() {
        List<Path> files = new ArrayList<>();
        for (Role role : test.plan().nodeRoles()) {
            if (role.launch() instanceof Launch.AsProcess process) {
                files.addAll(ProgramFiles.loadedBy(process, test.plan()).paths());
                files.addAll(ProgramFiles.builtInto(role.name(), process, test.plan())
                        .paths());
            }
        }
        return files;
    }

    /** Whether some nodes run in an image, where the tracer lists no files. */
    public boolean hasImages() {
        return test.plan().nodeRoles().stream()
                .anyMatch(role -> role.launch() instanceof Launch.AsProcess process
                        && process.container().isPresent());
    }

    private static String variable(String name, Role role) {
        return "the variable " + name + (isService(role) ? " of the service " + role.name() : "");
    }

    private static boolean isService(Role role) {
        return !role.name().equals(Role.DEFAULT_NAME);
    }
}
