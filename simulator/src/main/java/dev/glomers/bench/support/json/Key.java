package dev.glomers.bench.support.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Changes how a record, or one of its components, appears in JSON. {@link Property} states the defaults. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.TYPE})
public @interface Key {
    /** The key of a component, or the {@code type} of a record that implements a sealed interface. */
    String name() default "";

    /** The value of a missing key: JSON, or for a string or an enum, the text without quotes. */
    String absent() default "";

    /** Whether the keys of this component's record stand among those of the enclosing record. */
    boolean isInline() default false;
}
