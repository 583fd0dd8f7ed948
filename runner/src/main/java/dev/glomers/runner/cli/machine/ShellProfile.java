package dev.glomers.runner.cli.machine;

import dev.glomers.bench.support.ShellWords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** The file that the user's shell reads when a terminal opens, as the user would type its name. */
record ShellProfile(String file, boolean isOfFish) {
    static ShellProfile of(Map<String, String> variables, Path home) {
        String shell = variables.getOrDefault("SHELL", "").replaceFirst(".*/", "");
        String file = switch (shell) {
            // shell: this name is only compared
            case "zsh" -> variables.getOrDefault("ZDOTDIR", "~") + "/.zshrc";
            case "fish" -> variables.getOrDefault("XDG_CONFIG_HOME", "~/.config") + "/fish/config.fish";
            // shell: bash reads only the first of its three files that exists.
            case "bash" ->
                "~/"
                        + Stream.of(".bash_profile", ".bash_login")
                                .filter(name -> Files.exists(home.resolve(name)))
                                .findFirst()
                                .orElse(".profile");
            default -> "~/.profile";
        };
        return new ShellProfile(file, shell.equals("fish"));
    }

    /** The command that puts a directory at the beginning of the PATH. */
    String lineToPrepend(String directory) {
        String quoted = ShellWords.quoted(directory);
        if (isOfFish) {
            return "fish_add_path " + quoted;
        }
        return "export PATH=" + (quoted.equals(directory) ? "\"" + directory + ":$PATH\"" : quoted + ":\"$PATH\"");
    }
}
