package dev.glomers.checkers.elle;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Consistency models and anomalies: which one implies which, and which anomalies each model prohibits. The data is that
 * of Elle 0.2.2, which cites Adya ("Weak Consistency", 1999), Bailis, Cerone, Daudjee, Bernstein and others;
 * jepsen.io/consistency has a map.
 *
 * <p>Models have several names, written without a colon: {@code strict-serializable} and {@code PL-SS} are the same.
 * The canonical one, mostly Adya's, is used in the graphs here; the friendly one in results. Most models have only one
 * name.
 *
 * <p>The name of an anomaly consists of the kind of cycle ({@code G0} has only writes, {@code G1c} also reads of
 * another's writes, {@code G-single} one read that was overwritten, {@code G-nonadjacent} several of them, never two in
 * a row, {@code G2} several), {@code -item} if no predicate is involved, and {@code -process} or {@code -realtime} if
 * the cycle needs the order of a process or of real time.
 */
public final class ConsistencyModels {
    /** The model that histories must satisfy by default. */
    public static final List<String> DEFAULT = List.of("strict-serializable");

    /** The canonical name for each other one. */
    private static final Map<String, String> CANONICAL = new TreeMap<>();
    /** The friendly name for each canonical one. */
    private static final Map<String, String> FRIENDLY = new TreeMap<>();

    static {
        // Canonical names, each with its other names. The first of those is the friendly one.
        NameGraph.lines("model-names.txt").forEach(names -> {
            FRIENDLY.put(names[0], names[1]);
            for (int i = 1; i < names.length; i++) {
                CANONICAL.put(names[i], names[0]);
            }
        });
    }

    /** Each anomaly, and the more general ones that it implies. */
    private static final NameGraph ANOMALIES = NameGraph.read("implied-anomalies.txt", UnaryOperator.identity());
    /** Each model, and the weaker ones that it implies. */
    private static final NameGraph IMPLIED = NameGraph.read("implied-models.txt", ConsistencyModels::canonical);
    /** Each model, and the anomalies that it prohibits in addition to those of weaker models. */
    private static final NameGraph PROSCRIBED =
            NameGraph.read("prohibited-anomalies.txt", ConsistencyModels::canonical);

    /** Models that nothing checks, each with the weakest checked one that implies it. */
    private static final NameGraph UNCHECKED = NameGraph.read("unchecked-models.txt", UnaryOperator.identity());
    /**
     * Models with a weaker one that a check can't tell from them, since nothing looks for the anomalies between the
     * two.
     */
    private static final NameGraph ALIKE = NameGraph.read("models-alike.txt", ConsistencyModels::canonical);

    private ConsistencyModels() {}

    public static Set<String> names() {
        TreeSet<String> names = IMPLIED.names();
        names.addAll(CANONICAL.keySet());
        names.addAll(CANONICAL.values());
        return names;
    }

    /** @throws IllegalArgumentException if a model is unknown; the message lists the known ones */
    public static List<String> known(Collection<String> models) {
        return NameGraph.requireKnown(models, names(), "consistency model", "models");
    }

    /** The names of the models that the checkers can check. */
    public static Set<String> checked() {
        Set<String> names = names();
        names.removeIf(model -> !hint(model).isEmpty());
        return names;
    }

    /** What to write instead of a model that nothing checks; empty for others. */
    public static String hint(String model) {
        return UNCHECKED.out(model).stream()
                .findFirst()
                .map(nearest -> "nothing checks " + model + "; the nearest model that is checked is " + nearest)
                .orElse("");
    }

    /** @throws IllegalArgumentException if a model is unknown, or nothing checks it */
    static List<String> checked(Collection<String> models) {
        known(models).stream()
                .map(ConsistencyModels::hint)
                .filter(hint -> !hint.isEmpty())
                .forEach(hint -> {
                    throw new IllegalArgumentException(hint);
                });
        return List.copyOf(models);
    }

    /** All names of a model, beginning with the one in results. */
    public static List<String> namesOf(String model) {
        String canonical = canonical(model);
        return Stream.concat(
                        Stream.of(friendly(canonical)),
                        names().stream().filter(name -> canonical(name).equals(canonical)))
                .distinct()
                .toList();
    }

    /** A sentence for each of these models that is checked only as a weaker one. */
    public static List<String> warnings(Collection<String> models) {
        return models.stream()
                .flatMap(model -> ALIKE.out(canonical(model)).stream()
                        .map(weaker -> "The verdict on " + model + " is one on " + friendly(weaker)
                                + ": nothing looks for the anomalies that only " + model + " forbids."))
                .toList();
    }

    /** The anomalies that at least one of these models prohibits. */
    public static TreeSet<String> prohibitedBy(Collection<String> models) {
        TreeSet<String> direct = new TreeSet<>();
        for (String model : IMPLIED.downstream(canonical(known(models)))) {
            direct.addAll(PROSCRIBED.out(model));
        }
        return implying(direct);
    }

    /** The names of all anomalies. */
    public static Set<String> anomalies() {
        TreeSet<String> anomalies = ANOMALIES.names();
        IMPLIED.names().forEach(model -> anomalies.addAll(PROSCRIBED.out(model)));
        return anomalies;
    }

    /** These anomalies and all that they imply. */
    static TreeSet<String> impliedBy(Collection<String> anomalies) {
        return ANOMALIES.downstream(anomalies);
    }

    /** These anomalies and all that imply one of them. */
    static TreeSet<String> implying(Collection<String> anomalies) {
        return ANOMALIES.upstream(anomalies);
    }

    /** These models and all stronger ones, which can't hold without them. Canonical names. */
    static TreeSet<String> impossibleWithout(Collection<String> models) {
        return IMPLIED.upstream(canonical(models));
    }

    /** The models that a history with these anomalies violates. Canonical names. */
    static TreeSet<String> impossibleWith(Collection<String> anomalies) {
        TreeSet<String> direct = new TreeSet<>();
        for (String anomaly : impliedBy(anomalies)) {
            direct.addAll(PROSCRIBED.in(anomaly));
        }
        return IMPLIED.upstream(direct);
    }

    /** The models that don't imply any other of these. Canonical names. */
    static TreeSet<String> weakest(Collection<String> models) {
        TreeSet<String> weakest = new TreeSet<>(models);
        weakest.removeIf(model -> IMPLIED.downstream(List.of(model)).stream()
                .anyMatch(weaker -> !weaker.equals(model) && models.contains(weaker)));
        return weakest;
    }

    private static String canonical(String model) {
        return CANONICAL.getOrDefault(model, model);
    }

    private static List<String> canonical(Collection<String> models) {
        return models.stream().map(ConsistencyModels::canonical).toList();
    }

    static String friendly(String canonical) {
        return FRIENDLY.getOrDefault(canonical, canonical);
    }
}
