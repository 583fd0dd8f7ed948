package dev.glomers.bench.process.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.text.Secret;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InheritedVariablesTest {
    private static final String OWN = "PATH=/opt/bin:/usr/bin HOME=/home/ada LANG=C.UTF-8 ECHO_STYLE=wrong";

    /** @param assignments words such as {@code NAME=value}, or {@code NAME} for any value */
    private static Map<String, String> environment(String assignments) {
        Map<String, String> environment = new TreeMap<>();
        for (String word : assignments.strip().split("\\s+", -1)) {
            String[] parts = word.split("=", 2);
            environment.put(parts[0], parts.length == 2 ? parts[1] : "1");
        }
        return environment;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "_ PWD OLDPWD SHLVL SHELL TERM COLORTERM LS_COLORS WINDOWID GNOME_TERMINAL_SCREEN VTE_VERSION DISPLAY",
                "TMUX TMUX_PANE TERM_PROGRAM VSCODE_IPC_HOOK_CLI GIT_ASKPASS PATH=/opt/bin:/opt/bin:/usr/bin:/opt/bin",
                "TERM_SESSION_ID ITERM_SESSION_ID LC_TERMINAL XPC_SERVICE_NAME __CFBundleIdentifier TMPDIR",
                "SSH_CLIENT SSH_CONNECTION SSH_TTY MAIL XDG_SESSION_ID DBUS_SESSION_BUS_ADDRESS BASH_FUNC_module%%",
                "SLURM_JOB_ID SLURM_ARRAY_TASK_ID SLURMD_NODENAME SRUN_DEBUG HOSTNAME ENVIRONMENT=BATCH ZE_AFFINITY_MASK",
                "JOB_COMPLETION_INDEX KUBERNETES_SERVICE_HOST KUBERNETES_PORT_443_TCP NODE_NAME MY_DB_SERVICE_HOST"
                        + " MY_DB_SERVICE_PORT_SQL MY_DB_PORT=tcp://10.0.0.7:5432 MY_DB_PORT_5432_TCP_PORT",
                "CI GITHUB_ACTIONS GITHUB_OUTPUT RUNNER_TRACKING_ID ACTIONS_ORCHESTRATION_ID ImageVersion STATS_VMFE"
                        + " GOROOT_1_23_X64 ANDROID_NDK INVOCATION_ID JOURNAL_STREAM SYSTEMD_EXEC_PID",
                "GITLAB_CI CI_NODE_INDEX CI_JOB_TOKEN FF_NETWORK_PER_BUILD RUNNER_TEMP_PROJECT_DIR DOCKER_TLS_CERTDIR",
                "JENKINS_SERVER_COOKIE HUDSON_COOKIE BUILD_TAG EXECUTOR_NUMBER NODE_NAME WORKSPACE STAGE_NAME GIT_COMMIT"
                        + " RUN_TESTS_DISPLAY_URL",
                "MAVEN_CMD_LINE_ARGS MAVEN_PROJECTBASEDIR MAKEFLAGS MAKELEVEL",
                "GLOMERS_RESULTS GLOMERS_FAMILY DOCKER_HOST http_proxy NO_PROXY"
            })
    void noTerminalLoginOrSchedulerChangesWhatANodeInherits(String added) {
        assertEquals(environment(OWN), InheritedVariables.of(environment(OWN + " " + added)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TERM_LIMIT TERMINATE_AFTER SESSION_TIMEOUT SSH_PORT LINES_PER_BATCH RUNNER_THREADS BUILD_MODE JOB_COUNT",
                "NODE_NAME WORKSPACE STATS_MS FF_FAST_PATH ENVIRONMENT=BATCH DB_SERVICE_HOST DB_PORT=5432 lower_case"
            })
    void settingsWithSimilarNamesAreInherited(String settings) {
        assertEquals(environment(settings), InheritedVariables.of(environment(settings)));
    }

    @Test
    void aJobKeepsTheSettingsThatOnlyResembleThoseOfItsScheduler() {
        String settings = "ENVIRONMENT=staging STATS_INTERVAL DB_PORT=5432";
        String markers = " SLURM_JOB_ID GITHUB_ACTIONS KUBERNETES_SERVICE_HOST";

        assertEquals(environment(settings), InheritedVariables.of(environment(settings + markers)));
    }

    @Test
    void theUserCanListWithheldVariables() {
        Map<String, String> shell = environment("GLOMERS_INHERIT=GITHUB_*,TERM GITHUB_SHA TERM SHLVL");

        assertEquals(environment("GITHUB_SHA TERM"), InheritedVariables.of(shell));
    }

    @Test
    void aContainerGetsSettingsButNotTheProgramsOfThisMachine() {
        assertTrue(
                List.of("JAVA_OPTS", "APP_HOME", "PYTHONPATH", "TZ").stream().allMatch(InheritedVariables::isPortable));
        assertFalse(List.of("PATH", "JAVA_HOME", "LD_PRELOAD").stream().anyMatch(InheritedVariables::isPortable));
    }

    @Test
    void anInheritedValueIsMaskedEvenIfItsNameResemblesThatOfATerminal() {
        List<Secret> masked = ShellSecrets.exported(environment("SESSION_SEED=k3x9q7w2z TERM_SESSION_ID=w0t0p0a1b2"));

        assertEquals(List.of("SESSION_SEED"), masked.stream().map(Secret::name).toList());
    }

    @Test
    void theAddressOfALocalSocketIsAPathAndNoSecret() {
        assertEquals(
                List.of(), ShellSecrets.exported(environment("DOCKER_HOST=unix:///tmp/daemon8412095/docker.sock")));
    }
}
