package dev.glomers.bench.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ArgumentsSource;

/**
 * Runs a test once for each of these scenarios, which must be among the test's resources. The test's method takes the
 * scenario:
 *
 * <pre>{@code
 * @Scenarios({"stale-read.txt", "/shrunk/two-leaders.txt"})
 * void registersSurviveOldBugs(Scenario scenario) {
 *     Simulation.of("lin-kv", MyRegisters::new).nodes(3).clients(6).scenario(scenario).run().assertValid();
 * }
 * }</pre>
 *
 * <p>docs/faults.md describes the files. {@code Outcome.saveScenario} and {@code glomers shrink} write them.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@ParameterizedTest(name = "{0}")
@ArgumentsSource(TestArguments.class)
public @interface Scenarios {
    /**
     * The names of the resources. A name that begins with a slash starts at the root, and other names are relative to
     * the test's class.
     */
    String[] value();
}
