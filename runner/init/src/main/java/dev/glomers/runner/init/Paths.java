package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Parameter;
import dev.glomers.runner.init.api.Source;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Fills in the parameters of paths, from the outermost to the innermost. */
final class Paths {
    /** Adjacent parameters identify one item together, as in {@code /repos/{owner}/{repo}}. */
    private static final Pattern GROUP = Pattern.compile("\\{[^{}/]+}(?:[/.:@-]\\{[^{}/]+})*+");

    private static final int MAX_GUESSES = 16;
    private static final int MAX_UNCONFIRMED = 3;

    private final Target target;
    private final Writes writes;
    private final References references;
    /** The templates for the beginnings of paths, once a read has confirmed them or no read can. */
    private final Map<String, List<String>> known = new TreeMap<>();

    /**
     * The beginning of an operation's path, up to the end of a group of parameters.
     *
     * @param before the template for all that precedes the group
     */
    private record Item(Operation operation, String path, String before, String group) {
        List<Parameter> parameters() {
            return operation.parameters(Parameter.In.PATH).stream()
                    .filter(each -> group.contains("{" + each.name() + "}"))
                    .toList();
        }

        String pattern() {
            return Operation.of("GET", path).pattern();
        }

        boolean isWholePath() {
            return pattern().equals(operation.pattern());
        }

        boolean mayBeCreated() {
            return isWholePath() && List.of("PUT", "POST").contains(operation.method());
        }

        List<String> nouns() {
            // A verb may stand in the path, as in /posts/like/{id} and /deletePost/{id}.
            Stream<String> outer =
                    Words.literals(path.substring(0, path.length() - group.length())
                                    .replaceFirst(".*}", ""))
                            .stream()
                            .map(words -> words.replaceFirst("^[^-]*-", ""));
            return Stream.of(
                            Stream.of(Words.noun(path)),
                            parameters().stream().map(each -> Ids.stem(each.name())),
                            outer)
                    .flatMap(each -> each)
                    .flatMap(noun -> noun.matches("collaborator|member|assignee|follower")
                            ? Stream.of(noun, "user")
                            : Stream.of(noun))
                    .distinct()
                    .toList();
        }
    }

    Paths(Target target, Writes writes, References references) {
        this.target = target;
        this.writes = writes;
        this.references = references;
    }

    /** Templates for the whole path, the likeliest first. There are none if it needs an item that cannot be had. */
    List<String> of(Operation operation) {
        String path = operation.path();
        List<String> options = List.of(target.base());
        int end = 0;
        for (Matcher group = GROUP.matcher(path); !options.isEmpty() && group.find(); end = group.end()) {
            String before = options.get(0) + Templates.literal(path.substring(end, group.start()));
            options = options(new Item(operation, path.substring(0, group.end()), before, group.group()));
        }
        Object rest = Templates.literal(path.substring(end));
        return options.stream().map(option -> option + rest).toList();
    }

    /** Prefers the guess with which a request has worked. */
    void recordWorking(Request request) {
        known.replaceAll((path, guesses) -> guesses.stream()
                .sorted(Comparator.comparing(guess -> !request.path().startsWith(guess)))
                .toList());
    }

    private List<String> options(Item item) {
        List<String> found = known.getOrDefault(item.path, List.of());
        if (found.isEmpty()) {
            found = filled(item, parameter -> List.of());
        }
        if (found.isEmpty()) {
            found = produced(item);
        }
        if (found.isEmpty()) {
            found = filled(item, this::sourced);
        }
        if (!found.isEmpty()) {
            known.put(item.path, found);
            // A POST to an item may insist on a new name.
            boolean isPostToItem = item.mayBeCreated() && item.operation.is("POST");
            return Stream.concat(
                            found.stream(),
                            filled(item, each -> isPostToItem ? invented(each) : List.of()).stream()
                                    .limit(1))
                    .distinct()
                    .toList();
        }
        return item.operation.isWriting() || writes.isSearching() || !isProducible(item) ? guessed(item) : List.of();
    }

    private boolean isProducible(Item item) {
        return !target.catalog()
                .producers(Words.noun(item.path), item.operation)
                .isEmpty();
    }

    private List<Object> sourced(Parameter parameter) {
        return references.sourced(parameter.name(), parameter.schema()).stream().toList();
    }

    private boolean isLinkedToWrite(Parameter parameter) {
        return parameter.schema().source().orElse(null) instanceof Source.Response source
                && target.catalog()
                        .named(source.after().orElse(source.operation()))
                        .filter(Operation::isWriting)
                        .isPresent();
    }

