package dev.glomers.bench.process.program;

import dev.glomers.bench.support.RunScope;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Decides which environment variables of this JVM a node in virtual time inherits.
 *
 * <p>Any variable can change a history, even one that the node never reads: it moves the stack, and a runtime that
 * copies the environment collects its garbage at another moment. But nodes may be configured by variables that the user
 * has exported. So a node inherits the variables of runtimes and servers, those that its own files mention, and those
 * that the user lists. docs/machine.md states the rule.
 */
public final class InheritedVariables {
    /** The user lists further names in this variable, separated by commas. A star matches any text. */
    private static final String LIST = "GLOMERS_INHERIT";

    /** These are read by code that is installed on the machine, rather than by the node's own files. */
    private static final Pattern OF_RUNTIMES = Pattern.compile("PATH|HOME|USER|LOGNAME|LANG|LANGUAGE|TZ|CLASSPATH"
            + "|VIRTUAL_ENV|CONDA_PREFIX|GLIBC_TUNABLES|LONGEST_CALCULATION|DATABASE_URL|DEBUG|[A-Z]+SAN_OPTIONS"
            + "|XDG_(CACHE|CONFIG|DATA)_HOME|GO(ROOT|PATH|FLAGS|CACHE|MODCACHE|PROXY|TOOLCHAIN|WORK|ENV|COVERDIR"
            + "|DEBUG|GC|MEMLIMIT|MAXPROCS|TRACEBACK|EXPERIMENT|RACE)|PG[A-Z]+"
            + "|(PYTHON|RUBY|PERL|RUST|OCAML|GHC).*"
            + "|(LC|LD|MALLOC|OMP|SSL_CERT|OPENSSL|JAVA|_JAVA|JDK|JVM|NODE|DENO|BUN|CGO|CARGO|TOKIO|GEM|BUNDLE|ERL"
            + "|ELIXIR|MIX|DOTNET|ASPNETCORE|LUA|JULIA|PHP|UV|ASDF|MISE|PYENV|RBENV|VOLTA|NIX_LD|COVERAGE|LLVM_PROFILE"
            + "|SPRING|QUARKUS|MICRONAUT|FLASK|DJANGO|UVICORN|GUNICORN|RAILS|RACK|GIN|GRPC|ANTITHESIS"
            + "|ETCD|CONSUL|NATS|KAFKA|ZOO|RABBITMQ|MYSQL|MARIADB|REDIS)_.*|NIX_LD");

    private static final Pattern OF_SESSION = Pattern.compile("PATH|USER|LOGNAME|LANG|LANGUAGE|LC_.*|TZ");

    /** Each command is examined once, so that all tests of a run or hunt get the same variables. */
    private static final RunScope.Key<Map<String, Set<String>>> BY_COMMAND = RunScope.map();

    private InheritedVariables() {}

    /** The names that a node with these words and this working directory inherits from this JVM. */
    static Set<String> of(List<String> words, Path directory) {
        String command = directory + "\0" + String.join("\0", words);
        return BY_COMMAND.current().computeIfAbsent(command, first -> of(words, directory, System.getenv()));
    }

    static Set<String> of(List<String> words, Path directory, Map<String, String> environment) {
        Pattern listed = patternOf(environment.getOrDefault(LIST, ""));
        Set<String> inherited = new TreeSet<>();
        List<String> undecided = new ArrayList<>();
        for (String name : new TreeMap<>(environment).keySet()) {
            if (!name.equals(LIST)
                    && (listed.matcher(name).matches()
                            || OF_RUNTIMES.matcher(name).matches())) {
                inherited.add(name);
            } else if (!name.equals(LIST) && !name.equals("HOSTNAME") && !TerminalVariables.contains(name)) {
                undecided.add(name);
            }
        }
        if (!undecided.isEmpty()) {
            MentionedNames mentioned = new MentionedNames(undecided);
            mentioned.searchText(String.join(" ", words));
            ProgramSources.of(words, directory).forEach(mentioned::searchFile);
            inherited.addAll(mentioned.found());
        }
        return inherited;
    }

    /** Whether the user has asked that nodes inherit this variable. */
    public static boolean isListed(String name, Map<String, String> environment) {
        return patternOf(environment.getOrDefault(LIST, "")).matcher(name).matches();
    }

    /** Whether a variable only says who has logged in, and where. */
    public static boolean isOfSession(String name) {
        return OF_SESSION.matcher(name).matches() || name.equals("HOME");
    }

    private static Pattern patternOf(String list) {
        List<String> alternatives = new ArrayList<>();
        for (String name : list.split(",", -1)) {
            alternatives.add(Pattern.quote(name.strip()).replace("*", "\\E.*\\Q"));
        }
        return Pattern.compile(String.join("|", alternatives));
    }
}
