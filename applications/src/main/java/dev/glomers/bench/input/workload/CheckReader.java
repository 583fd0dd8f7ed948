package dev.glomers.bench.input.workload;

import dev.glomers.bench.check.CheckDefinition;
import dev.glomers.bench.check.CheckTrait;
import dev.glomers.bench.check.CheckUse;
import dev.glomers.bench.check.CheckerOption;
import dev.glomers.bench.check.LibraryChecker;
import dev.glomers.bench.check.standin.DataType;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.input.lookup.JarClass;
import dev.glomers.bench.input.lookup.WorkloadLoader.UnusableWorkloadException;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.serial.SerialChecker;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads which checkers judge a workload: {@code set-full}, {@code {linearizable: mutex}}, {@code {lock: {acquire:
 * reserve}}}, or a list of these. A name can also be that of a Maelstrom workload whose operations have the same form,
 * or that of a class in a jar. Mistakes are reported at their position in the YAML file, and the result is then empty.
 *
 * @param directory the base of the relative paths of jars
 * @param declared all requests in the file, by name
 * @param requests the requests that were read without mistakes
 */
record CheckReader(Path directory, Yaml.Mapping declared, Map<String, Request> requests, boolean isKeyed) {
    private static final String READ = "read";

    private static final int MAX_CHECKS = 100;

    Optional<WorkloadChecks> read(Yaml yaml) {
        List<CheckEntry> entries = CheckEntry.readAll(yaml, checkerNames());
        if (entries.size() > MAX_CHECKS) {
            return yaml.refuse(entries.size() + " checks", "at most " + MAX_CHECKS, "");
        }
        List<Check> checks = new ArrayList<>();
        for (CheckEntry entry : entries) {
            readCheck(entry, entries.size() == 1)
                    .ifPresent(check ->
                            checks.add(check.withWrittenValues(requests).withUndoingRoutes(requests)));
        }
        if (checks.isEmpty() || checks.size() < entries.size()) {
            return Optional.empty();
        }
        List<String> ignored = new ArrayList<>(requestNames());
        for (Check check : checks) {
            ignored.removeAll(check.seen());
        }
        refuseUnlessAllChecksAllow(ignored, checks);
        ignored.removeIf(this::isWorkBetweenOthers);
        if (checks.stream().anyMatch(CheckReader::searchesData)) {
            ignored.removeIf(
                    name -> requests.containsKey(name) && !requests.get(name).isReadOnly());
        }
        return Optional.of(new WorkloadChecks(checks, ignored));
    }

    /** Such a check judges every write by what it leaves in the data, even a write that has no role. */
    private static boolean searchesData(Check check) {
        return CheckDefinition.named(check.name())
                .filter(known -> known.has(CheckTrait.TAKES_QUERIES))
                .isPresent();
    }

    /** Such a request has nothing to check. An example is the work between an acquire and its release. */
    private boolean isWorkBetweenOthers(String name) {
        Request request = requests.get(name);
        return request != null
                && request.after().isPresent()
                && !request.isReadOnly()
                && request.result().isEmpty()
                && requests.values().stream().anyMatch(next -> next.after().equals(Optional.of(name)));
    }

    /** Some checkers would give a wrong verdict if requests that they do not see changed the data. */
    private void refuseUnlessAllChecksAllow(List<String> ignored, List<Check> checks) {
        for (Check check : checks) {
            if (!check.ignoresOthers()) {
                String expected = "one of " + String.join(", ", check.known());
                String fix = "name its role below check, or write read-only: true if it changes no data";
                for (String request : ignored) {
                    if (!leavesDataAlone(request, check)) {
                        declared.key(request).refuse("a request that the check does not know", expected, fix);
                    }
                }
                return;
            }
        }
    }

    /** An operator's request, such as a change of the leader, is read-only, or names none of the workload's keys. */
    private boolean leavesDataAlone(String name, Check check) {
        Request request = requests.get(name);
        if (request == null || !(request.form() instanceof RequestForm.Sent sent)) {
            return false;
        }
        if (request.isReadOnly()) {
            // Unless the check has its read, this is most likely that read under another name.
            return !check.known().contains(READ)
                    || check.data()
                            .filter(data -> data.roles().containsValue(READ))
                            .isPresent();
        }
        return isKeyed
                && Stream.concat(Stream.of(Template.KEY), check.seen().stream())
                        .noneMatch(sent.spec().template()::refersTo);
    }

    private Optional<Check> readCheck(CheckEntry entry, boolean isOnlyCheck) {
        Optional<JarClass> jarClass = JarClass.of(entry.name(), directory);
        if (jarClass.isPresent()) {
            return readUsersCheck(entry, jarClass.get());
        }
        if (entry.name().equals(SerialChecker.NAME)) {
            return entry.position()
                    .refuse(
                            entry.found(),
                            "serial as the only check, in a workload of http, sql or redis requests",
                            "give other checks a workload of their own");
        }
        Optional<CheckDefinition> definition = CheckDefinition.named(entry.name());
        if (definition.isPresent()) {
            return readDefinedCheck(entry, definition.get(), isOnlyCheck);
        }
        return entry.position()
                .refuse(
                        entry.found(),
                        "one of " + String.join(", ", checkerNames())
                                + "; or a class of yours, such as my.jar:com.example.MyChecker",
                        Nearest.hint(entry.name(), checkerNames()));
    }

