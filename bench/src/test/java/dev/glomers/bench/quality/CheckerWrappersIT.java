package dev.glomers.bench.quality;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CheckerWrapper;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A checker that holds another one must be a {@link CheckerWrapper}, since it would else ignore options such as strict. */
class CheckerWrappersIT {
    @Test
    void everyCheckerAroundAnotherOnePassesItsOptionsOn() {
        List<String> violations = ProductionClasses.ALL.stream()
                .filter(type -> type.getPackageName().matches("dev\\.glomers\\.(bench|checkers).*"))
                .map(JavaClass::reflect)
                .flatMap(type -> violationsIn(type).stream())
                .toList();
        assertEquals(List.of(), violations);
    }

    @Test
    void theRuleFindsALambdaAndAClassAroundAChecker() {
        assertEquals(2, violationsIn(Careless.class).size());
    }

    private record Careless(Checker inner) implements Checker {
        @Override
        public Verdict check(History history) {
            return around(inner).check(history);
        }

        private static Checker around(Checker checker) {
            return history -> checker.check(history.withoutRequiredPairs());
        }
    }

    private static List<String> violationsIn(Class<?> type) {
        List<String> violations = new ArrayList<>();
        if (Checker.class.isAssignableFrom(type) && !CheckerWrapper.class.isAssignableFrom(type)) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())
                        && field.getGenericType().getTypeName().contains(Checker.class.getName())) {
                    violations.add(field + " is in a checker that is no CheckerWrapper");
                }
            }
        }
        for (Method method : type.getDeclaredMethods()) {
            if (method.isSynthetic() && method.getReturnType() == Verdict.class && capturesChecker(type, method)) {
                violations.add(method + " captures a checker; use CheckerWrapper.around");
            }
        }
        return violations;
    }

    /**
     * The parameters of a lambda's method are its captured variables and then its own. A lambda for {@link
     * CheckerWrapper#around} has a checker among its own, which does not count.
     */
    private static boolean capturesChecker(Class<?> type, Method lambda) {
        List<Class<?>> parameters = List.of(lambda.getParameterTypes());
        if (parameters.isEmpty() || parameters.get(parameters.size() - 1) != History.class) {
            return false;
        }
        int lastCaptured = parameters.size() - (callsAround(type, lambda) ? 2 : 1);
        return parameters.subList(0, Math.max(0, lastCaptured)).contains(Checker.class);
    }

    private static boolean callsAround(Class<?> type, Method lambda) {
        // javac names a lambda after the method that contains it: lambda$NAME$0.
        String enclosing = lambda.getName().split("\\$", -1)[1];
        return ProductionClasses.ALL.contain(type)
                && ProductionClasses.ALL.get(type).getMethodCallsFromSelf().stream()
                        .anyMatch(call -> call.getOrigin().getName().equals(enclosing)
                                && call.getTargetOwner().isEquivalentTo(CheckerWrapper.class)
                                && call.getName().equals("around"));
    }
}
