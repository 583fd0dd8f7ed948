package dev.glomers.runner.engine;

import com.github.dockerjava.api.DockerClient;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.utility.ResourceReaper;
import org.testcontainers.utility.TestcontainersConfiguration;

/**
 * The only class that writes private fields of Testcontainers. In version 2.0.5, no public way gives the same guarantees.
 * {@code DaemonsIT} checks them.
 *
 * <p>By default, Testcontainers can choose another daemon than the command {@code docker} does, saves that choice in
 * the user's home directory, and starts a container for its clean-up. Giving it our own client avoids all three.
 */
final class TestcontainersSetup {
    private TestcontainersSetup() {}

    /** Call this before the first container is created. */
    @SuppressWarnings("unchecked")
    static void use(DockerClient client) {
        try {
            // The user's settings for other projects can rename our image, or name classes that we lack. Their
            // environment
            // variables override all that a program can set.
            Object noSettings = constructor(
                            TestcontainersConfiguration.class, Properties.class, Properties.class, Map.class)
                    .newInstance(new Properties(), new Properties(), Map.of());
            ((AtomicReference<Object>)
                            field(TestcontainersConfiguration.class, "instance").get(null))
                    .set(noSettings);

            // The usual reaper pulls and starts Ryuk, a container with access to the daemon. Only an environment
            // variable
            // turns it off, which a JVM cannot set for itself.
            field(ResourceReaper.class, "instance")
                    .set(null, constructor(ResourceReaper.class).newInstance());

            // A DockerClientProviderStrategy is only one candidate. If a request of it fails, Testcontainers takes
            // another
            // daemon, and saves that choice in the user's home. A container's own client does not prevent this search.
            field(DockerClientFactory.class, "client").set(DockerClientFactory.instance(), client);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Glomers doesn't know this version of Testcontainers", e);
        }
    }

    private static Field field(Class<?> owner, String name) throws ReflectiveOperationException {
        Field field = owner.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static Constructor<?> constructor(Class<?> type, Class<?>... parameters) throws NoSuchMethodException {
        Constructor<?> constructor = type.getDeclaredConstructor(parameters);
        constructor.setAccessible(true);
        return constructor;
    }
}
