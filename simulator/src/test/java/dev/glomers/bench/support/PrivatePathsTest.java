package dev.glomers.bench.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PrivatePathsTest {
    private static final PrivatePaths PATHS =
            PrivatePaths.around(Path.of("/mnt/disk/o'neil_a/shop"), Optional.of(Path.of("/home/ada")));

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        File "/mnt/disk/o'neil_a/shop/./node.py", line 9 | File "./node.py", line 9
        It runs in /mnt/disk/o'neil_a/shop.              | It runs in ./.
        --config=/mnt/disk/o'neil_a/shop2/a              | --config=../shop2/a
        <dd>/mnt/disk/o&#39;neil_a/shop/a</dd>           | <dd>./a</dd>
        /mnt/disk/o'neil\\_a/shop/a                     | ./a
        at file:///home/ada/lib.js:1 -I/home/ada/include | at file://~/lib.js:1 -I~/include
        /home/adam /home/ada.b ../home/ada /usr/lib      | /home/adam /home/ada.b ../home/ada /usr/lib
        """)
    void pathsInAndNearTheProjectAndInTheHomeDirectoryAreShortened(String text, String expected) {
        assertEquals(expected, PATHS.shorten(text));
    }

    @Test
    void theDirectoriesOfTheSystemStay() {
        String text = "GET /root /work/node /opt/glomers/lib /var/lib/mysql";
        for (String project : List.of("/work", "/opt/glomers", "/var/lib/builds")) {
            assertEquals(
                    text,
                    PrivatePaths.around(Path.of(project), Optional.of(Path.of("/root")))
                            .shorten(text));
        }
    }

    @Test
    void aShellGetsTheAbsolutePathsFromItsVariables() {
        assertEquals("\"$PWD\"'/a b:'\"$HOME\"", PATHS.inShell("/mnt/disk/o'neil_a/shop/a b:/home/ada"));
        assertEquals("\"$PWD\"/../lib", PATHS.inShell("/mnt/disk/o'neil_a/lib"));
    }
}
