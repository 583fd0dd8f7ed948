package dev.glomers.runner.manual;

import static dev.glomers.runner.manual.GeneratedSection.code;
import static dev.glomers.runner.manual.GeneratedSection.paragraph;
import static dev.glomers.runner.manual.GeneratedSection.table;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.workload.WorkloadLoader;
import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.recording.Recording;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.wire.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/**
 * Generates docs/node-protocol.md from the list of workloads and from workloads.yaml. Each workload must
 * be valid with the example node that the page names, and the page shows messages from that test.
 */
final class BuiltInWorkloadsPageIT {
    private static final String PAGE = "node-protocol.md";
    private static final Descriptions WORKLOADS = Descriptions.beside(Workloads.class, "workloads.yaml");
    private static final int NODES = 3;

    /** A request of a client with the response that acknowledged it, as JSON without message ids. */
    private record Sample(String request, String response) {
        private static final Pattern EMPTY_VALUE = Pattern.compile("\\[]|\\{}|null");
        private static final int GOOD_LENGTH = 110;

        /** A sample is clearest if its response has data, and if it is short but not trivial. */
        static final Comparator<Sample> CLEAREST_FIRST = Comparator.comparing(
                        (Sample sample) -> EMPTY_VALUE.matcher(sample.response).find())
                .thenComparing(sample -> Math.abs(sample.request.length() + sample.response.length() - GOOD_LENGTH));
    }

    @Test
    void theOverviewHasARowForEachWorkload() throws IOException {
        WORKLOADS.ofExactly(Workloads.builtInNames());
        List<List<String>> rows = new ArrayList<>();
        for (String name : Workloads.builtInNames()) {
            Descriptions described = WORKLOADS.get(name);
            rows.add(List.of(
                    Prose.link("", name),
                    described.sentences("summary"),
                    Workloads.isOnlyOurs(name) ? "no" : "yes",
                    code(described.text("node"))));
        }
        List<String> header = List.of("workload", "what must hold", "on Maelstrom", "example node");
        GeneratedSection.check(PAGE, "overview", table(header, rows));
    }

    @Test
    void eachWorkloadHasASectionAndPassesWithItsExampleNode() throws IOException {
        StringBuilder ofMaelstrom = new StringBuilder();
        StringBuilder ofGlomers = new StringBuilder();
        for (String name : Workloads.builtInNames()) {
            (Workloads.isOnlyOurs(name) ? ofGlomers : ofMaelstrom).append(section(name));
        }
        GeneratedSection.check(PAGE, "workloads of Maelstrom", ofMaelstrom.toString());
        GeneratedSection.check(PAGE, "workloads of Glomers", ofGlomers.toString());
    }

    private static String section(String name) {
        Descriptions described = WORKLOADS.get(name);
        Map<String, Sample> samples = samples(run(name, described));
        Descriptions requests = described.get("requests").ofExactly(samples.keySet());
        List<String> duties = new ArrayList<>();
        StringBuilder messages = new StringBuilder();
        for (String type : requests.keys()) {
            Sample sample = samples.get(type);
            assertNotNull(sample);
            duties.add(code(type) + ": " + requests.sentences(type));
            messages.append("→ " + sample.request + "\n← " + sample.response + "\n");
        }
        return "### " + name + "\n\n"
                + described.paragraphs("text")
                + Prose.bullets(duties)
                + Prose.block("text", messages.toString())
                + paragraph(facts(name, described));
    }

    private static String facts(String name, Descriptions described) {
        List<String> checks = described.list("checks");
        assertTrue(CheckDescriptions.names().containsAll(checks), name + " names an unknown check: " + checks);
        List<String> links =
                checks.stream().map(check -> Prose.link("checks.md", check)).toList();
        String facts = (checks.size() == 1 ? "The check is " : "The checks are ") + Prose.series(links, "and") + ". ";

        List<String> options = described.list("options");
        options.forEach(BuiltInWorkloadsPageIT::option);
        if (!options.isEmpty()) {
            facts += "The workload depends on the " + (options.size() == 1 ? "option " : "options ")
                    + Prose.series(Prose.codeSpans(options), "and") + ". ";
        }
        if (Workloads.isOnlyOurs(name)) {
            facts += "[" + name + ".yaml](../../bench/src/main/resources/dev/glomers/bench/input/workload/" + name
                    + ".yaml) defines the workload. ";
        }
        return facts + (described.has("flags") ? "The example node needs " + code(described.text("flags")) + "." : "");
    }

    private static TestOption option(String label) {
        return Arrays.stream(TestOption.values())
                .filter(option -> option.label().equals(label))
                .findFirst()
                .orElseThrow(() -> new AssertionError("workloads.yaml names the unknown option " + label));
    }

    private static Recording run(String name, Descriptions described) {
        Map<TestOption, String> options = new EnumMap<>(TestOption.class);
        options.put(TestOption.RATE, "30");
        options.put(TestOption.TIME_LIMIT, "8");
        if (described.has("flags")) {
            String[] words = described.text("flags").split(" ", -1);
            for (int i = 0; i < words.length; i += 2) {
                options.put(option(words[i].substring("--".length())), words[i + 1]);
            }
        }
        int clients = Math.max(NODES, WorkloadFactory.clientGroup(name, NODES));
        NamedWorkload workload = WorkloadLoader.find(name, Path.of(""));
        Recording run = new Recording().withMessages();
        ExampleNodes.assertValid(Session.run(
                ExampleNodes.plan(workload, described.text("node"), NODES, clients, options),
                Optional.of(Scenario.read(name, "seed 1")),
                run));
        return run;
    }

    /** Returns the clearest sample for each type of request. */
    private static Map<String, Sample> samples(Recording run) {
        Map<String, Message> lastRequestByClient = new TreeMap<>();
        Map<String, Sample> samples = new TreeMap<>();
        for (MessageJournal.Message sent : run.messages().messages()) {
            if (!sent.packet().involvesClient()) {
                continue;
            }
            Message message = sent.packet().message();
            if (message.inReplyTo().isEmpty()) {
                lastRequestByClient.put(message.src(), message);
                continue;
            }
            Message request = lastRequestByClient.get(message.dest());
            if (request != null
                    && request.msgId().equals(message.inReplyTo())
                    && !message.type().equals("error")) {
                samples.merge(
                        request.type(),
                        new Sample(json(request), json(message)),
                        (old, next) -> Sample.CLEAREST_FIRST.compare(next, old) < 0 ? next : old);
            }
        }
        return samples;
    }

    private static String json(Message message) {
        ObjectNode body = message.body().objectNode().put("type", message.type());
        body.setAll(message.body());
        return body.remove(List.of("msg_id", "in_reply_to")).toString();
    }
}
