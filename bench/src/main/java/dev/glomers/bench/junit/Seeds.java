package dev.glomers.bench.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ArgumentsSource;

/**
 * Runs a test once for each seed from 1 to {@link #value}. The test's method takes the seed:
 *
 * <pre>{@code
 * @Seeds(20)
 * void nothingIsLostUnderPartitions(long seed) {
 *     Simulation.of("g-set", MySet::new).nemesis("partition").seed(seed).run().assertValid();
 * }
 * }</pre>
 *
 * <p>Each seed is a separate test with the seed in its name. The system property {@code glomers.seed} replays a single
 * seed, which can be any number: {@code mvn test -Dtest=MySetTest -Dglomers.seed=17}. With
 * {@code -Dglomers.seeds=1000}, each test runs with at least 1,000 seeds, for example every night.
 *
 * <p>As in a hunt, a seed whose fault happens to hit no node passes with a warning. If several seeds fail in the same
 * way, the first gets the whole explanation, and each of the others gets one line.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@ParameterizedTest(name = "seed {0}")
@ArgumentsSource(TestArguments.class)
@ExtendWith(SeedsExtension.class)
public @interface Seeds {
    /** The number of seeds, at least one. */
    int value();
}
