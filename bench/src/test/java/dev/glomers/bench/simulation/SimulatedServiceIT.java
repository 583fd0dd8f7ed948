package dev.glomers.bench.simulation;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.Op;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A system that is described in Java runs like one from a file. */
class SimulatedServiceIT {
    @Test
    void servicesBecomeReadyAndFaultsStrikeOnlyWhereTheyAreAimed() {
        needs(Need.NAMESPACES);
        // Each service becomes ready only if its file, its init script or its restart has worked.
        SimulatedService db = SimulatedService.named("db")
                .file("name.txt", "I am $NODE")
                .command("sh", "-c", "cat $STORAGE/name.txt; echo; exec sleep 1000")
                .readyOnLog("I am db");
        SimulatedService cache = SimulatedService.named("cache")
                .init("touch $STORAGE/initialized")
                .command("sleep", "1000")
                .readyOnCommand("test -e $STORAGE/initialized")
                .readyWithin(Duration.ofSeconds(5));
        SimulatedService worker = SimulatedService.named("worker")
                .command("sh", "-c", "test -e /tmp/ran && echo again && exec sleep 1000; touch /tmp/ran; exit 1")
                .restartOnFailure()
                .readyOnLog("again");
        SimulatedService app = SimulatedService.named("app")
                .cwd(Path.of("src/test/resources/nodes"))
                .command("./echo.sh")
                .after("db", "cache", "worker")
                .servesClients();

        Outcome outcome = Simulation.of("echo", app, db, cache, worker)
                .nemesisOn(Fault.KILL, "cache")
                .nemesisBetween(Fault.PARTITION, "app", "db")
                .nemesisInterval(Duration.ofMillis(500))
                .timeLimit(Duration.ofSeconds(4))
                .seed(1)
                .run();

        outcome.assertValid();
        String faults =
                Edn.write(outcome.history().nemesisOps().stream().map(Op::value).toList());
        assertTrue(faults.contains("\"cache\" :killed"), faults);
        assertTrue(faults.contains("\"db\" #{\"app\"}"), faults);
        assertFalse(faults.matches(".*\"(app|db|worker)\" :killed.*|.*\"(cache|worker)\" #.*"), faults);
    }

    /** Listens at the port of its first argument, if the host name of its second one resolves. */
    static final class Listener {
        private Listener() {}

        public static void main(String[] arguments) throws IOException {
            InetAddress.getAllByName(arguments[1]);
            try (ServerSocket socket = new ServerSocket(Integer.parseInt(arguments[0]))) {
                System.out.println("listening as " + System.getProperty("user.name"));
                while (true) {
                    socket.accept().close();
                }
            }
        }
    }

    private static Path jarOfListener(Path directory) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, Listener.class.getName());
        String entry = Listener.class.getName().replace('.', '/') + ".class";
        // The name must not be taken for the variable $NODE.
        Path jar = directory.resolve("$NODE.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                InputStream in = Objects.requireNonNull(Listener.class.getResourceAsStream("/" + entry))) {
            out.putNextEntry(new JarEntry(entry));
            in.transferTo(out);
        }
        return jar;
    }

    @Test
    void aJarAndAMainClassRunAsServices(@TempDir Path directory) throws IOException {
        needs(Need.NAMESPACES);
        SimulatedService packed = SimulatedService.named("packed")
                .jar(jarOfListener(directory), "7000", "localhost")
                .user("nobody")
                .aliases("database")
                .readyOnPort(7000);
        SimulatedService loose = SimulatedService.named("loose")
                .mainClass(Listener.class, "7001", "database")
                .readyOnPort(7001);
        SimulatedService cron = SimulatedService.named("cron")
                .command("sh", "-c", "test -e /tmp/once && touch /tmp/twice; touch /tmp/once")
                .restartAlways()
                .readyOnProgram("test", "-e", "/tmp/twice");
        SimulatedService app = SimulatedService.named("app")
                .image("is-never-looked-up")
                .withoutImage()
                .cwd(Path.of("src/test/resources/nodes"))
                .command("./echo.sh")
                .servesClients();

        Simulation.of("echo", packed, loose, cron, app)
                .drive(running -> {
                    assertTrue(running.log("packed").contains("listening as nobody"), running.log("packed")::toString);
                    running.client("app").call("echo", "hello");
                })
                .assertValid();
    }
}
