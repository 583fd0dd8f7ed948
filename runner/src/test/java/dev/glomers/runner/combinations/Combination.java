package dev.glomers.runner.combinations;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One value of each dimension. */
public record Combination(
        Engine engine,
        Form form,
        Axis axis,
        Input input,
        Way way,
        Interruption interruption,
        Resumption resumption,
        Defect defect) {
    /** The dimensions, in the order of the components. */
    static final List<List<Enum<?>>> DIMENSIONS = Stream.of(Combination.class.getRecordComponents())
            .map(component -> List.of((Enum<?>[]) component.getType().getEnumConstants()))
            .toList();

    static Combination of(List<Enum<?>> values) {
        return new Combination(
                (Engine) values.get(0),
                (Form) values.get(1),
                (Axis) values.get(2),
                (Input) values.get(3),
                (Way) values.get(4),
                (Interruption) values.get(5),
                (Resumption) values.get(6),
                (Defect) values.get(7));
    }

    /** Reads what {@link #toString} writes. */
    static Combination parse(String name) {
        List<String> words = List.of(name.split(",", -1));
        List<Enum<?>> values = new ArrayList<>();
        for (List<Enum<?>> dimension : DIMENSIONS) {
            String word = values.size() < words.size() ? words.get(values.size()) : "nothing";
            values.add(dimension.stream()
                    .filter(value -> value.name().equalsIgnoreCase(word))
                    .findFirst()
                    .orElseThrow(() ->
                            new IllegalArgumentException("Found " + word + ", but expected one of " + dimension)));
        }
        return of(values);
    }

    List<Enum<?>> values() {
        return List.of(engine, form, axis, input, way, interruption, resumption, defect);
    }

    /** A search is the most expensive part of a run, so only the combinations that are about one have it. */
    boolean searchesForRaces() {
        return defect == Defect.RACE || interruption == Interruption.IN_SEARCH;
    }

    /** Whether it asks for no more than the whole run with which each trial begins. */
    boolean isWholeAndSound() {
        return way == Way.WHOLE && interruption == Interruption.UNINTERRUPTED && defect == Defect.SOUND;
    }

    List<Configuration> configurations() {
        return axis.configurations(form.program());
    }

    @Override
    public String toString() {
        return values().stream()
                .map(Enum::name)
                .collect(Collectors.joining(","))
                .toLowerCase(Locale.ROOT);
    }
}
