package dev.glomers.bench.support.yaml;

import dev.glomers.bench.support.Nearest;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.WordTable;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.JsonSchema;

/**
 * Reads one YAML 1.2 document into a {@link Yaml} tree: without tags, without duplicate keys, and with limits on size
 * and depth. Anchors and aliases work, and so does YAML 1.1's merge key {@code <<}. The values behind an alias count
 * each time, so that a few lines can't become a million values. It uses SnakeYAML Engine, since Jackson's parser does
 * not report the anchors of scalars.
 *
 * @see <a href="https://yaml.org/type/merge.html">the merge key</a>
 */
public final class YamlReader {
    public static final int MAX_CHARACTERS = 1_000_000;
    /** In one list or map. With more, comparing all pairs takes minutes. */
    private static final int MAX_ITEMS = 5_000;
    /** Values behind all aliases together. */
    private static final int MAX_ALIASED = 100_000;

    private static final int MAX_ALIASED_CHARACTERS = 5_000_000;
    /** Each value has its own path, of which messages show only the beginning. */
    private static final int MAX_PATH_LENGTH = 250;

    private static final int MAX_DEPTH = 20;
    private static final String MERGE = "<<";
    private static final String YAML = "YAML";
    static final LoadSettings SETTINGS = LoadSettings.builder()
            .setSchema(new JsonSchema())
            .setMaxAliasesForCollections(Integer.MAX_VALUE)
            .setAllowNonScalarKeys(true)
            .build();
    private static final Map<Tag, Yaml.Kind> KINDS = Map.of(
            Tag.STR, Yaml.Kind.TEXT,
            Tag.INT, Yaml.Kind.NUMBER,
            Tag.FLOAT, Yaml.Kind.NUMBER,
            Tag.BOOL, Yaml.Kind.BOOLEAN,
            Tag.NULL, Yaml.Kind.NULL);

    private static final String WITHOUT_WIDTH = "[\\u200b\\u2060\\ufeff]";
    /** Text from a web page has other blanks where YAML expects spaces: around keys and values. */
    private static final Pattern PASTED_SPACES = Pattern.compile("(?m)^ *B[ B]*|(?<=[:,\\[{-])B[ B]*|(?<!B)B++ *+$"
            .replace("B", "[\\u00a0\\u2000-\\u200b\\u202f\\u2060\\u3000\\ufeff]"));
    /** In the path of a map whose entries another gets. */
    private static final Pattern MERGED = Pattern.compile("\\.?<<(\\[\\d+])?$");
    /** The parser's words for an alias without an anchor. */
    private static final Pattern UNKNOWN_ALIAS = Pattern.compile("found undefined alias (.*)");

    private static final Pattern ANCHOR = Pattern.compile("(?<= &)[^\\s,\\[\\]{}]+");
    /**
     * What the parser does and its message, each a part or *, with ^ if the mistake is where it began; then what to
     * say.
     */
    private static final Map<String, String> CAUSES = WordTable.read(YamlReader.class, "mistakes.txt");

    private final Problems problems;
    private final Optional<Yaml.Position> referrer;
    private final Optional<Dialect> dialect;
    private final Set<Node> seen = new LinkedHashSet<>();
    private int aliased;
    private long aliasedCharacters;

    /** How the YAML of another tool differs from ours. */
    public interface Dialect {
        /** The tags that are allowed. A value with a tag is read as a map from the tag to the value. */
        List<String> tags();

        /** Interprets a scalar that has no quotes. */
        Yaml.Scalar plain(Yaml.Position position, String text);
    }

    public YamlReader(Problems problems, Dialect dialect) {
        this.problems = problems;
        this.referrer = Optional.empty();
        this.dialect = Optional.of(dialect);
    }

    public YamlReader(Problems problems) {
        this.problems = problems;
        this.dialect = Optional.empty();
        this.referrer = Optional.empty();
    }

    /** @param referrer the value that names the file: the position of all values in it */
    public YamlReader(Yaml.Position referrer) {
        this.problems = referrer.problems();
        this.referrer = Optional.of(referrer);
        this.dialect = Optional.empty();
    }

