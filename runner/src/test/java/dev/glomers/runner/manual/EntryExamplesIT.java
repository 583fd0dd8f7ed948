package dev.glomers.runner.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.input.lookup.WrittenWorkloads;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.recording.Recording;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.history.Op;
import dev.glomers.runner.cli.help.Descriptions;
import dev.glomers.wire.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.node.ObjectNode;

/** Runs the examples that {@code glomers help} shows for checks and faults, and records those of the workloads. */
final class EntryExamplesIT {
    private static final Path MESSAGES = Path.of("src/main/resources/dev/glomers/runner/cli/help/messages.txt");
    private static final Descriptions FAULTS = Descriptions.ofFaults();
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

    static List<String> checks() {
        return CheckDescriptions.names();
    }

    private static String example(String check) {
        return "workload:\n" + CheckDescriptions.of(check).text("example").indent(2);
    }

    /** A valid verdict shows that the reader accepts the example, and that the example has the evidence it needs. */
    @ParameterizedTest
    @MethodSource("checks")
    void theExampleOfEachCheckPassesWithItsExampleNode(String check) {
        assertTrue(example(check).matches("(?s).*\n  check: \\{?" + check + "[:\n].*"), example(check));
        NamedWorkload workload =
                WrittenWorkloads.installed().ofText(check, check + ".yaml", example(check), Path.of(""));
        Map<TestOption, String> options = Map.of(TestOption.RATE, "20", TestOption.TIME_LIMIT, "5");
        String node = CheckDescriptions.of(check).text("node");

        ExampleNodes.assertValid(Session.run(ExampleNodes.plan(workload, node, 1, 3, options), Optional.empty()));
    }

    @ParameterizedTest
    @EnumSource
    void theScenarioOfEachFaultBeginsAndEndsThatFault(Fault fault) {
        Scenario scenario =
                Scenario.read(fault.label(), FAULTS.get(fault.label()).text("scenario"));
        TestPlan plan = ExampleNodes.plan(WorkloadLoader.find("leader", Path.of("")), "leader", 3, 3, Map.of());

        List<String> ops = Session.run(plan, Optional.of(scenario)).historyOrEmpty().nemesisOps().stream()
                .map(Op::f)
                .distinct()
                .toList();

        assertEquals(List.of(fault.begins(), fault.ends()), ops);
    }

    @Test
    void eachWorkloadPassesWithItsExampleNodeAndHasTheMessagesOfItsEntry() throws IOException {
        StringBuilder messages = new StringBuilder(
                "# A request and its response for each built-in workload. EntryExamplesIT records them with -Dgolden=write.\n");
        Descriptions workloads = Descriptions.ofWorkloads();
        for (String name : Workloads.builtInNames()) {
            Map<String, Sample> samples = samples(run(name, workloads.get(name)));
            assertEquals(
                    samples.keySet(),
                    new TreeSet<>(workloads.get(name).get("requests").keys()),
                    name);
            samples.forEach((type, sample) ->
                    messages.append("%s %s => %s ← %s\n".formatted(name, type, sample.request, sample.response)));
        }
        if ("write".equals(System.getProperty("golden"))) {
            Files.writeString(MESSAGES, messages);
        }
        assertEquals(messages.toString(), Files.readString(MESSAGES), "Run this test with -Dgolden=write.");
    }

    private static Recording run(String name, Descriptions described) {
        Map<TestOption, String> options = new EnumMap<>(TestOption.class);
        options.put(TestOption.RATE, "30");
        options.put(TestOption.TIME_LIMIT, "8");
        if (described.has("flags")) {
            String[] words = described.text("flags").split(" ", -1);
            for (int i = 0; i < words.length; i += 2) {
                options.put(TestOption.of(words[i].substring("--".length())).orElseThrow(), words[i + 1]);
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
