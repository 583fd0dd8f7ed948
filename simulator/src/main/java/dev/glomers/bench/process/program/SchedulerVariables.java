package dev.glomers.bench.process.program;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The environment variables with which a scheduler, a CI system or a build tool describes its job. They differ between the
 * shards of one run, and between two attempts of one shard.
 */
public final class SchedulerVariables {
    /** These names say whose they are. */
    private static final Pattern DISTINCTIVE =
            Pattern.compile("CI|JOB_COMPLETION_INDEX|MAKE(FLAGS|LEVEL|_TERM(OUT|ERR))"
                    + "|(SLURMD?|SBATCH|SRUN|SALLOC|PBS|LSB|KUBERNETES|GITHUB|ACTIONS|GITLAB|CI|JENKINS|HUDSON|BUILDKITE)_.*"
                    + "|RUNNER_(ARCH|DEBUG|ENVIRONMENT|NAME|OS|PERFLOG|TEMP|TOOL_CACHE|TRACKING_ID|USER|WORKSPACE)"
                    + "|BUILD_(DISPLAY_NAME|ID|NUMBER|TAG|URL)|JOB_(BASE_NAME|DISPLAY_URL|NAME|URL)|EXECUTOR_NUMBER"
                    + "|MAVEN_(CMD_LINE_ARGS|PROJECTBASEDIR)|MFLAGS");

    private static final List<Scheduler> SCHEDULERS = List.of(
            new Scheduler(
                    "SLURM_JOB_ID",
                    "ENVIRONMENT=BATCH|((CUDA|ROCR)_VISIBLE_DEVICES|GPU_DEVICE_ORDINAL|ZE_AFFINITY_MASK|PMIX?_\\w*)=.*"),
            new Scheduler("KUBERNETES_SERVICE_HOST", "(POD_(IP|NAME|NAMESPACE|UID)|NODE_NAME)=.*"),
            // GitHub changes the images of its runners one machine after the other.
            new Scheduler(
                    "GITHUB_ACTIONS",
                    "(Image(OS|Version)|PSModulePath|(GRADLE|LEIN)_(HOME|JAR)|(GOROOT|JAVA_HOME)_\\d\\w*"
                            + "|(ANDROID|RUNNER)_\\w*|STATS_[A-Z0-9_]{1,4}|POWERSHELL_DISTRIBUTION_CHANNEL)=.*"),
            new Scheduler("GITLAB_CI", "(FF|RUNNER)_.*"),
            new Scheduler(
                    "JENKINS_SERVER_COOKIE",
                    "(NODE_(LABELS|NAME)|WORKSPACE(_TMP)?|(STAGE|BRANCH|TAG)_NAME|RUN_\\w*DISPLAY_URL|POD_(CONTAINER|LABEL)"
                            + "|CHANGE_(AUTHOR\\w*|BRANCH|FORK|ID|TARGET|TITLE|URL)|GIT_(\\w*BRANCH|\\w*COMMIT|URL))=.*"));

    /** The variables that Kubernetes sets for a service in the pod's namespace. The group is the name of the service. */
    private static final Pattern SERVICE_LINK = Pattern.compile(
            "(\\w+?)_(SERVICE_HOST|SERVICE_PORT(_\\w+)?|PORT(_\\d+_(TCP|UDP|SCTP)(_ADDR|_PORT|_PROTO)?)?)");

    /**
     * A scheduler that also sets names which users choose for their own variables.
     *
     * @param marker a variable that is set in each of its jobs
     * @param assignments matches its variables in the form {@code NAME=value}
     */
    private record Scheduler(String marker, Pattern assignments) {
        Scheduler(String marker, String assignments) {
            this(marker, Pattern.compile(assignments, Pattern.DOTALL));
        }

        boolean hasSet(String name, Map<String, String> environment) {
            return environment.containsKey(marker)
                    && assignments.matcher(name + "=" + environment.get(name)).matches();
        }
    }

    private SchedulerVariables() {}

    /** Whether this variable of the environment is one of them. */
    public static boolean contains(String name, Map<String, String> environment) {
        return DISTINCTIVE.matcher(name).matches()
                || SCHEDULERS.stream().anyMatch(scheduler -> scheduler.hasSet(name, environment))
                || isServiceLink(name, environment);
    }

    private static boolean isServiceLink(String name, Map<String, String> environment) {
        Matcher link = SERVICE_LINK.matcher(name);
        return link.matches()
                && environment.containsKey(link.group(1) + "_SERVICE_HOST")
                && environment.getOrDefault(link.group(1) + "_PORT", "").matches("(tcp|udp|sctp)://.*");
    }
}
