package dev.glomers.runner.init.api.openapi;

import dev.glomers.bench.support.yaml.Location;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.init.api.Documents;
import dev.glomers.runner.init.api.Values;
import dev.glomers.runner.support.UserError;
import java.math.BigDecimal;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Parses a description's YAML into a JSON tree. Unlike the reader of experiments, it keeps no positions, so that it can
 * read tens of megabytes, and it tolerates tags and duplicate keys.
 */
final class YamlTree {
    private static final int MAX_ALIASED_VALUES = 1_000_000;
    private static final int MAX_ALIASED_CHARACTERS = 50_000_000;
    /** The parser copies a long scalar each time that it refills its buffer. */
    private static final int MAX_BUFFER = 1 << 20;

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Pattern INTEGER = Pattern.compile("[-+]?(0|[1-9]\\d{0,17})");
    private static final Pattern FRACTION =
            Pattern.compile("[-+]?((0|[1-9]\\d{0,40})(\\.\\d{0,40})?|\\.\\d{1,40})([eE][-+]?\\d{1,3})?");
    /** YAML forbids these, but text that was decoded with the wrong encoding has them. */
    private static final Pattern UNPRINTABLE =
            Pattern.compile("[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x9f\\ufffe\\uffff]");
    /** YAML allows tabs between values and at the end of a line, but the parser does not. */
    private static final Pattern SEPARATING_TABS = Pattern.compile("(?m)(?<=\\S) *+\\t[ \\t]*+");
    /** The parser refuses an indented empty line at the beginning of a block scalar. */
    private static final Pattern BLANK_LINE = Pattern.compile("\\n[ \\t]++(?=[\\r\\n]|\\z)");

    /** Text from a web page has other blanks than spaces before a key or after it. */
    private static final Pattern PASTED_BLANK = Pattern.compile("[ -]*+([\\w$/{}.'\"+-]++:)?[\\p{Zs}\\u200b&&[^ ]]");

    private final String name;
    private final Iterator<Event> events;
    private final Map<String, JsonNode> anchors = new LinkedHashMap<>();
    private int tokens;
    private int aliasedValues;
    private long aliasedCharacters;

    private YamlTree(String name, String text) {
        this.name = name;
        LoadSettings settings = LoadSettings.builder()
                .setCodePointLimit(Integer.MAX_VALUE)
                .setBufferSize(Math.min(MAX_BUFFER, text.length() + 1))
                .build();
        events = new Parse(settings).parseString(text).iterator();
    }

    /** The first document of the text. */
    static JsonNode parse(String name, String text) {
        String plain = UNPRINTABLE.matcher(text).replaceAll("\ufffd");
        plain = BLANK_LINE.matcher(plain).replaceAll("\n");
        if (plain.contains("\t")) {
            plain = SEPARATING_TABS.matcher(plain).replaceAll(" ");
        }
        try {
            return new YamlTree(name, plain).document();
        } catch (YamlEngineException e) {
            throw syntaxError(name, plain, e);
        } catch (NumberFormatException e) {
            throw UserError.badValue(name, "an escape or a directive with a number out of bounds", "YAML");
        }
    }

    private static UserError syntaxError(String name, String text, YamlEngineException error) {
        Problems problems = new Problems(name);
        new YamlReader(problems).refuse(error, text);
        Problem problem = problems.inOrder().get(0);
        // The parser may notice a pasted blank only in the next line.
        for (int line = Math.max(1, problem.at().line() - 1);
                line <= problem.at().line();
                line++) {
            Matcher blank =
                    PASTED_BLANK.matcher(text.lines().skip(line - 1).findFirst().orElse(""));
            if (blank.lookingAt()) {
                return pastedBlank(name, new Location(line, blank.end()));
            }
        }
        return new UserError(problem.toString());
    }

    private static UserError pastedBlank(String name, Location at) {
        return Documents.mistake(name, at, "a no-break space or a similar blank", "an ordinary space");
    }

    private JsonNode document() {
        while (events.hasNext()) {
            if (events.next() instanceof NodeEvent first) {
                JsonNode root = value(first, 1);
                // The parser reports text after the root only when it looks for the next document.
                events.next();
                events.next();
                return root;
            }
        }
        return MissingNode.getInstance();
    }

