package dev.glomers.bench.process.nodelog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logs of crashed programs from real runtimes; those of Erlang, and some of Ruby, are from public reports. */
class PanicTest {
    private static final Path LOGS = Path.of("src/test/resources/panics");

    private static List<String> log(String name) throws IOException {
        return Files.readAllLines(LOGS.resolve(name + ".txt"));
    }

    private static Panic panic(String name) throws IOException {
        return Panic.last(log(name)).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            go-index            | Go      | panic: runtime error: index out of range [5] with length 3 (index.go:12)
            go-nil              | Go      | panic: runtime error: invalid memory address or nil pointer dereference (index.go:22)
            go-error            | Go      | panic: cannot parse: line two (index.go:24)
            go-goroutine        | Go      | panic: in a goroutine (index.go:40)
            go-deadlock         | Go      | fatal error: all goroutines are asleep - deadlock! (index.go:28)
            go-map              | Go      | fatal error: concurrent map writes (index.go:34)
            go-library          | Go      | panic: Invalid order, should be at least 3 (main.go:14)
            go-race             | Go      | DATA RACE (main.go:40)
            go-scanner          | Go      | bufio.Scanner: token too long
            rust-index          | Rust    | index out of bounds: the len is 3 but the index is 5 (main.rs:2)
            rust-1.72           | Rust    | index out of bounds: the len is 3 but the index is 5 (main.rs:2)
            rust-backtrace      | Rust    | index out of bounds: the len is 3 but the index is 5 (main.rs:2)
            rust-unwrap         | Rust    | called `Result::unwrap()` on an `Err` value: ParseIntError { kind: InvalidDigit } (main.rs:9)
            rust-assert         | Rust    | assertion `left == right` failed: sizes (main.rs:10)
            rust-thread         | Rust    | in a thread (main.rs:11)
            rust-deep           | Rust    | fatal runtime error: stack overflow, aborting
            python-key          | Python  | KeyError: 'msg_id' (n.py:4)
            python-json         | Python  | json.decoder.JSONDecodeError: Expecting property name enclosed in double quotes: line 1 column 2 (char 1) (n.py:9)
            python-chain        | Python  | RuntimeError: cannot handle it (n.py:14)
            python-during       | Python  | TypeError: 'NoneType' object is not subscriptable (n.py:4)
            python-thread       | Python  | KeyError: 'body' (n.py:4)
            python-group        | Python  | ExceptionGroup: two (2 sub-exceptions); caused by ValueError: a (n.py:26)
            python-recursion    | Python  | RecursionError: maximum recursion depth exceeded (n.py:28)
            python-bare         | Python  | AssertionError (n.py:31)
            python-syntax       | Python  | SyntaxError: '(' was never closed (syntax.py:2)
            python-indent       | Python  | IndentationError: expected an indented block after function definition on line 1 (indent.py:2)
            java-cause          | Java    | Node$BadState: no msg_id; caused by java.lang.NullPointerException: Cannot invoke "java.lang.Integer.intValue()" because the return value of "java.util.Map.get(Object)" is null (Node.java:6)
            java-list           | Java    | java.lang.ArrayIndexOutOfBoundsException: Index 5 out of bounds for length 3 (Node.java:12)
            java-printed        | Java    | java.lang.NumberFormatException: For input string: "x" (Node.java:13)
            java-main-class     | Java    | Error: Could not find or load main class Nope; caused by java.lang.ClassNotFoundException: Nope
            java-jar            | Java    | Error: Unable to access jarfile nope.jar
            node-type           | Node.js | TypeError: Cannot read properties of undefined (reading 'length') (n.js:3)
            node-string         | Node.js | no such node (n.js:6)
            node-assert         | Node.js | AssertionError [ERR_ASSERTION]: Expected values to be strictly equal: 1 !== 2 (n.js:7)
            node-promise        | Node.js | Error: late (n.js:8)
            node-json           | Node.js | SyntaxError: Unexpected end of JSON input (n.js:10)
            node-module         | Node.js | Error: Cannot find module './nope' Require stack: - /srv/node/n.js (n.js:11)
            node-syntax         | Node.js | SyntaxError: Unexpected end of input (syntax.js:2)
            ruby-2.4            | Ruby    | divided by 0 (ZeroDivisionError) (division_service.rb:9)
            ruby-3.4            | Ruby    | undefined local variable or method 'time' for main (NameError) (-e:1)
            ruby-load           | Ruby    | cannot load such file -- maelstrom (LoadError) (node.rb:3)
            elixir-script       | Elixir  | ** (Jason.DecodeError) unexpected end of input at position 0 (jason.ex:92)
            elixir-genserver    | Elixir  | ** (RuntimeError) attempted to cast GenServer Boundary.Mix.Xref but no handle_cast/2 clause was provided (gen_server.ex:819)
            erlang-escript      | Erlang  | exception error: no function clause matching (rt_config.erl:71)
            erlang-boot         | Erlang  | {"init terminating in do_boot",{undef,[{test,main,[],[]},{init,start_it,1,[]},{init,start_em,1,[]}]}}
            cpp-throw           | C++     | terminate called after throwing an instance of 'std::runtime_error': no such key
            cpp-int             | C++     | terminate called after throwing an instance of 'int'
            cpp-race            | C       | data race (node.cc:3)
            cpp-assert          | C       | ct: c/t.cpp:4: int main(int, char**): Assertion `n == 5' failed.
            dotnet              | .NET    | System.Collections.Generic.KeyNotFoundException: The given key 'msg_id' was not present in the dictionary. (Program.cs:12)
            ocaml               | OCaml   | Fatal error: exception Not_found (node.ml:12)
            erlang-eval         | Erlang  | exception error: bad argument
            lua                 | Lua     | attempt to index a nil value (global 'nosuch') (crash.lua:4)
            php                 | PHP     | Error: Call to undefined function strtouper() (crash.php:8)
            tcl                 | Tcl     | can't read "nosuch": no such variable (crash.tcl:5)
            lisp                | Lisp    | junk in string "c2"
            raku                | Raku    | Cannot convert string to number: base-10 number must begin with valid digits or '.' in '⏏abc' (indicated by ⏏) (crash.raku:4)
            haskell             | Haskell | echo: Prelude.head: empty list (Main.hs:12)
            julia               | Julia   | KeyError: key "text" not found (echo.jl:7)
            clojure             | Clojure | Execution error (NullPointerException): Cannot invoke "Object.getClass()" because "x" is null (n.clj:1)
            cpp-map             | C++     | terminate called after throwing an instance of 'std::out_of_range': map::at
            deno                | Node.js | TypeError: Cannot read properties of undefined (reading 'length') (n.ts:3)
            dotnet-task         | .NET    | System.AggregateException: One or more errors occurred. (Object reference not set to an instance of an object.) ---> System.NullReferenceException: Object reference not set to an instance of an object. (Program.cs:3)
            elixir-key          | Elixir  | ** (KeyError) key "msg_id" not found in: %{"type" => "init"} (n.exs:2)
            go-conversion       | Go      | panic: interface conversion: interface {} is float64, not int (main.go:6)
            go-deferred         | Go      | panic: assignment to entry in nil map (main.go:7)
            java-future         | Java    | java.util.concurrent.CompletionException: java.lang.NullPointerException: Cannot invoke "String.length()" because the return value of "java.util.Map.get(Object)" is null (Node.java:9)
            java-lines          | Java    | java.lang.IllegalStateException: no handler for "read" in {"type": "read"} (Node.java:10)
            java-null           | Java    | java.lang.NullPointerException: Cannot invoke "String.trim()" because the return value of "java.util.Map.get(Object)" is null (Node.java:7)
            java-timer          | Java    | java.lang.NumberFormatException: For input string: "n1" under radix 16 (Node.java:8)
            lua-field           | Lua     | attempt to index a nil value (field 'txn') (n.lua:2)
            mono                | .NET    | System.NullReferenceException: Object reference not set to an instance of an object (Node.cs:3)
            node-cause          | Node.js | Error: cas failed; caused by TypeError: from is undefined (n.js:4)
            node-long-object    | Node.js | { type: 'error', code: 22, in_reply_to: 17, text: 'current value 12 is not 11, so the cas has failed' } (n.js:3)
            node-object         | Node.js | { code: 20, text: 'key "sum" does not exist' } (n.js:2)
            php-chain           | PHP     | JsonException: Syntax error (m.php:2)
            python-lines        | Python  | ValueError: field msg_id is missing (n.py:10)
            python-local        | Python  | local.<locals>.Refused: no "text" in body (n.py:4)
            python-task         | Python  | KeyError: 'n1' (n.py:5)
            ruby-json           | Ruby    | 859: unexpected token at '{"src": 'c1': 1} (JSON::ParserError) ' (n.rb:5)
            ruby-nil            | Ruby    | undefined method `[]' for nil:NilClass (NoMethodError) (n.rb:3)
            ruby-thread         | Ruby    | key not found: "msg_id" (KeyError) (n.rb:4)
            rust-anyhow         | Rust    | Error: handling init; caused by invalid digit found in string
            rust-expect         | Rust    | can't read 'body' of "init": "missing field `msg_id`" (main.rs:4)
            """)
    void itsMessageAndItsPlaceAreFound(String name, String language, String words) throws IOException {
        Panic panic = panic(name);
        assertEquals(words, panic.describe());
        assertEquals(language, panic.language());
    }

    @Test
    void theThreadThatAnErrorHasEndedIsNamed() throws IOException {
        assertEquals("thread \"Thread-1 (<lambda>)\"", panic("python-thread").thread());
        assertEquals("thread \"main\"", panic("java-list").thread());
        assertEquals("thread \"main\"", panic("java-null").thread());
        assertEquals("", panic("lua").thread());
    }

    @Test
    void aProgramGoesOnAfterARaceAndNotAfterACrash() throws IOException {
        assertFalse(panic("go-race").isCrash());
        assertFalse(panic("cpp-race").isCrash());
        assertTrue(panic("go-map").isCrash());
    }

    @Test
    void thePanicIsFoundInEveryLog() throws IOException {
        try (Stream<Path> logs = Files.list(LOGS)) {
            List<String> silent = logs.map(log -> log.getFileName().toString().replace(".txt", ""))
                    .filter(name -> {
                        try {
                            return Panic.last(log(name)).isEmpty();
                        } catch (IOException e) {
                            throw new AssertionError(e);
                        }
                    })
                    .toList();
            assertEquals(List.of(), silent);
        }
    }

    @Test
    void theFramesMatchTheLog() throws IOException {
        assertEquals(
                List.of("main.(*node).next(...)", "/srv/go/index.go:12", "main.main()", "/srv/go/index.go:19 +0x314"),
                panic("go-index").frames());
        assertEquals(
                List.of("File \"/srv/py/n.py\", line 7, in <module>", "File \"/srv/py/n.py\", line 4, in handle"),
                panic("python-key").frames());
        assertEquals(
                List.of("at Node.handle(Node.java:6)", "at Node.main(Node.java:11)", "at Node.handle(Node.java:5)"),
                panic("java-cause").frames());
        assertEquals(
                List.of("from division_service.rb:9:in `divide'", "from division_service.rb:13:in `<main>'"),
                panic("ruby-2.4").frames());
        assertTrue(panic("c-sanitizer").message().startsWith("AddressSanitizer: heap-buffer-overflow on address"));
        assertEquals("t.cpp:4", panic("c-sanitizer").place());
    }

    @Test
    void aPanicIsFoundAnywhereInALog() throws IOException {
        try (Stream<Path> logs = Files.list(LOGS)) {
            for (Path log : logs.sorted().toList()) {
                List<String> alone = Files.readAllLines(log);
                Optional<Panic> expected = Panic.last(alone);
                List<String> among = new ArrayList<>(Collections.nCopies(500, "12:30:45 INFO: got a message (gossip)"));
                among.addAll(alone);
                among.addAll(Collections.nCopies(500, "12:30:46 INFO: got another (gossip)"));
                assertEquals(expected, Panic.last(among), log::toString);
                List<String> coloured = alone.stream()
                        .map(line -> line.replaceFirst("(\\S.*)", "\u001b[31m$1\u001b[0m"))
                        .toList();
                assertEquals(expected, Panic.last(coloured), log::toString);
            }
        }
    }

    @Test
    void theLastPanicCounts() throws IOException {
        List<String> both = new ArrayList<>(log("python-key"));
        both.addAll(log("go-index"));
        assertEquals("Go", Panic.last(both).orElseThrow().language());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            12:30:45: connected (OK)
            received {"type":"error","code":13}
            TypeError
            java.lang.String
            don't panic: all is well
            thread pool started at 12:30:45
            at last
            """)
    void anOrdinaryLineIsNone(String line) {
        assertEquals(Optional.empty(), Panic.last(List.of("starting", line, "going on", "", "ready")));
    }

