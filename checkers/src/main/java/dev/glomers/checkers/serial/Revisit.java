package dev.glomers.checkers.serial;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What has become of the resources of a round, long after its end. */
public record Revisit(Comparison comparison, Round round, Outcome before, Outcome now) {
    /** The fields that have changed, without those that vary anyway. */
    public List<Field> changedFields() {
        return comparison.differences(before, now).stream()
                .filter(field -> !now.isUnserved(field))
                .toList();
    }

    /** The fields that no longer show what the round has written or deleted. Any other change may be the work of a job. */
    public List<Field> lostFields() {
        return before.fields().stream()
                .filter(field -> now.read(field).isPresent() && !before.isUnserved(field))
                .filter(field -> field.aspect() == Field.Aspect.STATUS ? hasWrongStatus(field) : hasLostValue(field))
                .toList();
    }

    private boolean hasWrongStatus(Field root) {
        if (before.isOk(root)) {
            return !now.isOk(root);
        }
        // Another resource may well get the id of a deleted one.
        return RoundOps.isAbsence(before.status(root))
                && now.fields().stream()
                        .anyMatch(field -> field.root().equals(root)
                                && !ownValues(now, field).isEmpty());
    }

    private boolean hasLostValue(Field field) {
        VisibleEffect effect = comparison.effect();
        boolean isUndone = effect.replaces(field)
                && before.get(field).equals(effect.done().get(field))
                && now.get(field).equals(effect.notDone().get(field));
        return now.isOk(field) && (isUndone || !ownValues(now, field).containsAll(ownValues(before, field)));
    }

    /** The names of those unique values in a field that this round has sent. On a page, they are part of the field's path. */
    private List<String> ownValues(Outcome outcome, Field field) {
        return Stream.concat(round.setUp().stream(), Stream.of(Side.A.name(), Side.B.name(), Field.CREATED))
                .map(Renaming::nameOfValue)
                .filter(name -> outcome.get(field).stream()
                        .anyMatch(value -> value.contains(name) || field.path().contains(name)))
                .toList();
    }

    /** Whether a field's read was turned away, as without a session. */
    public boolean isDenied(Field field) {
        return now.isUnserved(field) && RoundOps.isDenial(now.status(field));
    }

    /** The value of {@link RoundOps#OVERWRITTEN}. */
    public Map<Keyword, @Nullable Object> asOverwritten(String write, Object id, List<Field> lost) {
        FieldTable table = new FieldTable(List.of("before", "at the end"));
        table.addFields(lost, field -> List.of(cell(before, field), cell(now, field)));
        return Edn.map("write", write, "id", id, "table", table.lines());
    }

    private static String cell(Outcome outcome, Field field) {
        return FieldTable.cell(outcome, field).replace(Renaming.OF_OTHER_ROUND, "<another attempt>");
    }
}