    private JsonNode value(NodeEvent event, int depth) {
        limit(++tokens, Documents.MAX_TOKENS, "keys and values", event);
        limit(depth, Documents.MAX_DEPTH, "levels", event);
        if (event instanceof AliasEvent alias) {
            return aliased(alias, depth);
        }
        JsonNode value;
        if (event instanceof ScalarEvent scalar) {
            value = scalar(scalar);
        } else {
            value = event instanceof MappingStartEvent ? mapping(depth) : sequence(depth);
        }
        event.getAnchor().ifPresent(anchor -> anchors.put(anchor.getValue(), value));
        return value;
    }

    private JsonNode aliased(AliasEvent alias, int depth) {
        String anchor = alias.getAlias().getValue();
        JsonNode value = anchors.get(anchor);
        if (value == null) {
            throw Documents.mistake(
                    name,
                    location(alias),
                    "the alias *" + Documents.quoted(anchor),
                    "an anchor of that name whose value ends above");
        }
        countAliased(value, depth, alias);
        return value;
    }

    /** The values behind an alias count each time, since later steps visit them each time. */
    private void countAliased(JsonNode value, int depth, AliasEvent alias) {
        aliasedCharacters += Values.text(value).length();
        limit(++aliasedValues, MAX_ALIASED_VALUES, "values behind aliases", alias);
        limit(aliasedCharacters, MAX_ALIASED_CHARACTERS, "characters behind aliases", alias);
        limit(depth, Documents.MAX_DEPTH, "levels", alias);
        value.forEach(child -> countAliased(child, depth + 1, alias));
    }

    private JsonNode sequence(int depth) {
        ArrayNode items = NODES.arrayNode();
        while (events.next() instanceof NodeEvent item) {
            items.add(value(item, depth + 1));
        }
        return items;
    }

    private JsonNode mapping(int depth) {
        ObjectNode fields = NODES.objectNode();
        while (events.next() instanceof NodeEvent keyEvent) {
            refusePastedBlank(keyEvent);
            JsonNode keyNode = value(keyEvent, depth + 1);
            String key = keyEvent instanceof ScalarEvent scalar ? scalar.getValue() : Values.text(keyNode);
            NodeEvent valueEvent = (NodeEvent) events.next();
            if (location(valueEvent).line() > location(keyEvent).line() && !key.equals("description")) {
                refusePastedBlank(valueEvent);
            }
            JsonNode value = value(valueEvent, depth + 1);
            if (key.equals("<<")) {
                (value.isArray() ? value.valueStream() : Stream.of(value))
                        .forEach(merged -> merged.forEachEntry(fields::putIfAbsent));
            } else {
                fields.set(key, value);
            }
        }
        return fields;
    }

    /** Such a line is valid YAML, but it becomes a string or another key than its author sees. */
    private void refusePastedBlank(NodeEvent event) {
        if (event instanceof ScalarEvent scalar
                && scalar.isPlain()
                && PASTED_BLANK.matcher(scalar.getValue()).lookingAt()) {
            throw pastedBlank(name, location(event));
        }
    }

    private static JsonNode scalar(ScalarEvent scalar) {
        String text = scalar.getValue();
        if (!scalar.isPlain()
                || scalar.getTag().filter(tag -> tag.endsWith(":str")).isPresent()) {
            return NODES.stringNode(text);
        }
        if (FRACTION.matcher(text).matches()) {
            return INTEGER.matcher(text).matches()
                    ? NODES.numberNode(Long.parseLong(text))
                    : NODES.numberNode(new BigDecimal(text));
        }
        return switch (text) {
            case "", "~", "null", "Null", "NULL" -> NODES.nullNode();
            case "true", "True", "TRUE" -> NODES.booleanNode(true);
            case "false", "False", "FALSE" -> NODES.booleanNode(false);
            default -> NODES.stringNode(text);
        };
    }

    private void limit(long count, int limit, String things, Event event) {
        if (count > limit) {
            throw Documents.mistake(
                    name, location(event), "more " + things + " than the limit", "at most " + UnitFormat.count(limit));
        }
    }

    private static Location location(Event event) {
        return event.getStartMark()
                .map(mark -> new Location(mark.getLine() + 1, mark.getColumn() + 1))
                .orElse(Location.START);
    }
}
