package dev.glomers.bench.process.nodelog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A panic names the program's own code, and no fix points into a library. */
class PanicPlaceTest {
    private static final String NULL =
            "java.lang.NullPointerException: Cannot invoke \"a.b()\" because \"a\" is null\n";

    private static void assertPanic(String place, String fix, String log) {
        Panic panic = Panic.last(log.lines().toList()).orElseThrow();
        assertEquals(place, panic.place());
        assertEquals(fix, panic.fix());
    }

    @Test
    void aRefusalOfAnUnknownJavaLibraryNamesItsCallerAndBlamesNoLine() {
        assertPanic("Membership.java:186, called from MyAdapter.java:57", "", """
                java.lang.SecurityException: the join was rejected
                \tat org.example.library.Membership.checkResponse(Membership.java:186)
                \tat org.example.library.Channel.connect(Channel.java:330)
                \tat MyAdapter.start(MyAdapter.java:57)
                \tat java.base/java.lang.Thread.run(Thread.java:840)
                """);
    }

    @Test
    void aHandlerBetweenTwoFramesOfAnUnknownLibraryIsNamed() {
        assertPanic("Codec.java:9, called from Orders.java:31", "", NULL + """
                \tat net.rpc.codec.Codec.write(Codec.java:9) ~[rpc-1.2.jar:1.2]
                \tat app//com.shop.api.Orders.lambda$place$0(Orders.java:31)
                \tat com.shop.Routes.handle(Routes.java:12)
                \tat net.rpc.Loop.run(Loop.java:77)
                """);
    }

    @Test
    void aWellKnownJavaLibraryIsSkipped() {
        assertPanic("Store.java:20", "", NULL + """
                \tat org.jgroups.JChannel.connect(JChannel.java:330)
                \tat com.shop.db.Store.<init>(Store.java:20)
                \tat com.shop.Main.main(Main.java:5)
                """);
    }

    @Test
    void theProjectWithTheMethodMainGetsAFix() {
        assertPanic("Store.java:20", "in line 20 of Store.java, check for null: \"a\"", NULL + """
                \tat com.shop.db.Store.open(Store.java:20)
                \tat net.rpc.Loop.run(Loop.java:77)
                \tat com.shop.Main.main(Main.java:5)
                """);
    }

    @Test
    void theCauseCountsIfItsWrapperHasNoFrameOfTheProgram() {
        assertPanic(
                "Node.java:8",
                "in line 8 of Node.java, check for null: \"a\"",
                """
                java.util.concurrent.CompletionException: failed
                \tat java.base/java.util.concurrent.CompletableFuture.encodeThrowable(CompletableFuture.java:315)
                Caused by:\s""" + NULL + "\tat Node.handle(Node.java:8)\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/srv/.venv/lib/python3.11/site-packages/redis/client.py",
                "/usr/lib/python3/dist-packages/redis/client.py"
            })
    void theFixForAPythonErrorDoesNotApplyIfAPackageRaisedIt(String file) {
        assertPanic("node.py:7", "", """
                Traceback (most recent call last):
                  File "/srv/node.py", line 30, in <module>
                  File "/srv/node.py", line 7, in handle
                  File "%s", line 186, in get
                KeyError: 'db'
                """.formatted(file));
    }

    @Test
    void aCallbackFromAPackageGetsItsFix() {
        assertPanic("node.py:7", "in line 7 of node.py, check for None before .get", """
                Traceback (most recent call last):
                  File "/usr/lib/python3/dist-packages/flask/app.py", line 186, in dispatch
                  File "/srv/node.py", line 7, in handle
                AttributeError: 'NoneType' object has no attribute 'get'
                """);
    }

    @Test
    void aStackWithOnlyLibrariesGivesItsPlaceWithoutAFix() {
        assertPanic("client.py:186", "", """
                Traceback (most recent call last):
                  File "/usr/lib/python3.11/threading.py", line 1038, in _bootstrap_inner
                  File "/usr/lib/python3/dist-packages/redis/client.py", line 186, in run
                KeyError: 'db'
                """);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/home/me/go/pkg/mod/go.etcd.io/raft/v3@v3.6.0/log.go",
                "go.etcd.io/raft/v3@v3.6.0/log.go",
                "/srv/node/vendor/go.etcd.io/raft/log.go"
            })
    void goModulesAreSkipped(String file) {
        assertPanic("main.go:14", "", goPanic(file, "/srv/node/main.go"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/usr/local/go/src/container/list/list.go",
                "/usr/lib/go-1.19/src/text/template/exec.go",
                "/opt/conda/go/src/container/heap/heap.go",
                "container/list/list.go"
            })
    void goFindsTheProgramBehindItsStandardLibraryEvenInADirectoryWithAStandardName(String file) {
        assertPanic(
                "main.go:14",
                "in line 14 of main.go, check the pointer for nil first",
                goPanic(file, "/home/me/src/log/main.go"));
    }

    private static String goPanic(String inner, String outer) {
        return """
                panic: runtime error: invalid memory address or nil pointer dereference

                goroutine 1 [running]:
                library.Call(0x0)
                \t%s:186 +0x1d
                main.main()
                \t%s:14 +0x2e
                """.formatted(inner, outer);
    }

    @Test
    void nodeModulesAreSkipped() {
        assertPanic("server.js:12", "", """
                /srv/node_modules/level/index.js:186
                    return options.name.length;
                                   ^

                TypeError: Cannot read properties of undefined (reading 'name')
                    at open (/srv/node_modules/level/index.js:186:20)
                    at Object.<anonymous> (/srv/server.js:12:1)
                    at Module._compile (node:internal/modules/cjs/loader:1356:14)
                """);
    }

    @Test
    void cratesAreSkipped() {
        String head = """
                thread 'main' panicked at /home/me/.cargo/git/checkouts/sled-1a2b/3c4d/src/tree.rs:186:9:
                called `Option::unwrap()` on a `None` value
                """;
        assertPanic("tree.rs:186", "", head);
        assertPanic("main.rs:14", "", head + """
                stack backtrace:
                   0: core::panicking::panic
                             at /rustc/90b35a62/library/core/src/panicking.rs:148:5
                   1: sled::tree::Tree::get
                             at /home/me/.cargo/git/checkouts/sled-1a2b/3c4d/src/tree.rs:186:9
                   2: node::main
                             at ./src/main.rs:14:5
                """);
    }

    @Test
    void packagesOfPhpAreSkipped() {
        assertPanic("node.php:12", "", """
                PHP Fatal error:  Uncaught Exception: refused in /srv/vendor/predis/Client.php:186
                Stack trace:
                #0 /srv/node.php(12): Predis\\Client->connect()
                #1 {main}
                """);
    }
}
