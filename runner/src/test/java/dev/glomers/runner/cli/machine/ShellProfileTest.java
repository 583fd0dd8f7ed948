package dev.glomers.runner.cli.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShellProfileTest {
    @TempDir
    private Path home = Path.of("");

    @ParameterizedTest
    @CsvSource({
        "/bin/zsh, ~/.zshrc, export PATH=\"/b:$PATH\"",
        "/bin/bash, ~/.profile, export PATH=\"/b:$PATH\"",
        "/opt/homebrew/bin/fish, ~/.config/fish/config.fish, fish_add_path /b",
        "'', ~/.profile, export PATH=\"/b:$PATH\""
    })
    void theAdviceFitsTheShell(String shell, String file, String line) {
        ShellProfile profile = ShellProfile.of(Map.of("SHELL", shell), home);

        assertEquals(file, profile.file());
        assertEquals(line, profile.lineToPrepend("/b"));
    }

    @Test
    void aBashProfileHidesTheProfile() throws IOException {
        Files.writeString(home.resolve(".bash_profile"), "");

        assertEquals(
                "~/.bash_profile",
                ShellProfile.of(Map.of("SHELL", "/bin/bash"), home).file());
    }
}
