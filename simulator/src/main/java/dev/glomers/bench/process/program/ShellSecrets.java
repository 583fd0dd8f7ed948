package dev.glomers.bench.process.program;

import dev.glomers.bench.support.RunScope;
import dev.glomers.checkers.text.CredentialOptions;
import dev.glomers.checkers.text.Secret;
import dev.glomers.checkers.text.Secrets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The secrets that come from the user's shell: exported variables, and the credentials on a command line. Builds and nodes
 * inherit nearly all variables, so all are masked, whichever of them a test uses.
 */
public final class ShellSecrets {
    /** These describe a job of a CI system or a scheduler. Reports have some of their values, such as the commit. */
    private static final Pattern OF_JOB = Pattern.compile(
            "HOSTNAME|JOB_(NAME|URL)|BUILD_(ID|NUMBER|TAG|URL)|GIT_(COMMIT|BRANCH)"
                    + "|(GLOMERS|MAELSTROM|GITHUB|RUNNER|SLURM|KUBERNETES)_.*|CI_(COMMIT|JOB|PIPELINE|PROJECT|RUNNER)_.*");

    /** The name under which the password in a URL is stored. */
    private static final String IN_URL = "URL_PASSWORD";

    private static final RunScope.Key<Set<String>> NOTED = RunScope.set();

    private ShellSecrets() {}

    /** Masks the exported variables, and the credentials among the words that the user has typed, from now on. */
    public static void noteCommandLine(List<String> words) {
        // Reports must be able to show the values of our own flags, as in --revision $COMMIT or --results $DIRECTORY.
        List<String> ours = words.stream()
                .takeWhile(word -> !word.equals("--"))
                .map(word -> word.split("\\s", 2)[0])
                .toList();
        List<Secret> typed = new ArrayList<>();
        for (Secret variable : exported(System.getenv())) {
            if (variable.kind() == Secret.Kind.SETTING && isIn(ours, variable)) {
                Secrets.exempt(List.of(variable.value()));
            } else if (Secrets.isMasked(variable) && isIn(words, variable)) {
                typed.add(credential(variable.name(), variable.value()));
            }
        }
        noteLaunch(words);
        Secrets.add(typed);
    }

    private static boolean isIn(List<String> words, Secret secret) {
        return words.stream().anyMatch(word -> word.contains(secret.value()));
    }

    /** Masks the exported variables, and the credentials among the arguments of a program, from now on. */
    public static void noteLaunch(List<String> arguments) {
        if (NOTED.current().add("")) {
            Secrets.add(exported(System.getenv()));
        }
        for (String word : arguments) {
            Secret.passwordInUrl(word).ifPresent(password -> note(IN_URL, password));
        }
        // In Maelstrom's place, the simulator gets the variables of an experiment in this form.
        for (String assignment : DirectoryShell.exportsIn(arguments)) {
            String[] parts = assignment.split("=", 2);
            if (parts.length == 2 && Secrets.isMasked(ofVariable(parts[0], parts[1]))) {
                note(parts[0], parts[1]);
            }
        }
        CredentialOptions.in(arguments).forEach(credential -> note(credential.option(), credential.value()));
    }

    /** A command line for the archive, with references in place of its secrets. */
    public static List<String> hide(List<String> words) {
        return CredentialOptions.replace(
                        words,
                        credential ->
                                note(credential.option(), credential.value()).reference())
                .stream()
                .map(Secrets::mask)
                .toList();
    }

    /** Names a credential like a variable, so that the user can export it for a replay: {@code --api-key} gives API_KEY. */
    private static synchronized Secret note(String option, String value) {
        Set<String> taken = new TreeSet<>();
        for (Secret known : Secrets.known()) {
            if (known.value().equals(value)
                    && known.kind() == Secret.Kind.CREDENTIAL
                    && known.source().isEmpty()) {
                return known;
            }
            taken.add(known.name());
        }
        String plain = option.toUpperCase(Locale.ROOT).replaceAll("\\W", "_");
        String name = plain;
        for (int number = 2; taken.contains(name); number++) {
            name = plain + "_" + number;
        }
        Secret secret = credential(name, value);
        Secrets.add(List.of(secret));
        return secret;
    }

    private static Secret credential(String name, String value) {
        return new Secret(name, value, Secret.Kind.CREDENTIAL, Optional.empty());
    }

    static List<Secret> exported(Map<String, String> environment) {
        // Any path in a report may contain the name of the user, of a job or of a virtual environment.
        String paths = Path.of("").toAbsolutePath() + ":" + environment.get("HOME") + ":" + environment.get("PATH");
        List<Secret> secrets = new ArrayList<>();
        new TreeMap<>(environment).forEach((name, value) -> {
            Secret variable = ofVariable(name, value);
            boolean isPublic = CredentialOptions.isAbsolutePath(value.replaceFirst("^(unix|file)://", ""))
                    || InheritedVariables.isOfSession(name)
                    || TerminalVariables.contains(name)
                    || OF_JOB.matcher(name).matches()
                    || paths.contains(value);
            if (variable.kind() == Secret.Kind.CREDENTIAL || !isPublic) {
                secrets.add(variable);
            }
        });
        return secrets;
    }

    /** An exported variable. Its name decides whether a short value is masked too. */
    public static Secret ofVariable(String name, String value) {
        return CredentialOptions.isOne(name, value)
                ? credential(name, value)
                : new Secret(name, value, Secret.Kind.SETTING, Optional.empty());
    }
}
