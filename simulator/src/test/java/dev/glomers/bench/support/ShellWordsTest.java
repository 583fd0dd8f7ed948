package dev.glomers.bench.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShellWordsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ./all echo          | ./all;echo
            ` ./all   echo `    | ./all;echo
            './my node' a"b c"d | ./my node;ab cd
            my\\ node           | my node
            a '' b              | a;;b
            "\\"\\a$"            | "\\a$
            '$(date)'           | $(date)
            a~/b x=~/c          | a~/b;x=~/c
            """)
    void aLineIsSplitAsAShellDoes(String line, String words) {
        assertEquals(Optional.of(List.of(words.split(";", -1))), ShellWords.split(line));
    }

    @Test
    void anOpenQuoteIsNoCommand() {
        assertEquals(Optional.empty(), ShellWords.split("./it's here"));
    }

    @Test
    void whatIsQuotedComesBack() {
        List<String> words = List.of("", "a b", "it's", "$(touch x)", "~/a", "-n", "a\"\\b", "\n");
        assertEquals(Optional.of(words), ShellWords.split(ShellWords.join(words)));
    }

    @Test
    void theHomeFolderIsOnlyMeantAtTheBeginning() {
        String home = ShellWords.withHome("~/");
        assertEquals(home + "go/bin/echo", ShellWords.withHome("~/go/bin/echo"));
        assertEquals(Optional.of(List.of(home + "a", home + "b c")), ShellWords.split("~/a ~/'b c'"));
        for (String other : List.of("~", "~ann/x", "./~/x", "a~/x", "")) {
            assertEquals(other, ShellWords.withHome(other));
        }
        assertEquals(
                Optional.of(
                        "write the whole path instead of ~ann, which only a shell replaces, and not in quotes or after ="),
                ShellWords.fixForTilde("/here/~ann/x"));
        assertEquals(Optional.empty(), ShellWords.fixForTilde("/here/a~/x"));
    }
}
