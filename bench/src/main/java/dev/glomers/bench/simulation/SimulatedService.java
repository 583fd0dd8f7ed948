package dev.glomers.bench.simulation;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One part of a system under test, such as an application or its database:
 *
 * <pre>{@code
 * SimulatedService db = SimulatedService.named("db").use("postgres");
 * SimulatedService app = SimulatedService.named("app")
 *         .mainClass(Shop.class)
 *         .count(2)
 *         .env("SPRING_DATASOURCE_URL", "jdbc:postgresql://db/postgres?user=postgres")
 *         .after("db")
 *         .servesClients();
 * Simulation.of("shop.yaml", db, app).nemesisBetween(Fault.RESET, "app", "db").run().assertValid();
 * }</pre>
 *
 * <p>The methods set the keys that docs/experiment-file.md describes, and {@code Simulation.of} checks their values.
 * Its exception names the Java line of each mistake. Relative paths start at the current directory.
 *
 * <p>If you call any of the methods whose names begin with {@code ready}, the whole readiness check of a ready-made
 * service or a Compose file is discarded.
 *
 * <p>A service is immutable: each method returns a changed copy, so tests can share a service and vary it.
 */
public final class SimulatedService {
    /** The keys that give a service an image. */
    static final List<String> KEYS_OF_IMAGE = List.of("image", "build");

    private final String name;
    private final CallSite site;
    private final List<Setting> settings;

    private SimulatedService(String name, CallSite site, List<Setting> settings) {
        this.name = name;
        this.site = site;
        this.settings = List.copyOf(settings);
    }

    /** Begins the description of a service. Other services reach it at this host name. */
    public static SimulatedService named(String name) {
        return new SimulatedService(name, CallSite.ofUser(), List.of());
    }

    public String name() {
        return name;
    }

    /** Starts from a ready-made service, such as {@code postgres}. See docs/experiment-file.md. */
    public SimulatedService use(String readyMade) {
        return with(readyMade, "use");
    }

    /**
     * Runs the service in a container image. See docs/experiment-file.md.
     *
     * @param nameOrArchive a name that the local Docker engine knows, or a path that ends with {@code .tar}
     */
    public SimulatedService image(String nameOrArchive) {
        return withoutKeysOfImage().with(nameOrArchive, "image");
    }

    /** Runs the service in the image that Docker builds from this directory, once in this JVM. */
    public SimulatedService build(Path context) {
        return with(context.toString(), "build", "context");
    }

    /** Sets the Dockerfile of the {@link #build}. A relative path starts at the build's context. */
    public SimulatedService dockerfile(Path file) {
        return with(file.toString(), "build", "dockerfile");
    }

    /** Adds an argument of the {@link #build}, whose value is the text of {@code value}. */
    public SimulatedService buildArgument(String argument, Object value) {
        return with(value.toString(), "build", "args", argument);
    }

    /** Sets the stage of the Dockerfile at which the {@link #build} ends. */
    public SimulatedService buildTarget(String stage) {
        return with(stage, "build", "target");
    }

    /** Runs a program of this machine in place of the image that a {@link ComposeProject} or an earlier call names. */
    public SimulatedService withoutImage() {
        return image(Setting.NONE);
    }

    /** Replaces the image's entrypoint, and discards the image's command. Without words, there is no entrypoint. */
    public SimulatedService entrypoint(String... words) {
        return with(List.of(words), "entrypoint");
    }

    /** Sets the volumes in the image, each as {@code SOURCE:TARGET}, {@code SOURCE:TARGET:ro} or {@code TARGET}. */
    public SimulatedService volumes(String... volumes) {
        return with(List.of(volumes), "volumes");
    }

    /** Sets further host names that resolve to all nodes of the service. */
    public SimulatedService aliases(String... hostNames) {
        return with(List.of(hostNames), "aliases");
    }

    /** Runs a program. A name without a slash is looked up in the PATH. In an image, the words follow the entrypoint. */
    public SimulatedService command(String program, String... arguments) {
        return with(words(program, arguments), "command");
    }

    private static List<String> words(String program, String[] arguments) {
        return Stream.concat(Stream.of(program), Stream.of(arguments)).toList();
    }

    /**
     * Runs a class in a JVM of its own, with the JDK and the class path of this JVM. The service cannot have an image.
     * The JVM gets options that save CPU time, which docs/machine.md lists. To add your own options, set the variable
     * {@code JDK_JAVA_OPTIONS} with {@link #env}.
     */
    public SimulatedService mainClass(Class<?> main, String... arguments) {
        String classPath = Stream.of(System.getProperty("java.class.path", "").split(File.pathSeparator, -1))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
        return java(List.of("-cp", classPath, main.getName()), arguments);
    }

