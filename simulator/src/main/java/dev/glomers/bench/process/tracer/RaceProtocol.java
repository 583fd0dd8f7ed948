package dev.glomers.bench.process.tracer;

import dev.glomers.bench.process.races.CodeAddress;
import dev.glomers.bench.process.races.Preemption;
import dev.glomers.bench.process.races.Site;
import dev.glomers.bench.process.races.ThreadReport;
import java.util.Locale;

/** The lines of the {@link TracerProtocol} about preemptions, which {@code tracer/RACES.md} specifies. */
final class RaceProtocol {
    private RaceProtocol() {}

    static String format(TracerCommand.Preempt command) {
        Preemption preemption = command.preemption();
        return "preempt " + command.id() + " " + preemption.skip() + " " + preemption.nanos() + " " + preemption.order()
                + (command.findsCallers() ? " 1 " : " 0 ") + preemption.location();
    }

    static ThreadReport parse(String word, String text) {
        String[] words = text.split(" ", 3);
        return switch (word) {
            case "threads" -> new ThreadReport.HasThreads();
            case "site" ->
                new ThreadReport.Found(new Site(
                        Site.Kind.valueOf(words[0].toUpperCase(Locale.ROOT)), Integer.parseInt(words[1]), words[2]));
            case "preempted" -> new ThreadReport.Preempted(Integer.parseInt(words[0]), Integer.parseInt(words[1]));
            case "frame" ->
                new ThreadReport.Frame(
                        Integer.parseInt(words[0]), new CodeAddress(words[2], Long.parseUnsignedLong(words[1], 16)));
            case "overtaken" -> new ThreadReport.Overtaken(Integer.parseInt(words[0]), Integer.parseInt(words[1]));
            default -> throw new IllegalArgumentException("unknown event");
        };
    }
}