    private Optional<Check> readDefinedCheck(CheckEntry entry, CheckDefinition checker, boolean isOnlyCheck) {
        String name = entry.name();
        Map<CheckerOption, String> options = entry.readOptions(checker.options());
        if (checker.options().contains(CheckerOption.MODEL) && !options.containsKey(CheckerOption.MODEL)) {
            // The roles and the checker depend on the model. A wrong model has been reported already.
            boolean isMissing = entry.details().isEmpty()
                    || entry.details().get() instanceof Yaml.Mapping map && !map.has(CheckerOption.MODEL.label());
            return isMissing
                    ? entry.position()
                            .refuse(
                                    name + " without a model",
                                    CheckerOption.MODEL.expected(),
                                    "write, for example, {" + name + ": {model: register}}")
                    : Optional.empty();
        }
        List<String> knownRoles = checker.roles(options);
        entry.allowOnly(checker.options(), knownRoles);
        Map<String, String> roles = entry.readRoles(knownRoles, requestNames());

        List<String> judgedRoles = checker.judged(options);
        boolean isOfLibrary = LibraryChecker.of(name).isPresent();
        if (isOfLibrary && !judgedRoles.isEmpty() && Collections.disjoint(roles.values(), judgedRoles)) {
            return entry.position()
                    .refuse(
                            name + ", but no request that it judges",
                            "a request with the name " + String.join(" or ", judgedRoles),
                            "say which one it is: " + exampleWithRoles(name, options, judgedRoles));
        }

        checker.refuseContradiction(options, entry.position());
        if (checker.has(CheckTrait.TAKES_QUERIES)) {
            refuseReadsWithoutResult(name, judgedRoles, roles);
        }
        FencingTokens tokens = checker.has(CheckTrait.USES_FENCING_TOKENS)
                ? FencingTokens.of(roles, requests, isKeyed)
                : FencingTokens.NONE;
        boolean seesAllWrites = seesAllWrites(knownRoles, roles);
        Check check = Check.of(
                        name,
                        requestNames(),
                        test -> new CheckUse(checker, options, test, isKeyed, seesAllWrites, isOnlyCheck).guarantee())
                .withData(data(checker.data(options), knownRoles, roles))
                .withWarnings(tokens.warnings())
                .withRoles(knownRoles, roles, tokens);
        return Optional.of(checker.has(CheckTrait.NEEDS_ALL_REQUESTS) ? check.requiringRolesForAllRequests() : check);
    }

    /** The check with its model, a read-only request as its read, and another request in its first other role. */
    private String exampleWithRoles(String check, Map<CheckerOption, String> options, List<String> roles) {
        List<String> assignments = new ArrayList<>();
        if (roles.contains(READ)) {
            firstRequest(true).ifPresent(request -> assignments.add(READ + ": " + request));
        }
        roles.stream()
                .filter(role -> !role.equals(READ))
                .findFirst()
                .flatMap(role -> firstRequest(false).map(request -> role + ": " + request))
                .ifPresent(assignments::add);
        if (assignments.isEmpty()) {
            assignments.add(roles.get(0) + ": " + requestNames().iterator().next());
        }
        String model = options.get(CheckerOption.MODEL);
        return "{" + check + ": {" + (model == null ? "" : "model: " + model + ", ") + String.join(", ", assignments)
                + "}}";
    }

    private Optional<String> firstRequest(boolean isReadOnly) {
        return requests.values().stream()
                .filter(request -> request.isReadOnly() == isReadOnly)
                .map(Request::name)
                .findFirst();
    }

    /** Such a request would come back empty whatever the response is. */
    private void refuseReadsWithoutResult(String check, List<String> judgedRoles, Map<String, String> roles) {
        for (Request request : requests.values()) {
            if (judgedRoles.contains(roles.getOrDefault(request.name(), "")) && !request.resultDependsOnResponse()) {
                declared.key(request.name())
                        .refuse(
                                "a request whose result does not depend on its response",
                                "reply or result, since the check " + check + " examines it",
                                "");
            }
        }
    }

    private Optional<Check> readUsersCheck(CheckEntry entry, JarClass jarClass) {
        try {
            Checker checker = Explained.inResults(jarClass.create(Checker.class));
            return Optional.of(Check.ofUser(jarClass.simpleName(), requestNames(), checker));
        } catch (UnusableWorkloadException e) {
            return entry.position().refuse(entry.found(), "a checker: " + e.getMessage(), "");
        }
    }

    private boolean seesAllWrites(List<String> knownRoles, Map<String, String> roles) {
        return knownRoles.isEmpty()
                || requests.values().stream()
                        .allMatch(request -> request.isReadOnly() || roles.containsKey(request.name()));
    }

    /** Describes the data that a check is about. A checker without roles takes every request for a transaction. */
    private Optional<CheckedData> data(Optional<DataType> type, List<String> knownRoles, Map<String, String> roles) {
        Map<String, String> dataRoles = new LinkedHashMap<>(roles);
        if (knownRoles.isEmpty()) {
            requestNames().forEach(request -> dataRoles.put(request, DataType.TRANSACTION));
        }
        return type.map(each -> new CheckedData(each, dataRoles));
    }

    private Collection<String> requestNames() {
        return declared.entries().keySet();
    }

    private static List<String> checkerNames() {
        return Stream.of(LibraryChecker.labels(), Workloads.names(), List.of(SerialChecker.NAME))
                .flatMap(Collection::stream)
                .toList();
    }
}
