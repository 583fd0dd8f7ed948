package dev.glomers.bench.support;

import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Copies a large record with some components changed: {@code copy(run, set(RunManifest::seed).to(7L))}. The compiler checks the
 * type of each value, and the record's constructor validates the copy. It uses reflection, since generated code would slow each build.
 */
public final class Copy {
    private static final ClassValue<List<RecordComponent>> COMPONENTS = new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
            return List.of(type.getRecordComponents());
        }
    };

    private Copy() {}

    /** A reference to the accessor of a component. Only a serializable reference reveals the name of its method. */
    public interface Component<R extends Record, V> extends Serializable {
        @Nullable
        V of(R record);

        default Change<R> to(V value) {
            return new Change<>(this, value);
        }

        default Change<R> toNullable(@Nullable V value) {
            return new Change<>(this, value);
        }
    }

    /** The new value of one component. */
    public record Change<R extends Record>(
            Component<R, ?> component, @Nullable Object value) {}

    /** Fixes the type of the value. With the value in the same call, Java would infer a common supertype, and accept anything. */
    public static <R extends Record, V> Component<R, V> set(Component<R, V> component) {
        return component;
    }

    @SafeVarargs
    @SuppressWarnings("unchecked") // A record's class is final, so the copy is an R.
    public static <R extends Record> R copy(R original, Change<R>... changes) {
        List<RecordComponent> components = COMPONENTS.get(original.getClass());
        Class<?>[] types = new Class<?>[components.size()];
        @Nullable Object[] values = new Object[components.size()];
        try {
            for (int i = 0; i < values.length; i++) {
                types[i] = components.get(i).getType();
                values[i] = accessible(components.get(i).getAccessor()).invoke(original);
            }
            for (Change<R> change : changes) {
                values[indexOf(change.component, components)] = change.value;
            }
            return (R) accessible(original.getClass().getDeclaredConstructor(types))
                    .newInstance(values);
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException ofConstructor ? ofConstructor : new IllegalStateException(e);
        }
    }

    private static int indexOf(Component<?, ?> reference, List<RecordComponent> all)
            throws ReflectiveOperationException {
        Method serialForm = accessible(reference.getClass().getDeclaredMethod("writeReplace"));
        String name = ((SerializedLambda) serialForm.invoke(reference)).getImplMethodName();
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).getName().equals(name)) {
                return i;
            }
        }
        throw new IllegalArgumentException(name + " is none of the components " + all);
    }

    private static <T extends AccessibleObject> T accessible(T member) {
        member.setAccessible(true);
        return member;
    }
}