    /** The item is one that an earlier request of the round creates. */
    private List<String> produced(Item item) {
        List<String> linked = filled(item, each -> isLinkedToWrite(each) ? sourced(each) : List.of());
        if (!linked.isEmpty()) {
            return linked;
        }
        for (String noun : item.nouns()) {
            for (Operation operation : target.catalog().producers(noun, item.operation)) {
                Request producer = writes.working(operation).orElse(null);
                if (producer == null) {
                    continue;
                }
                List<String> guesses =
                        filled(item, each -> Ids.of(producer, each.name(), each.schema(), target.draft()));
                List<String> found = confirmed(item, guesses);
                if (found.isEmpty() && item.mayBeCreated() && !item.pattern().startsWith(operation.pattern())) {
                    // A user can be read as a member only after this very request.
                    found = guesses.stream().limit(MAX_UNCONFIRMED).toList();
                }
                found = found.isEmpty() ? confirmed(item, filled(item, each -> listed(producer, each))) : found;
                if (!found.isEmpty()) {
                    return withOtherUser(found, producer);
                }
            }
        }
        return List.of();
    }

    /** Users can edit only themselves, and follow only others. */
    private List<String> withOtherUser(List<String> paths, Request producer) {
        if (!target.account().requests().contains(producer)) {
            return paths;
        }
        Map<String, Request> twin = Map.of(producer.name(), target.draft().twin(producer, 1));
        return paths.stream()
                .flatMap(path -> Stream.of(
                        Templates.renamed(path, name -> target.draft().redirected(name, twin))
                                .toString(),
                        path))
                .toList();
    }

    private List<Object> listed(Request producer, Parameter parameter) {
        return target.catalog().lists(producer.operation().noun(), producer.operation()).stream()
                .findFirst()
                .flatMap(writes::read)
                .flatMap(list -> references.newest(producer, list, parameter.name(), Optional.empty()))
                .stream()
                .toList();
    }

    /** The item exists already, or the client chooses its name. */
    private List<String> guessed(Item item) {
        Request parent = new Request(item.operation, item.before, Map.of());
        List<String> options = new ArrayList<>();
        boolean mayCreate = item.mayBeCreated();
        if (mayCreate) {
            filled(item, Paths::invented).stream().limit(1).forEach(options::add);
        }
        List<String> existing = confirmed(item, filled(item, each -> {
            List<Object> values = new ArrayList<>();
            target.connection().captured().keySet().stream()
                    .filter(name -> Words.key(name).equals(Words.key(each.name())))
                    .forEach(name -> values.add(Templates.variable(name, List.of())));
            item.nouns()
                    .forEach(noun ->
                            values.addAll(references.existing(noun, each.name(), each.schema(), item.operation)));
            if (!Ids.stem(each.name()).isEmpty()) {
                values.addAll(references.echoed(each.name(), parent));
            }
            each.schema().examples().forEach(example -> values.add(Templates.literal(example)));
            return values;
        }));
        if (!existing.isEmpty() && !mayCreate && !isProducible(item)) {
            known.put(item.path, existing);
        }
        options.addAll(existing);
        if (existing.isEmpty() && !isProducible(item)) {
            options.addAll(filled(item, each -> List.of(each.schema().is("integer") ? "1" : "default")));
        }
        return options;
    }

    private static List<Object> invented(Parameter parameter) {
        return parameter.schema().is("integer")
                ? List.of(Templates.UNIQUE)
                : Texts.of(new Field(List.of("path", parameter.name()), parameter.schema(), true), false).stream()
                        .filter(Templates::isUnique)
                        .toList();
    }

    /** The combinations of these values. The user's values and those of an enumeration take their place. */
    private List<String> filled(Item item, Function<Parameter, List<?>> guesses) {
        List<String> groups = List.of(item.group);
        for (Parameter parameter : item.parameters()) {
            List<?> values = references
                    .given(parameter.name(), item.operation)
                    .or(() -> parameter.schema().choices().stream().findFirst().map(Templates::literal))
                    .<List<?>>map(List::of)
                    .orElseGet(() -> guesses.apply(parameter));
            groups = groups.stream()
                    .flatMap(group -> values.stream()
                            .map(value -> group.replace("{" + parameter.name() + "}", Templates.inUrl(value))))
                    .distinct()
                    .limit(MAX_GUESSES)
                    .toList();
        }
        return groups.stream().map(group -> item.before + group).toList();
    }

    /** The first guess at which the item can be read, or the first few if no operation reads it. */
    private List<String> confirmed(Item item, List<String> guesses) {
        Optional<Operation> read = target.catalog().find("GET", item.pattern());
        if (read.isEmpty() || guesses.isEmpty()) {
            return guesses.stream().limit(MAX_UNCONFIRMED).toList();
        }

        Round round = target.draft().newRound();
        if (round.send(writes.readAt(read.get(), guesses.get(0))).isDenied()) {
            // The client may be allowed to write what it must not read.
            return guesses.stream().limit(MAX_UNCONFIRMED).toList();
        }
        for (String guess : guesses) {
            if (round.send(writes.readAt(read.get(), guess)).isOk()) {
                return List.of(guess);
            }
        }
        return List.of();
    }
}
