package dev.glomers.runner.init.api.har;

import dev.glomers.runner.init.api.Source;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Finds the earlier response from which a request took a value. Small numbers occur everywhere, so equal values are not
 * enough: either the names have to fit, or the {@link Evidence} of all calls.
 */
final class IdFlow {
    private static final int MAX_OUTPUTS_OF_A_VALUE = 200;
    private static final Pattern ROLE =
            Pattern.compile("from|to|source|target|destination|parent|owner|assignee|sender|recipient");

    private final RecordedLogin login;
    private final Account account;
    private final Evidence evidence;
    private final CallGraph graph;
    private final PageSources pages;

    private final Credentials credentials;
    private final Map<String, List<Output>> outputs = new LinkedHashMap<>();
    /** The nouns and values of the ids that the current request has sent, and that its response merely repeats. */
    private final Set<List<String>> used = new LinkedHashSet<>();

    IdFlow(
            Account account,
            RecordedLogin login,
            Credentials credentials,
            Evidence evidence,
            Optional<IdFlow> firstPass) {
        this.graph = new CallGraph(account);
        this.pages = new PageSources(graph, firstPass.map(IdFlow::pages));
        this.login = login;
        this.account = account;
        this.evidence = evidence;
        this.credentials = credentials;
    }

    CallGraph graph() {
        return graph;
    }

    PageSources pages() {
        return pages;
    }

    /** Makes a response available, after the sources of its request have been asked for. */
    void add(Call call) {
        addOutputs(call);
        graph.add(call);
        used.clear();
    }

    private void addOutputs(Call call) {
        for (Output output : Output.all(call, account.manages(call.exchange()) ? "user" : call.noun())) {
            List<Output> same = outputs.computeIfAbsent(output.field().text(), value -> new ArrayList<>());
            if (!used.contains(List.of(output.noun(), output.field().text()))
                    && (same.size() < MAX_OUTPUTS_OF_A_VALUE || output.isCreated())) {
                // Tests that empty their database get the same id again.
                same.removeIf(old -> output.isCreated() && old.slot().equals(output.slot()));
                same.add(output);
            }
        }
    }

    Optional<Source> ofArgument(Call call, Call.Argument argument) {
        String value = argument.value();
        String noun = Names.noun(argument.collection());
        used.add(List.of(noun, value));
        return login.userName(call.exchange(), value)
                .or(() -> id(call, noun, argument.leaf(), true))
                .or(() -> pages.ofArgument(call, noun, argument));
    }

    /** For a value in the query, a header or the body. */
    Optional<Source> ofField(Call call, Leaf field) {
        String name = field.name();
        String value = field.text();
        // Tests give all their users one password.
        if (value.isEmpty() || account.manages(call.exchange()) && !Names.isPlainId(name)) {
            return Optional.empty();
        }
        if (Names.isCsrf(name)) {
            return pages.inForm(call, field).or(() -> login.token(call.exchange(), field));
        }
        if (Names.isVersion(name)) {
            // A read gives the current version also after other writes.
            return best(
                            call,
                            value,
                            output -> output.field().name().equalsIgnoreCase(name),
                            Comparator.comparing(
                                            (Output output) -> !output.field().isInList())
                                    .thenComparing(
                                            output -> output.call().exchange().isRead())
                                    .thenComparing(Output::index))
                    .or(() -> pages.inForm(call, field));
        }
        Optional<Source> source = login.userName(call.exchange(), value)
                .or(() -> reference(call, field))
                .or(() -> pages.prefilled(call, field));
        if (source.isPresent() || credentials.shown(field).isPresent()) {
            return source;
        }
        // The experiment cannot have the value itself, so any place that has it will do.
        return best(
                        call,
                        value,
                        output -> true,
                        Comparator.comparing(Output::isCreated)
                                .thenComparing(output -> output.field().equals(field)))
                .or(() -> pages.inForm(call, field))
                .or(() -> login.token(call.exchange(), field));
    }

