package my;

import dev.glomers.bench.check.CheckOptions;
import dev.glomers.bench.check.Checkers;
import dev.glomers.checkers.Availability;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import java.nio.file.Path;

/** The example of docs/checkers.md, "From Java". */
public final class Judge {
    public static void main(String[] args) throws Exception {
        History history = HistoryFile.read(Path.of(args[0]));
        CheckOptions options = CheckOptions.DEFAULT.withAvailability(new Availability.AtLeast(0.9));
        Verdict verdict = Checkers.of("broadcast", options).check(history);
        if (verdict.validity() != Validity.VALID) {
            System.err.println(verdict.explain());
        }
        System.out.println(verdict.validity());
    }
}
