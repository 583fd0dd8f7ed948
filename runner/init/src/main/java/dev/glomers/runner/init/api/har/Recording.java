package dev.glomers.runner.init.api.har;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.init.api.Api;
import dev.glomers.runner.init.api.Documents;
import dev.glomers.runner.init.api.LoginNames;
import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The requests that browsers or tests have sent to an application. */
public final class Recording {
    private static final int MAX_REQUESTS = 2_000;

    /** The requests to the application, for each file that the user has named. */
    private final List<List<Exchange>> parts = new ArrayList<>();
    /** Also those to other hosts. */
    private final List<Exchange> all = new ArrayList<>();

    /** The simulated service. No request goes to a recorded host. */
    public interface Service {
        /** Sends a request without a body. */
        Answer ask(String method, String path);
    }

    /** @param status 0 or less if there was no response */
    public record Answer(int status, boolean isPage) {}

    private Recording() {}

    /** @throws UserError if a file is no recording or exceeds a limit, or if they all have nothing to test */
    public static Recording read(List<Path> files) {
        Recording recording = new Recording();
        HarFile reader = new HarFile();
        for (Path file : files) {
            List<Exchange> exchanges = Traffic.withScriptedLinks(Forms.completed(reader.read(file)));
            recording.all.addAll(exchanges);
            recording.parts.add(Traffic.ofApplication(exchanges));
        }
        recording.requireWrite(files.stream().map(Documents::name).collect(Collectors.joining(", ")));
        return recording;
    }

    private void requireWrite(String name) {
        List<Exchange> writes = aboutData(parts.stream().flatMap(List::stream).toList()).stream()
                .filter(each -> !each.isRead())
                .toList();
        String none = "no successful write to the application in " + Plural.of(all.size(), "request");
        UserError.require(
                !writes.isEmpty(),
                name,
                none,
                "a recording in which something is created or changed; in a browser, switch on \"Preserve log\"");
        String outcomes =
                writes.stream().map(Recording::outcome).distinct().sorted().collect(Collectors.joining(" or "));
        UserError.require(
                writes.stream().anyMatch(Exchange::hasSucceeded),
                name,
                none + ", since each write got " + outcomes,
                "a recording of a working application");
    }

    private static String outcome(Exchange failed) {
        if (failed.status() <= 0) {
            return "no response";
        }
        return "status " + failed.status() + (failed.status() / 100 == 2 ? " with errors" : "");
    }

    /** The path of a read that is about no item. */
    public String anyRead() {
        return aboutData(parts.get(0)).stream()
                .filter(each -> each.method().equals("GET")
                        && each.isRead()
                        && each.status() == 200
                        && each.path().matches("(/(v\\d|[a-z]{0,15}))++"))
                .map(Exchange::path)
                .findFirst()
                .orElse("/");
    }

    /** The recorded operations and the recorded login, and then the other operations of the description. */
    public Api api(Optional<Api> described, Service service) {
        Set<String> notes = new LinkedHashSet<>();
        List<Exchange> own = withActualPaths(new Prefixes(described, service), notes);
        List<Exchange> data = aboutData(own);
        List<Exchange> successful = successful(data);
        List<Exchange> taken = withinLimit(successful);
        notes.add(summary(own.size(), data.size(), successful.size(), taken.size()));
        noteMissingBodies(taken, notes);

        Account account = Account.in(taken);
        Credentials credentials = new Credentials(all, account);
        List<Exchange> others = taken.stream()
                .filter(each -> !account.manages(each) && !account.hasDenied(each))
                .toList();
        RecordedLogin login = new RecordedLogin(own, others, account, credentials, notes);
        // With the sign-up and the login as operations, each round can have a user of its own.
        List<Exchange> tested = taken.stream()
                .filter(each -> !account.hasDenied(each) && !(each.isPage() && account.manages(each)))
                .toList();

        Description description = aligned(described, taken);
        Routes routes = new Routes(description, credentials);
        List<Call> calls = tested.stream().map(routes::call).toList();
        Evidence evidence = new Evidence(calls, description);
        IdFlow firstPass = new IdFlow(account, login, credentials, evidence, Optional.empty());
        RecordedOperation.all(calls, description, firstPass, credentials);
        IdFlow flow = new IdFlow(account, login, credentials, evidence, Optional.of(firstPass));
        List<Operation> operations = new ArrayList<>(RecordedOperation.all(calls, description, flow, credentials));
        Set<String> recorded = operations.stream()
                .map(each -> each.method() + each.pattern())
                .collect(Collectors.toCollection(TreeSet::new));
        description.operations().stream()
                .filter(each -> !recorded.contains(each.method() + each.pattern()))
                .forEach(operations::add);
        described.ifPresent(api -> {
            notes.addAll(api.notes());
            notes.add("The recording has " + description.matches(taken) + " of the description's "
                    + Plural.of(api.operations().size(), "operation") + ".");
        });
        return new Api(List.of(""), operations, login.login(), List.copyOf(notes));
    }