    private Optional<Source> reference(Call call, Leaf field) {
        String words = Words.of(field.name());
        String noun = Output.noun(field, call.noun());
        boolean isId = Names.isPlainId(field.name()) || ROLE.matcher(words).matches();
        // The user has typed the name of this very item, even if another one has the same.
        if (!isId && noun.equals(call.noun()) && !call.exchange().isRead()) {
            return Optional.empty();
        }
        Optional<Source> source = id(call, noun, field, isId);
        if (source.isEmpty() && isId) {
            source = pages.prefilled(call, field);
        }
        if (source.isEmpty() && (isId || Names.looksGenerated(field.text()))) {
            source = pages.ofField(call, noun, field, isId);
        }
        source.ifPresent(found -> used.add(List.of(noun, field.text())));
        return source;
    }

    /** @param isCertain whether the value is an id even if no response has it under this noun */
    private Optional<Source> id(Call call, String noun, Leaf field, boolean isCertain) {
        String value = field.text();
        boolean isDistinct = !value.matches("[\\d.-]{1,6}") && (isCertain || Names.looksGenerated(value));
        Predicate<Output> isSameThing =
                output -> output.isId() && (isDistinct || output.noun().equals(noun));
        Predicate<Output> isProven = output -> evidence.proves(call, field, output);
        Predicate<Output> mayIdentify = isCertain
                ? output -> output.isId() || output.call().noun().equals(noun)
                : output -> output.isId() && !output.field().name().endsWith("name") && !value.matches("[\\d.-]+");
        Predicate<Output> isOfNewItem =
                output -> output.isCreated() && !account.isLogin(output.call().exchange());
        Predicate<Output> isPlausible =
                isOfNewItem.and(mayIdentify).and(output -> evidence.allows(call, field, noun, output));
        return best(
                call,
                value,
                isSameThing.or(isProven).or(isPlausible),
                Comparator.comparing(isSameThing.or(isProven)::test)
                        .thenComparing(output -> isOfOwnLogin(output, call))
                        .thenComparing(Output::isCreated)
                        .thenComparing(isSameThing::test)
                        .thenComparing(output -> output.call().noun().equals(noun))
                        .thenComparing(output -> evidence.support(call, field, output))
                        .thenComparing(Output::isId)
                        .thenComparing(
                                output -> call.path().startsWith(output.call().path() + "/")
                                        && output.call().noun().equals(noun))
                        // An item's creation is the first to show its id. Of unrelated creations, the last is the
                        // likeliest.
                        .thenComparing(output -> isSameThing.test(output) ? -output.index() : output.index())
                        .thenComparing(output -> output.isPartNamed(noun))
                        .thenComparing(output -> output.capture() instanceof String
                                && !output.field().isInList())
                        .thenComparing(output -> -output.field().steps().size()));
    }

    private Optional<Source> best(Call call, String value, Predicate<Output> fits, Comparator<Output> order) {
        return outputs.getOrDefault(value, List.of()).stream()
                .filter(fits)
                .filter(output -> output.field().steps().stream().noneMatch(credentials::areIn))
                .filter(output ->
                        isOfOwnLogin(output, call) || isOfOperation(output) && graph.canPrecede(output.call(), call))
                .max(order)
                .map(output -> source(call, output));
    }

    private boolean isOfOwnLogin(Output output, Call call) {
        Exchange provider = output.call().exchange();
        return account.isLogin(provider) && account.isOfSender(provider, call.exchange());
    }

    /** The id of another user comes from that user's sign-up. */
    private boolean isOfOperation(Output output) {
        return !account.isLogin(output.call().exchange())
                || account.registration().filter(account::isLogin).isPresent();
    }

    private Source source(Call call, Output output) {
        if (isOfOwnLogin(output, call)) {
            return login.capture(output.capture(), output.isId() ? "id" : "token");
        }
        if (!output.field().isInList() || !output.call().exchange().isRead()) {
            return graph.response(call, output.call(), output.capture(), Optional.empty());
        }
        // A list in the system under test has other items than the recorded one.
        String first = output.capture().toString().replaceAll("\\.\\d+(?=\\.|$)", ".0");
        return graph.response(call, output.call(), first, graph.creation(output.call(), call));
    }
}
