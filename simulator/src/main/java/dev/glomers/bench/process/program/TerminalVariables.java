package dev.glomers.bench.process.program;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * The environment variables that shells, terminals and our launchers set for themselves. No node needs them, and each
 * command sets others. But a program in Go with one variable more, or a longer one, collects its garbage at another
 * moment, and then other threads run first: the same seed would give another history.
 */
public final class TerminalVariables {
    private static final Pattern NAME = Pattern.compile(
            "_|(OLD)?PWD|SHLVL|COLUMNS|LINES|WINDOWID|DISPLAY|STY|"
                    + "(TERM|COLORTERM|LS_COLORS|TMUX|SSH_|GPG_|XDG_(CURRENT|MENU|RUNTIME|SEAT|SESSION|VTNR)|DBUS_|WAYLAND_|DESKTOP_"
                    + "|SESSION_|VTE_|GNOME_|KDE_|KONSOLE_|ITERM_|VSCODE_|INVOCATION_ID|JOURNAL_STREAM|GLOMERS_(COMMIT|FAMILY|LOG)).*");

    private TerminalVariables() {}

    public static boolean contains(String name) {
        return NAME.matcher(name).matches();
    }

    public static void removeFrom(Map<String, String> environment) {
        environment.keySet().removeIf(TerminalVariables::contains);
    }
}
