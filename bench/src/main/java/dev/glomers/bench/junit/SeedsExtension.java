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
        SeedSeries series = new SeedSeries(reportedBy(context.getParent().orElse(context)));
        try (series) {
            invocation.proceed();
        }
    }

    /** JUnit 5 and 6 have different names for computeIfAbsent, so this uses neither. */
    private static synchronized SeedSeries.Reported reportedBy(ExtensionContext method) {
        ExtensionContext.Store store = method.getStore(ExtensionContext.Namespace.create(SeedsExtension.class));
        SeedSeries.Reported reported = store.get(method.getUniqueId(), SeedSeries.Reported.class);
        if (reported == null) {
            reported = new SeedSeries.Reported();
            store.put(method.getUniqueId(), reported);
        }
        return reported;
    }
}