    /** Runs an executable jar with the JDK of this JVM. The notes on {@link #mainClass} apply here too. */
    public SimulatedService jar(Path jar, String... arguments) {
        return java(List.of("-jar", jar.toAbsolutePath().toString()), arguments);
    }

    private SimulatedService java(List<String> program, String[] arguments) {
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        program.forEach(word -> words.add(word.replace("$", "$$")));
        words.addAll(List.of(arguments));
        return with(new Setting.JvmCommand(List.copyOf(words)), "command");
    }

    /** Sets the number of nodes. One node has the service's name, and several are app-1, app-2 and so on. */
    public SimulatedService count(int nodes) {
        return with(nodes, "count");
    }

    /** Sets the working directory. In an image, the path must be absolute. */
    public SimulatedService cwd(Path directory) {
        return with(directory.toString(), "cwd");
    }

    /** Adds an environment variable, whose value is the text of {@code value}. */
    public SimulatedService env(String variable, Object value) {
        return with(value.toString(), "env", variable);
    }

    /** Adds a file, which is written to the node's {@code $STORAGE} before each start. */
    public SimulatedService file(String fileName, String text) {
        return with(text, "files", fileName);
    }

    /** Sets a shell script that runs in each node before its first start, and not after a restart. */
    public SimulatedService init(String script) {
        return with(script, "init");
    }

    /** Runs the service as this user: a name or a number, optionally with a colon and a group. */
    public SimulatedService user(String userAndGroup) {
        return with(userAndGroup, "user");
    }

    /** Starts the service when the services with these names are ready. */
    public SimulatedService after(String... services) {
        return with(List.of(services), "after");
    }

    /** A node is ready when it accepts connections at this port. Also sets the port of {@link #readyOnRequest}. */
    public SimulatedService readyOnPort(int port) {
        return with(port, "ready", "port");
    }

    /** A node is ready when it answers this request, such as {@code GET /healthz}, with a status 2xx. */
    public SimulatedService readyOnRequest(String methodAndPath) {
        return with(methodAndPath, "ready", "http");
    }

    /** A node is ready when it logs a line that contains this text. */
    public SimulatedService readyOnLog(String text) {
        return with(text, "ready", "log");
    }

    /** A node is ready when this shell script succeeds in it. */
    public SimulatedService readyOnCommand(String script) {
        return with(script, "ready", "command");
    }

    /** A node is ready when this program succeeds in it. Unlike {@link #readyOnCommand}, this needs no shell. */
    public SimulatedService readyOnProgram(String program, String... arguments) {
        return with(words(program, arguments), "ready", "command");
    }

    /** A node is ready when its command has exited with 0, as a migration does. The command does not run again. */
    public SimulatedService readyOnExit() {
        return with(true, "ready", "exits");
    }

    /** Sets the virtual time within which a node must be ready, in whole seconds. */
    public SimulatedService readyWithin(Duration timeout) {
        return with(Durations.seconds(timeout).toPlainString() + " s", "ready", "within");
    }

    /** Starts the command again a second after it has exited with an error. By default, an exit fails the test. */
    public SimulatedService restartOnFailure() {
        return with("on-failure", "restart");
    }

    /** Starts the command again a second after any exit. */
    public SimulatedService restartAlways() {
        return with("always", "restart");
    }

    /** Lets any exit fail the test. This is the default, unless a {@link ComposeProject} has another policy. */
    public SimulatedService restartNever() {
        return with("never", "restart");
    }

    /** Lets the workload's clients send their requests to this service. The only service of a system needs no call. */
    public SimulatedService servesClients() {
        return with(true, "serves-clients");
    }

    private SimulatedService with(Object value, String... path) {
        return new SimulatedService(name, site, Setting.after(settings, value, path));
    }

    private SimulatedService withoutKeysOfImage() {
        return without(setting -> KEYS_OF_IMAGE.contains(setting.key()));
    }

    /** Drops the call of {@link #withoutImage}, which has nothing more to remove where there is no Compose file. */
    SimulatedService outsideCompose() {
        return without(
                setting -> setting.key().equals("image") && setting.value().equals(Setting.NONE));
    }

    private SimulatedService without(Predicate<Setting> isDropped) {
        return new SimulatedService(
                name, site, settings.stream().filter(isDropped.negate()).toList());
    }

    /** The call of {@link #mainClass} or {@link #jar}, unless a later call has replaced its command. */
    Optional<CallSite> jvmCall() {
        return settings.stream()
                .filter(setting -> setting.key().equals("command"))
                .reduce((earlier, later) -> later)
                .filter(setting -> setting.value() instanceof Setting.JvmCommand)
                .map(Setting::site);
    }

    CallSite site() {
        return site;
    }

    List<Setting> settings() {
        return settings;
    }
}
