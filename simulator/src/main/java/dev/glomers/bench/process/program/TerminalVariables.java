package dev.glomers.bench.process.program;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * The environment variables that shells, terminals and login sessions set for themselves, so that they differ between two
 * windows of one user. Nodes do not get them, so no pattern may match a likely setting such as TERM_LIMIT or SESSION_TIMEOUT.
 */
public final class TerminalVariables {
    private static final String OF_SHELLS =
            "_|(OLD)?PWD|SHLVL|SHELL(OPTS)?|BASHOPTS|PS[0-4]|R?PROMPT|PROMPT_COMMAND|FPATH"
                    + "|HIST(CONTROL|FILE|FILESIZE|IGNORE|SIZE|TIMEFORMAT)|(USER_)?ZDOTDIR|ZSH|SHELL_SESSION_(DIR|FILE|ID)"
                    + "|(ATUIN|DIRENV|MCFLY|STARSHIP|P9K|_P9K|POSH|__MISE|__fish)_.*|CONDA_(PROMPT_MODIFIER|SHLVL)";

    private static final String OF_TERMINALS =
            "TERM(CAP|INFO|INFO_DIRS|INAL_EMULATOR)?|TERM_(FEATURES|PROGRAM.*|SESSION_ID)"
                    + "|COLUMNS|LINES|COLOR(TERM|FGBG)|CLICOLOR(_FORCE)?|(NO|FORCE)_COLOR|LS_?COLORS|LC_TERMINAL(_VERSION)?"
                    + "|WINDOW(ID|PATH)|STY|TMUX|ZELLIJ|NVIM|INSIDE_EMACS|GPG_TTY|WT_(SESSION|PROFILE_ID)|WSL(ENV|_.*)"
                    + "|(ALACRITTY|GHOSTTY|ITERM|KITTY|KONSOLE|TERMINATOR|TILIX|TMUX|VSCODE|VTE|WARP|WEZTERM|XTERM|ZELLIJ)_.*"
                    + "|EDITOR|VISUAL|BROWSER|(GIT_|MAN)?PAGER|LESS(OPEN|CLOSE|_TERMCAP_.*)?|GIT_(ASKPASS|EDITOR)|(MAN|INFO)PATH";

    private static final String OF_LOGINS = "HOSTNAME|MAIL|MOTD_SHOWN|SUDO_(COMMAND|GID|HOME|UID|USER)|KRB5CCNAME"
            + "|SSH_(AGENT_.*|ASKPASS.*|AUTH_SOCK|CLIENT|CONNECTION|TTY)|GPG_AGENT_INFO|DEBUGINFOD_URLS"
            + "|XDG_(CONFIG_DIRS|DATA_DIRS|VTNR|(ACTIVATION|CURRENT|GREETER|MENU|RUNTIME|SEAT|SESSION).*)"
            + "|DISPLAY|XAUTHORITY|XMODIFIERS|SESSION_MANAGER|GDMSESSION|(SWAY|I3)SOCK|CHROME_DESKTOP|ORIGINAL_XDG_.*"
            + "|(DBUS|DESKTOP|GDK|GIO|GJS|GNOME|GTK|HYPRLAND|KDE|WAYLAND)_.*|QT_(ACCESSIBILITY|IM_MODULES?)";

    private static final String OF_SYSTEMD =
            "INVOCATION_ID|JOURNAL_STREAM|MANAGERPID(FDID)?|SYSTEMD_EXEC_PID|NOTIFY_SOCKET|MEMORY_PRESSURE_(WATCH|WRITE)";

    private static final String OF_MACOS = "SECURITYSESSIONID|LaunchInstanceID|COMMAND_MODE|(XPC_|__CF|Apple_PubSub).*";

    /** Our launchers set these for each command. */
    private static final String OF_LAUNCHERS = "GLOMERS_(COMMIT|FAMILY|LOG)";

    private static final Pattern NAME =
            Pattern.compile(String.join("|", OF_SHELLS, OF_TERMINALS, OF_LOGINS, OF_SYSTEMD, OF_MACOS, OF_LAUNCHERS));

    private TerminalVariables() {}

    public static boolean contains(String name) {
        return NAME.matcher(name).matches();
    }

    public static void removeFrom(Map<String, String> environment) {
        environment.keySet().removeIf(TerminalVariables::contains);
    }
}
