package dev.glomers.bench.input;

import dev.glomers.bench.input.secret.HiddenValues;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Origin;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.program.ShellSecrets;
import dev.glomers.checkers.text.CredentialOptions;
import dev.glomers.checkers.text.Secret;
import dev.glomers.checkers.text.Secrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Puts the names of secrets in place of their values in the texts of one test, and remembers which it has used. */
final class SecretNames {
    /** The flag that names the file in which stored flags find their values. */
    static final String FLAG = "--values-from";

    /** One for each name. Those of the test's own files come first, and among them those of its case and its node. */
    private final List<Secret> candidates;

    private final Set<Secret> used = new LinkedHashSet<>();

    SecretNames(TestPlan plan) {
        for (Role role : plan.roles()) {
            if (role.launch() instanceof Launch.AsProcess process) {
                ShellSecrets.noteLaunch(process.arguments());
            }
        }
        List<String> own = Stream.of(
                        plan.origin().map(origin -> origin.experiment().toString()),
                        WorkloadFiles.sourceOf(plan.workload()))
                .flatMap(flag -> flag.flatMap(WorkloadFiles::file).stream())
                .toList();
        Predicate<Secret> isOwn =
                secret -> own.contains(secret.source().map(Path::toString).orElse(""));
        // A test from Java code or from flags does not say where its values have come from.
        boolean knowsSources = plan.origin()
                .filter(origin -> own.contains(origin.experiment().toString()))
                .isPresent();
        List<String> cell = List.of(plan.origin().map(Origin::cell).orElse("").split("[,=]", -1));
        Map<String, Secret> byName = new LinkedHashMap<>();
        Secrets.known().stream()
                .filter(secret -> isOwn.test(secret) || isUsable(secret, knowsSources))
                .sorted(Comparator.comparing((Secret secret) -> !isOwn.test(secret))
                        .thenComparing(secret -> secret.source().isEmpty())
                        .thenComparing(secret -> -Stream.of(secret.name().split("\\.", -1))
                                .filter(cell::contains)
                                .count()))
                .forEach(secret -> byName.putIfAbsent(secret.name(), secret));
        candidates = List.copyOf(byName.values());
    }

    /** The user has to export a value that has no file before a replay. Hiding it is worth that only for a credential. */
    private static boolean isUsable(Secret secret, boolean knowsSources) {
        return secret.source()
                .map(file -> !knowsSources && Files.isRegularFile(file))
                .orElse(secret.kind() == Secret.Kind.CREDENTIAL);
    }

    /** Whether a secret is the value of this variable below a key {@code env}. */
    static boolean isVariable(Secret secret, String variable) {
        return secret.name().endsWith(".env." + variable);
    }

    /** @param key the name of the variable, or else the nearest key of the plan */
    String hide(String key, String text) {
        Optional<Secret> variable = candidates.stream()
                .filter(secret ->
                        isVariable(secret, key) && secret.value().equals(text) && !HiddenValues.isOnlyVariable(text))
                .findFirst();
        if (variable.isPresent()) {
            used.add(variable.get());
            return variable.get().reference();
        }
        // A value goes before its parts. Of two secrets with the same value, a variable gets the one with its name.
        List<Secret> quoted = candidates.stream()
                .filter(secret -> text.contains(StoredSecrets.spelled(key, secret)) && Secrets.isMasked(secret))
                .sorted(Comparator.comparingInt(
                                (Secret secret) -> -secret.value().length())
                        .thenComparing(secret -> !secret.name().equals(key)))
                .toList();
        String hidden = text;
        for (Secret secret : quoted) {
            hidden = Secrets.outsideReferences(
                    hidden, part -> part.replace(StoredSecrets.spelled(key, secret), secret.reference()));
            if (hidden.contains(secret.reference())) {
                used.add(secret);
            }
        }
        return hidden;
    }

    /** Replaces the values of the options that are credentials, including those that are too short for {@link #hide}. */
    List<String> hideCredentials(List<String> words) {
        return CredentialOptions.replace(words, credential -> {
            Optional<Secret> known = candidates.stream()
                    .filter(secret -> secret.value().equals(credential.value()))
                    .findFirst();
            known.ifPresent(used::add);
            return known.map(Secret::reference).orElse(credential.value());
        });
    }

    /** The same as {@link #hide} for an argument, which may have the form {@code NAME=value}. */
    String hideWord(String word) {
        String[] parts = word.split("=", 2);
        boolean isAssignment =
                parts.length == 2 && candidates.stream().anyMatch(secret -> isVariable(secret, parts[0]));
        return isAssignment ? parts[0] + "=" + hide(parts[0], parts[1]) : hide("", word);
    }

    List<Secret> used() {
        return List.copyOf(used);
    }

    /** The flags with which a test finds the values that have been hidden so far. */
    List<String> flags(Function<Path, String> path) {
        return used.stream()
                .flatMap(secret -> secret.source().stream())
                .distinct()
                .flatMap(source -> Stream.of(FLAG, path.apply(source)))
                .toList();
    }
}