    /** The reader stops after a mistake, which it has reported. */
    private static final class GivenUp extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private GivenUp(Yaml.Position position, String found, String expected) {
            position.refuse(found, expected, "");
        }
    }

    private Yaml.Position position(Optional<Mark> mark, String path) {
        return referrer.orElseGet(() -> new Yaml.Position(problems, location(mark), Cut.at(path, MAX_PATH_LENGTH)));
    }

    /** A mark of the parser's, as people count. */
    static Location location(Optional<Mark> mark) {
        return mark.map(it -> new Location(it.getLine() + 1, it.getColumn() + 1))
                .orElse(Location.START);
    }

    private <T> Optional<T> refuse(Location at, String found, String expected, String fix) {
        return new Yaml.Position(problems, at, "").refuse(found, expected, fix);
    }

    /** The document; empty if it is not YAML, which this reports. */
    public Optional<Yaml> read(String text) {
        return parse(text, documents -> {
            if (!documents.hasNext()) {
                return refuse(
                        Location.START,
                        "an empty file",
                        "an experiment: question, workload, node, ...",
                        "begin it with question: What do you want to know?");
            }
            Yaml root = value(documents.next(), "", 1);
            if (documents.hasNext()) {
                Location behind = location(documents.next().getStartMark());
                refuse(behind, "a second document", "one experiment per file", "move it to a file of its own");
            }
            return Optional.of(root);
        });
    }

    /** Like {@link #read}, for a text that may have any number of documents. */
    public Optional<List<Yaml>> readAll(String text) {
        return parse(withoutSeparatingTabs(text), documents -> {
            List<Yaml> roots = new ArrayList<>();
            documents.forEachRemaining(document -> roots.add(value(document, "", 1)));
            return Optional.of(roots);
        });
    }

    /**
     * YAML allows a tab behind a value or a colon, but the parser does not. Only the parser knows which tabs belong to a
     * string, so this replaces one at a time.
     */
    static String withoutSeparatingTabs(String text) {
        String result = text;
        for (int budget = MAX_CHARACTERS; budget > 0 && result.contains("\t"); budget -= result.length()) {
            try {
                new Parse(SETTINGS).parseString(result).forEach(event -> {});
                break;
            } catch (YamlEngineException | NumberFormatException e) {
                Optional<Mark> mark =
                        e instanceof MarkedYamlEngineException marked ? marked.getProblemMark() : Optional.empty();
                int index =
                        result.offsetByCodePoints(0, mark.map(Mark::getIndex).orElse(0));
                boolean isIndentation = result.substring(result.lastIndexOf('\n', index) + 1, index)
                                .isBlank()
                        && !result.substring(index).matches("(?s)[ \t]*([#\r\n].*)?");
                if (!result.startsWith("\t", index) || isIndentation) {
                    break;
                }
                result = result.substring(0, index) + " " + result.substring(index + 1);
            }
        }
        return result;
    }

    private <T> Optional<T> parse(String text, Function<Iterator<Node>, Optional<T>> reader) {
        if (text.length() > MAX_CHARACTERS) {
            return refuse(Location.START, text.length() + " characters", "at most " + MAX_CHARACTERS, "");
        }
        try {
            String plain = withoutPastedSpaces(text);
            checkDepth(plain);
            return reader.apply(
                    new Compose(SETTINGS).composeAllFromString(plain).iterator());
        } catch (GivenUp e) {
            return Optional.empty();
        } catch (NumberFormatException e) {
            // From an escape or a directive.
            return refuse(Location.START, "an escape or a directive with a number out of bounds", YAML, "");
        } catch (YamlEngineException e) {
            return refuse(e, text);
        }
    }

    static String withoutPastedSpaces(String text) {
        return PASTED_SPACES
                .matcher(text)
                .replaceAll(spaces ->
                        " ".repeat(spaces.group().replaceAll(WITHOUT_WIDTH, "").length()));
    }

    /** The parser would need too much stack for a deep tree. */
    private void checkDepth(String text) {
        int depth = 0;
        for (Event event : new Parse(SETTINGS).parseString(text)) {
            depth += event instanceof CollectionStartEvent ? 1 : event instanceof CollectionEndEvent ? -1 : 0;
            checkDepth(depth, position(event.getStartMark(), ""));
        }
    }

    private static void checkDepth(int depth, Yaml.Position position) {
        if (depth > MAX_DEPTH) {
            String found = "a nesting depth of more than " + MAX_DEPTH;
            throw new GivenUp(position, found, "lists and maps within fewer others");
        }
    }

    private static void checkSize(List<?> items, Yaml.Position position) {
        if (items.size() > MAX_ITEMS) {
            throw new GivenUp(position, "more than " + MAX_ITEMS + " items", "at most " + MAX_ITEMS);
        }
    }

    private Yaml value(Node node, String path, int depth) {
        Yaml.Position position = position(node.getStartMark(), path);
        if (node.isRecursive()) {
            String name = node.getAnchor().map(Anchor::getValue).orElse("");
            String found = "the alias *" + Yaml.cut(name) + " within what it stands for";
            throw new GivenUp(position, found, "an anchor that ends above");
        }
        countAliased(node, position);
        String tag = node.getTag().getValue();
        if (dialect.filter(other -> other.tags().contains(tag)).isPresent()) {
            Yaml tagged = node instanceof ScalarNode scalar
                    ? scalarOfDialect(scalar, position)
                    : collection(node, position, path, depth);
            return new Yaml.Mapping(position, Map.of(tag, new Yaml.Entry(position, tagged)));
        }
        // The parser gives ${NAME} a tag of its own.
        if (dialect.isPresent()
                && node instanceof ScalarNode scalar
                && (KINDS.containsKey(node.getTag()) || node.getTag().equals(Tag.ENV_TAG))) {
            return scalarOfDialect(scalar, position);
        }
        if (node instanceof ScalarNode scalar && KINDS.containsKey(node.getTag())) {
            return new Yaml.Scalar(position, scalar.getValue(), Objects.requireNonNull(KINDS.get(node.getTag())));
        }
        if (!node.getTag().equals(Tag.SEQ) && !node.getTag().equals(Tag.MAP)) {
            // It has no effect here, but the author expects one.
            String found = "the tag " + Yaml.cut(node.getTag().getValue());
            position.refuse(found, "plain values", "remove the tag");
        }
        return collection(node, position, path, depth);
    }

    private void countAliased(Node node, Yaml.Position position) {
        if (seen.add(node)) {
            return;
        }
        if (++aliased > MAX_ALIASED) {
            String found = "aliases that stand for more than " + MAX_ALIASED + " values";
            throw new GivenUp(position, found, "less: write lists of numbers as a range, or take some out");
        }
        countAliasedText(node, position);
    }

    private void countAliasedText(Node node, Yaml.Position position) {
        aliasedCharacters +=
                node instanceof ScalarNode scalar ? scalar.getValue().length() : 0;
        if (aliasedCharacters > MAX_ALIASED_CHARACTERS) {
            String found = "aliases that stand for more than " + MAX_ALIASED_CHARACTERS + " characters";
            throw new GivenUp(position, found, "at most " + MAX_ALIASED_CHARACTERS);
        }
    }

    private Yaml scalarOfDialect(ScalarNode scalar, Yaml.Position position) {
        return scalar.isPlain()
                ? dialect.orElseThrow().plain(position, scalar.getValue())
                : new Yaml.Scalar(position, scalar.getValue(), Yaml.Kind.TEXT);
    }

    private Yaml collection(Node node, Yaml.Position position, String path, int depth) {
        checkDepth(depth, position);
        if (node instanceof MappingNode map) {
            return mapping(map, position, depth);
        }
        List<Yaml> items = new ArrayList<>();
        if (node instanceof SequenceNode list) {
            checkSize(list.getValue(), position);
            for (Node item : list.getValue()) {
                items.add(value(item, path + "[" + items.size() + "]", depth + 1));
            }
        }
        return new Yaml.Sequence(position, items);
    }

    private Yaml mapping(MappingNode map, Yaml.Position position, int depth) {
        checkSize(map.getValue(), position);
        Map<String, Yaml.Entry> entries = new LinkedHashMap<>();
        Map<String, Yaml.Entry> merged = new LinkedHashMap<>();
        String parent = MERGED.matcher(position.path()).replaceFirst("");
        for (NodeTuple tuple : map.getValue()) {
            if (!(tuple.getKeyNode() instanceof ScalarNode name)) {
                String found = tuple.getKeyNode() instanceof MappingNode ? "a map as a key" : "a list as a key";
                String expected = "a name; a string that begins with [, { or * goes in quotes";
                throw new GivenUp(position(tuple.getKeyNode().getStartMark(), parent), found, expected);
            }
            String key = name.getValue();
            Yaml.Position keyPosition = position(name.getStartMark(), parent.isEmpty() ? key : parent + "." + key);
            if (!seen.add(name)) {
                countAliasedText(name, keyPosition);
            }
            Yaml.Entry entry = new Yaml.Entry(keyPosition, value(tuple.getValueNode(), keyPosition.path(), depth + 1));
            Yaml.Entry earlier = entries.putIfAbsent(key, entry);
            if (earlier != null) {
                keyPosition.refuse(
                        "a duplicate key",
                        "each key once",
                        key.equals(MERGE)
                                ? "write one <<: [*a, *b]"
                                : "the first is in line " + earlier.key().at().line());
            } else if (key.equals(MERGE)) {
                merge(entry.value(), merged);
            }
        }
        entries.remove(MERGE);
        merged.putAll(entries);
        return new Yaml.Mapping(position, merged);
    }

    /** Adds the entries of one or several maps, of which the first wins. The map's own entries win over all. */
    private static void merge(Yaml value, Map<String, Yaml.Entry> merged) {
        for (Yaml each : value instanceof Yaml.Sequence sequence ? sequence.items() : List.of(value)) {
            if (each instanceof Yaml.Mapping mapping) {
                mapping.entries().forEach(merged::putIfAbsent);
            } else {
                each.refuse("a map to merge, or a list of maps", "such as <<: *defaults");
            }
        }
    }

    /** Reports why a text is not YAML, in words for its author: the parser's own messages are about tokens. */
    public <T> Optional<T> refuse(YamlEngineException error, String text) {
        if (error instanceof ReaderException reader) {
            return refuse(
                    Location.of(text, Math.max(0, text.indexOf(reader.getCodePoint()))),
                    String.format(
                            Locale.ROOT,
                            "the character U+%04X, which a text file cannot contain",
                            reader.getCodePoint()),
                    "an experiment in YAML",
                    "is this the file that you mean?");
        }
        if (!(error instanceof MarkedYamlEngineException marked)) {
            return refuse(Location.START, firstLine(String.valueOf(error.getMessage())), YAML, "");
        }
        String context = Objects.requireNonNullElse(marked.getContext(), "");
        String problem = Objects.requireNonNullElse(marked.getProblem(), "");
        Matcher alias = UNKNOWN_ALIAS.matcher(problem);
        if (alias.matches()) {
            String name = Yaml.cut(alias.group(1));
            List<String> anchors =
                    ANCHOR.matcher(text).results().map(MatchResult::group).toList();
            String near = Nearest.to(name, anchors)
                    .map(other -> "; or did you mean *" + other + "?")
                    .orElse("");
            String found = "the alias *" + name + ", for which there is no anchor";
            return refuse(location(marked.getProblemMark()), found, "&" + name + " at a value above it" + near, "");
        }
        for (Map.Entry<String, String> cause : CAUSES.entrySet()) {
            String[] when = cause.getKey().replaceAll("[*^]", "").split(" / ", -1);
            if (context.contains(when[0]) && problem.contains(when[1])) {
                String[] what = cause.getValue().split("; ", 2);
                Optional<Mark> beginning =
                        marked.getContextMark().filter(mark -> cause.getKey().startsWith("^"));
                return refuse(location(beginning.or(marked::getProblemMark)), what[0], YAML, what[1]);
            }
        }
        String words = context.isEmpty() ? problem : context + ", " + problem;
        return refuse(location(marked.getProblemMark()), firstLine(words), YAML, "");
    }

    private static String firstLine(String message) {
        return message.lines().findFirst().orElse("something else");
    }
}
