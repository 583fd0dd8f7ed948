package dev.glomers.bench.check;

import dev.glomers.bench.check.CheckerOption.Values;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CheckerWrapper;
import dev.glomers.checkers.IndependentChecker;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.linearizable.Action;
import dev.glomers.checkers.linearizable.Effort;
import dev.glomers.checkers.linearizable.Linearizability;
import dev.glomers.checkers.linearizable.Models;
import dev.glomers.checkers.workload.FailureSentences;
import dev.glomers.checkers.workload.Guarantee;
import dev.glomers.checkers.workload.Guarantee.Keys;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The check that an object of one of the {@link ObjectModel}s is linearizable. */
final class LinearizableCheck {
    private static final CheckerOption MAX_CONFIGURATIONS = new CheckerOption(
            "max-configurations",
            "NUM",
            Values.POSITIVE,
            "Visit at most this many configurations in the search for a valid order. Default: 10000000.");

    static final CheckDefinition LINEARIZABLE = CheckDefinition.claiming(
                    "an object does its ops one after another, each between its call and its return")
            .judging(values -> values.containsKey(CheckerOption.MODEL) ? model(values).functions : List.of())
            .suggestedBy("enqueue", "dequeue", "push", "pop", "acquire", "release", "put", "remove", "get", "append")
            .withOptions(
                    CheckerOption.MODEL,
                    CheckerOption.INDEPENDENT,
                    MAX_CONFIGURATIONS,
                    CheckerOption.INITIAL_VALUE,
                    CheckerOption.INITIAL_VALUES)
            .assuming(LinearizableCheck::assumedModel)
            .withTraits(CheckTrait.NEEDS_ALL_REQUESTS)
            .checkedBy(settings -> CheckerWrapper.choosing(history -> checker(settings, history)))
            .inWorkloads(LinearizableCheck::guarantee)
            .about(settings -> model(settings.values()).data);

    private LinearizableCheck() {}

    private static ObjectModel model(Map<CheckerOption, String> values) {
        return ObjectModel.of(values.getOrDefault(CheckerOption.MODEL, ""));
    }

    private static Map<CheckerOption, String> assumedModel(History history) {
        List<ObjectModel> models = ObjectModel.of(history);
        return models.size() == 1 ? Map.of(CheckerOption.MODEL, models.get(0).label()) : Map.of();
    }

    private static Checker checker(CheckSettings settings, History history) {
        ObjectModel model = model(settings.values());
        Linearizability<?, Action> object = model.checker.get();
        if (model == ObjectModel.MAP && IndependentChecker.isKeyed(history)) {
            // Its ops have the same form as those of several objects.
            object = Linearizability.of(Models.map(), LinearizableCheck::ofMap)
                    .byKey(op ->
                            Objects.requireNonNull(IndependentChecker.pair(op).get(0)));
        } else if (settings.has(CheckerOption.INDEPENDENT)) {
            object = object.independent();
        }
        if (settings.has(MAX_CONFIGURATIONS)) {
            object = object.with(Effort.DEFAULT.configurations(settings.number(MAX_CONFIGURATIONS, 0)));
        }
        return settings.strictly(InitialValues.applied(object, settings.values()));
    }

    /** An op of the form {@code [key value]} as the model of a map takes it, whose {@code remove} has only the key. */
    private static Action ofMap(Op op) {
        return op.f().equals("remove")
                ? new Action(op.f(), IndependentChecker.pair(op).get(0))
                : Action.of(op);
    }

    private static Guarantee guarantee(CheckUse use) {
        boolean hasKeys = use.isKeyed() || use.settings().has(CheckerOption.INDEPENDENT);
        return guarantee(use.settings(), hasKeys, use.seesAllWrites());
    }

    static Guarantee guarantee(CheckSettings given, boolean hasKeys, boolean seesEachWrite) {
        CheckSettings settings = hasKeys ? given.with(CheckerOption.INDEPENDENT, "true") : given;
        ObjectModel model = model(settings.values());
        // For Knossos, a read of nil has an unknown result. Here it has found nothing, which only a deletion could
        // explain.
        if (model == ObjectModel.CAS_REGISTER && seesEachWrite) {
            settings = settings.with(CheckerOption.MODEL, ObjectModel.REGISTER.label());
        }
        Checker checker = FailureSentences.linearizable(LINEARIZABLE.judge(settings));
        if (!seesEachWrite) {
            // A request that this check does not see may delete a key, so it has no strict variant that rejects empty
            // reads.
            CheckSettings lenient =
                    new CheckSettings(settings.values(), settings.common().withoutStrictChecks());
            checker = FailureSentences.linearizable(LINEARIZABLE.judge(lenient))::check;
        }
        return model.evidence.apply(Guarantee.of(checker, hasKeys ? Keys.TOGETHER : Keys.NONE));
    }
}
