package dev.glomers.bench.junit;

import dev.glomers.bench.simulation.SeedSeries;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Runs each seed of {@link Seeds} as part of a {@link SeedSeries}. */
final class SeedsExtension implements InvocationInterceptor {
    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        SeedSeries series = new SeedSeries();
        try (series) {
            invocation.proceed();
        }
    }
}
