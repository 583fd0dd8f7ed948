package dev.glomers.runner.report.hunt;

import dev.glomers.checkers.text.Listing;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.DirectoryName;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.report.CellFiles;
import dev.glomers.runner.report.command.FailureHints;
import dev.glomers.runner.report.command.RerunCommands;
import dev.glomers.runner.report.command.TestHints;
import dev.glomers.runner.report.format.SafeText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A find of a hunt, with what the report shows of it. Texts are empty if there is nothing to show. */
public record ReportedFailure(HuntRecord hunt, HuntFailure find) {

    /** The page does not show longer scenarios. */
    private static final int MAX_LINES = 100;

    private static final int MAX_EXPLANATION_LENGTH = 2000;
    /** Texts that need no quotes in YAML. */
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9 ._,=<>/()%+*-]*(?<! )");

    public String title() {
        List<String> names = new ArrayList<>(find.names());
        others().forEach(other -> names.removeAll(other.find.names()));
        return find.cell() + ": " + String.join("; ", names);
    }

    public String met() {
        long tests = hunt.cells().stream()
                .filter(tally -> tally.cell().id().equals(find.cell()))
                .mapToLong(HuntRecord.Tally::testCount)
                .sum();
        return "Found in %s of %s, first with seed %s"
                .formatted(UnitFormat.count(hunt.count(find)), Plural.of(tests, "test"), find.seed());
    }

    public String explanation() {
        return SafeText.at(Listing.without(find.explanation()), MAX_EXPLANATION_LENGTH);
    }

    /** The part of the explanation that needs a fixed-width font. */
    public String listing() {
        return SafeText.visible(String.join("\n", Listing.in(find.explanation())));
    }

    /** The further failures of the same test that have explanations of their own. */
    public List<ReportedFailure> others() {
        return find.otherExplanations().entrySet().stream()
                .map(other -> new ReportedFailure(
                        hunt, find.about(find.failure(), List.of(other.getKey()), other.getValue(), Map.of())))
                .toList();
    }

    /** Whether or how often the failure reproduced. Empty for a test in virtual time that was never replayed. */
    public String again() {
        return find.again() == null && !find.isVirtual()
                ? "The test ran on the real clock, and the hunt did not try to reproduce the failure."
                : SafeText.visible(find.repetition());
    }

    /** The addresses of the most useful files of the test, by description. */
    public Map<String, String> evidence() {
        Map<String, String> links = new LinkedHashMap<>();
        for (CellFiles.Link link : CellFiles.links(file(""))) {
            if (!link.meaning().isEmpty()) {
                links.put(link.meaning(), address("") + "/" + link.path());
            }
        }
        return links;
    }

    private Path file(String ending) {
        return hunt.findsFolder().resolve(find.name() + ending);
    }

    /**
     * The address of a file of the shortened test: {@code .svg} for its picture, {@code .html} for its space-time
     * diagram.
     */
    public String address(String ending) {
        return hunt.findsFolder().getFileName() + "/" + DirectoryName.encoded(find.name() + ending);
    }

    /** The shortened test as text, unless it is long. */
    public String scenario() {
        // If the file has been deleted, the find's second command can still repeat the whole test.
        return Optional.ofNullable(find.small())
                .flatMap(small -> IfReadable.get(() -> Files.readString(file(".txt"))))
                .filter(scenario -> scenario.lines().count() <= MAX_LINES)
                .map(SafeText::visible)
                .orElse("");
    }

    /** The commands that run it again, by description. */
    public Map<String, String> commands() {
        Map<String, String> commands = new LinkedHashMap<>();
        if (find.small() != null) {
            commands.put("The shrunk test", TestHints.replay(file(".txt")));
        }
        for (HuntFailure.Other other : find.others()) {
            commands.put(
                    "Shrunk to " + other.size() + " for " + other.signature(),
                    TestHints.replay(file(find.endingOfOther(other) + ".txt")));
        }
        commands.put(
                find.isVirtual()
                        ? "The original test" + (find.mayReproduce() ? "" : ", whose result may differ")
                        : "The same requests and faults as in the original test, in real time, where the result may"
                                + " differ",
                RerunCommands.of(hunt.manifest(), find, hunt.directory()));
        FailureHints.of(find, hunt.findsFolder()).forEach(hint -> commands.put(hint.purpose(), hint.command()));
        return commands;
    }

    /** The entries for known-failures.yaml. */
    public String entry() {
        LocalDate since = hunt.manifest().run().start().atZone(ZoneOffset.UTC).toLocalDate();
        String key = hunt.keyOfKnownFailure();
        return find.names().stream()
                .map(signature -> "- cell: %s%n  %s: %s%n  why: the reason, or a link to it%n  since: %s%n"
                        .formatted(yaml(find.cell()), key, yaml(signature), since))
                .collect(Collectors.joining());
    }

    private static String yaml(String text) {
        String escaped = text.replace("\\", "\\\\").replace("\"", "\\\"");
        return PLAIN.matcher(text).matches() ? text : "\"" + escaped + "\"";
    }
}