    @Test
    void aLongExceptionIsQuotedWholeWithItsCause() {
        String outer = "java.lang.IllegalStateException: " + "outer ".repeat(150) + "end";
        String inner = "java.io.IOException: " + "inner ".repeat(150) + "end";
        List<String> lines = List.of(
                "Exception in thread \"main\" " + outer,
                "second line",
                "\tat Node.main(Node.java:3)",
                "Caused by: " + inner,
                "an unrelated line");

        assertEquals(
                outer + " second line; caused by " + inner + " (Node.java:3)",
                Panic.last(lines).orElseThrow().describe());
    }

    @Test
    void furtherLinesOfAMessageDoNotChangeItsSignature() throws IOException {
        assertEquals(
                "panic at index.go:24, saying: cannot parse", panic("go-error").identity());
    }

    @Test
    void aStackWithoutEndIsCutAndSoIsALongMessage() {
        List<String> lines = new ArrayList<>(List.of("panic: " + "x".repeat(1000), "", "goroutine 1 [running]:"));
        for (int i = 0; i < 1000; i++) {
            lines.add("main.f(" + i + ")");
            lines.add("\t/srv/main.go:" + i + " +0x1d");
        }
        Panic panic = Panic.last(lines).orElseThrow();
        assertEquals(Panic.MAX_MESSAGE, panic.message().length());
        assertEquals(Panic.MAX_FRAMES, panic.frames().size());
        assertEquals("main.go:0", panic.place());
    }

    @Test
    void alsoInPythonTheInnermostFramesAreKept() {
        List<String> lines = new ArrayList<>(List.of("Traceback (most recent call last):"));
        for (int i = 0; i < 100; i++) {
            lines.add("  File \"/srv/n.py\", line " + i + ", in f");
        }
        lines.add("ValueError: deep");
        Panic panic = Panic.last(lines).orElseThrow();
        assertEquals("ValueError: deep (n.py:99)", panic.describe());
        assertTrue(panic.frames().get(0).contains("line 80"), panic.frames()::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            FileNotFoundError: [Errno 2] No such file or directory: '/tmp/a/n0.json' | create /tmp/a/n0.json or its directory first
            FileNotFoundError: [Errno 2] No such file or directory: 'n0.json'        | use an absolute path, since nodes do not run in your directory
            KeyError: key "text" not found                                           | correct the key "text", which the Dict does not have, or read it with get
            Error: Unable to access jarfile /home/me/node.jar                        | correct the path /home/me/node.jar, where no jar can be read
            """)
    void theFixFitsTheMessage(String message, String fix) {
        assertEquals(fix, new Panic("", message, message, "", "", Panic.Origin.RUNTIME, List.of(), true, "").fix());
    }
}
