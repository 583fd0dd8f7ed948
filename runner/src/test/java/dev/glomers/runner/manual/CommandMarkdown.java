package dev.glomers.runner.manual;

import static dev.glomers.runner.manual.GeneratedSection.code;
import static dev.glomers.runner.manual.GeneratedSection.described;
import static dev.glomers.runner.manual.GeneratedSection.paragraph;
import static dev.glomers.runner.manual.GeneratedSection.table;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.common.HelpText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Converts the parts of picocli's model to Markdown, and fails if a part has no description. */
final class CommandMarkdown {
    private static final String DEFAULT = " Default: ";

    /** Matches a code span, which stays as it is, or a bare flag, or the path of a page of the manual. */
    private static final Pattern MARKUP = Pattern.compile("`[^`]*`|(--[a-z][a-z0-9-]*)|docs/([\\w/-]+\\.md)");

    private static final Set<Class<?>> INTEGERS = Set.of(int.class, long.class, Integer.class, Long.class);
    private static final Map<String, String> TYPES_BY_PLACEHOLDER =
            Map.of("TIME", "duration", "SIZE", "size", "FRACTION", "fraction", "DIR", "directory", "FILE", "file");

    private CommandMarkdown() {}

    /** Returns the synopsis, the description, the examples and the arguments of a command. */
    static String introduction(CommandSpec command) {
        StringBuilder text = new StringBuilder("```text\n" + HelpText.synopsis(command) + "\n```\n\n");
        for (String prose : HelpText.paragraphs(command.usageMessage().description())) {
            text.append(paragraph(markdown(described(command.qualifiedName(), prose))));
        }
        if (!HelpText.examples(command).isEmpty()) {
            text.append("```sh\n").append(HelpText.examples(command)).append("\n```\n\n");
        }
        List<List<String>> rows = HelpText.arguments(command).stream()
                .map(argument -> List.of(code(HelpText.label(argument)), markdown(description(argument))))
                .toList();
        return text + (rows.isEmpty() ? "" : table(List.of("argument", "description"), rows));
    }

    static String summary(CommandSpec command) {
        return HelpText.paragraphs(command.usageMessage().description()).get(0);
    }

    static String flags(List<OptionSpec> flags) {
        List<List<String>> rows = new ArrayList<>();
        for (OptionSpec flag : flags) {
            String[] textAndDefault = description(flag).split(DEFAULT, 2);
            String defaultValue = textAndDefault.length == 2 ? textAndDefault[1].replaceFirst("\\.$", "") : "";
            if (defaultValue.isEmpty() && flag.type().isEnum()) {
                defaultValue = Objects.toString(flag.initialValue(), "");
            }
            rows.add(List.of(
                    code(HelpText.label(flag)),
                    type(flag) + (flag.isMultiValue() ? ", repeatable" : ""),
                    defaultValue.matches("[^ `]+") ? code(defaultValue) : markdown(defaultValue),
                    markdown(textAndDefault[0])));
        }
        return rows.isEmpty() ? "" : table(List.of("flag", "type", "default", "description"), rows);
    }

    /** Returns the names of flags, separated by commas. */
    static String names(List<OptionSpec> flags) {
        return flags.stream().map(flag -> code(flag.longestName())).collect(Collectors.joining(", "));
    }

    static String exitCodes(CommandSpec command) {
        List<List<String>> rows = new ArrayList<>();
        command.usageMessage()
                .exitCodeList()
                .forEach((code, meaning) -> rows.add(List.of(code, described("The exit code " + code, meaning))));
        return table(List.of("code", "meaning"), rows);
    }

    static String description(ArgSpec entry) {
        String name = entry.command().qualifiedName() + " " + HelpText.label(entry);
        return described(name, String.join(" ", entry.description()));
    }

    private static String type(OptionSpec flag) {
        if (flag.arity().max() == 0) {
            return "switch";
        }
        if (flag.type().isEnum()) {
            return Stream.of(flag.type().getEnumConstants())
                    .map(constant -> code(constant.toString()))
                    .collect(Collectors.joining(", "));
        }
        if (INTEGERS.contains(flag.type())) {
            return "integer";
        }
        return TYPES_BY_PLACEHOLDER.getOrDefault(flag.paramLabel(), "string");
    }

    private static String markdown(String help) {
        return MARKUP.matcher(help).replaceAll(match -> {
            String replacement = match.group(1) != null ? code(match.group(1)) : match.group();
            return Matcher.quoteReplacement(match.group(2) != null ? link(match.group(2)) : replacement);
        });
    }

    /** Links to a page under the title that it has in the manual's table of contents. */
    private static String link(String page) {
        try {
            String contents = Files.readString(Path.of("../docs/README.md"));
            Matcher entry = Pattern.compile("(?m)^- (\\[.*])\\(" + Pattern.quote(page) + "\\)")
                    .matcher(contents);
            assertTrue(entry.find(), "A help text refers to docs/" + page + ", which is no page of the manual.");
            return entry.group(1) + "(" + Path.of("reference").relativize(Path.of(page)) + ")";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
