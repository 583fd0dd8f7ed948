package dev.glomers.runner.init.api;

import dev.glomers.bench.support.yaml.Location;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.checkers.history.ForeignEncoding;
import dev.glomers.checkers.history.TextFile;
import dev.glomers.checkers.text.ControlCharacters;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Reads the large files that describe an application, within limits. Each mistake is a {@link UserError}. */
public final class Documents {
    public static final int MAX_DEPTH = 200;
    public static final int MAX_TOKENS = 5_000_000;

    private static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(MAX_DEPTH)
                            .maxTokenCount(MAX_TOKENS)
                            .maxStringLength(Integer.MAX_VALUE)
                            .build())
                    .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
                    .build())
            .build();

    private Documents() {}

    public static String text(Path file, int maxMebibytes) {
        String name = name(file);
        String expected = "a readable file of at most " + maxMebibytes + " MiB";
        try {
            return TextFile.read(file, maxMebibytes << 20);
        } catch (ForeignEncoding e) {
            throw mistake(name, new Location(e.line(), e.column()), e.found(), "UTF-8; " + ForeignEncoding.FIX);
        } catch (TextFile.Unsuitable e) {
            throw UserError.badValue(name, e.getReason(), expected);
        } catch (NoSuchFileException e) {
            throw UserError.badValue(name, "no such file", expected);
        } catch (IOException e) {
            throw UserError.badValue(
                    name, Files.isDirectory(file) ? "a directory" : "a file that cannot be read", expected);
        }
    }

    /** The name of a file in messages. */
    public static String name(Path file) {
        Path here = Path.of("").toAbsolutePath();
        return (file.startsWith(here) && !file.equals(here) ? here.relativize(file) : file).toString();
    }

    /** An error quotes at most one character of the text, which may hold credentials. */
    public static JsonNode json(String name, String text) {
        return parsed(name, text, () -> MAPPER.readTree(text));
    }

    /** Reads any number of values, such as one in each line. */
    public static List<JsonNode> jsonSequence(String name, String text) {
        return parsed(
                name,
                text,
                () -> MAPPER.readerFor(JsonNode.class)
                        .<JsonNode>readValues(text)
                        .readAll());
    }

    private static <T> T parsed(String name, String text, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (StreamConstraintsException e) {
            throw UserError.badValue(
                    name,
                    "JSON beyond the limits",
                    "at most " + MAX_DEPTH + " levels and " + Plural.of(MAX_TOKENS, "token")
                            + ", and no huge name or number");
        } catch (JacksonException e) {
            TokenStreamLocation location = e.getLocation();
            int index = location == null ? 0 : (int) Math.max(0, Math.min(text.length(), location.getCharOffset()));
            String found = e instanceof UnexpectedEndOfInputException || index == text.length()
                    ? "the file's end within a value"
                    : "an unexpected " + shown(text.codePointAt(index));
            throw mistake(
                    name, Location.of(text, index), found, "JSON; check the commas, quotes and brackets up to here");
        }
    }

    private static String shown(int character) {
        return character > ' ' && character <= '~'
                ? Character.toString(character)
                : String.format(Locale.ROOT, "character U+%04X", character);
    }

    /** The missing node if the text is no JSON. */
    public static JsonNode jsonOrMissing(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JacksonException e) {
            return MissingNode.getInstance();
        }
    }

    public static UserError mistake(String name, Location at, String found, String expected) {
        return new UserError(new Problem(name, at, "", found, expected, "").toString());
    }

    /** A part of a document, made safe and short enough for a message. */
    public static String quoted(String text) {
        return ControlCharacters.escapedOnOneLine(Cut.at(text, 100), UnaryOperator.identity());
    }
}