    private List<Exchange> withActualPaths(Prefixes prefixes, Set<String> notes) {
        List<Exchange> own = new ArrayList<>();
        for (List<Exchange> part : parts) {
            Prefixes.Change change = prefixes.find(withinLimit(successful(aboutData(part))));
            if (!change.equals(Prefixes.Change.NONE)) {
                notes.add("Requests that the recording has below " + Documents.quoted(change.recorded()) + "/ go to "
                        + Documents.quoted(change.actual()) + "/ of the service.");
            }
            own.addAll(change.apply(part));
        }
        return own;
    }

    /** A description may omit its base path, or have that of another deployment. */
    private static Description aligned(Optional<Api> described, List<Exchange> exchanges) {
        List<String> recorded =
                Prefixes.shared(exchanges.stream().map(Exchange::path).toList());
        return described.stream()
                .flatMap(api -> Stream.concat(api.basePaths().stream(), recorded.stream())
                        .distinct()
                        .map(base -> new Description(api.operations(), base)))
                .max(Comparator.comparing(each -> each.matches(exchanges)))
                .orElse(new Description(List.of(), ""));
    }

    private static List<Exchange> aboutData(List<Exchange> own) {
        return own.stream().filter(Traffic::isAboutData).toList();
    }

    /** A form that redirects after a success shows its errors in a page with status 200. */
    private static List<Exchange> successful(List<Exchange> data) {
        Set<String> redirecting = data.stream()
                .filter(each -> each.isRedirect()
                        && !each.isRead()
                        && (!LoginNames.isLoginPath(each.redirectPath())
                                || Sessions.password(each).isPresent()))
                .map(Exchange::kind)
                .collect(Collectors.toCollection(TreeSet::new));
        Predicate<Exchange> showsFormAgain = each -> !each.isRead()
                && !each.isRedirect()
                && each.response().type().contains("html")
                && redirecting.contains(each.kind());
        return data.stream()
                .filter(Exchange::hasSucceeded)
                .filter(showsFormAgain.negate())
                .toList();
    }

    /** Of a long test suite, the first requests of each kind suffice. */
    private static List<Exchange> withinLimit(List<Exchange> exchanges) {
        Map<String, Integer> counts = new TreeMap<>();
        return exchanges.stream()
                .map(each -> Map.entry(counts.merge(each.kind(), 1, Integer::sum), each))
                .sorted(Map.Entry.comparingByKey())
                .limit(MAX_REQUESTS)
                .map(Map.Entry::getValue)
                .sorted(Comparator.comparing(Exchange::index))
                .toList();
    }

    /** Each count includes the next. */
    private String summary(int own, int data, int successful, int taken) {
        String leftOut = Stream.of(
                        Map.entry(all.size() - own, " to other servers"),
                        Map.entry(own - data, " for assets, preflights or events"),
                        Map.entry(data - successful, " with an error or a redirect"),
                        Map.entry(successful - taken, " beyond the limit"))
                .filter(kind -> kind.getKey() > 0)
                .map(kind -> kind.getKey() + kind.getValue())
                .collect(Collectors.joining(", and "));
        return "Took " + taken + " of " + Plural.of(all.size(), "recorded request") + "."
                + (leftOut.isEmpty() ? "" : " Left out " + leftOut + ".");
    }

    private static void noteMissingBodies(List<Exchange> exchanges, Set<String> notes) {
        long bodiless = exchanges.stream()
                .filter(Exchange::lacksBody)
                // Without this header, it may be a form with only a button.
                .filter(each -> !each.request().header("Content-Length").isEmpty())
                .count();
        if (bodiless > 0) {
            notes.add("The recording lacks the body of " + Plural.of(bodiless, "request")
                    + ". Safari leaves out those of forms that redirect, and Chromium those with files.");
        }
        if (exchanges.stream().allMatch(each -> each.response().text().isEmpty())) {
            notes.add(
                    "The recording lacks the bodies of all responses, which show where ids come from. Save it with its content.");
        }
    }
}
