package dev.glomers.bench.process.nodelog;

import dev.glomers.bench.process.nodelog.Panic.Origin;
import dev.glomers.bench.process.nodelog.StackFrame.Owner;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Where a panic happened in the program's own code. See {@link Panic#place}. */
record PanicPlace(String text, Origin origin) {
    private static final int MAX_FAMILIES = 3;

    /** @param stack the frames, the innermost first */
    static PanicPlace of(List<StackFrame> stack) {
        List<StackFrame> candidates =
                stack.stream().filter(frame -> frame.owner() == Owner.PROGRAM).toList();
        boolean isInPackage = stack.stream()
                .takeWhile(frame -> frame.owner() != Owner.PROGRAM)
                .anyMatch(frame -> frame.owner() == Owner.PACKAGE);
        if (candidates.isEmpty()) {
            return new PanicPlace(
                    stack.isEmpty() ? "" : stack.get(0).place(), isInPackage ? Origin.PACKAGE : Origin.RUNTIME);
        }
        StackFrame innermost = candidates.get(0);
        if (isCertainlyOwn(innermost, candidates)) {
            return new PanicPlace(innermost.place(), isInPackage ? Origin.PACKAGE : Origin.PROGRAM);
        }
        return new PanicPlace(innermostOfEachFamily(candidates), Origin.PACKAGE);
    }

    /** See {@link Panic#site}. */
    static String site(List<StackFrame> stack) {
        return stack.stream()
                .min(Comparator.comparing((StackFrame frame) -> frame.owner() != Owner.PROGRAM)
                        .thenComparing(frame -> frame.owner() == Owner.STANDARD_LIBRARY)
                        .thenComparing(StackFrame::isCheck))
                .map(StackFrame::place)
                .orElse("");
    }

    /** No library of the JVM uses the unnamed package, and the family with the method main is the program's. */
    private static boolean isCertainlyOwn(StackFrame frame, List<StackFrame> stack) {
        return frame.family().isEmpty()
                || stack.stream()
                        .anyMatch(other -> other.isMain() && other.family().equals(frame.family()));
    }

    /** A program calls libraries, and libraries call it back, so any of these may be the line that its author needs. */
    private static String innermostOfEachFamily(List<StackFrame> candidates) {
        Map<String, StackFrame> byFamily = new LinkedHashMap<>();
        candidates.forEach(frame -> byFamily.putIfAbsent(frame.family(), frame));
        List<StackFrame> all = List.copyOf(byFamily.values());
        List<StackFrame> shown = all.stream()
                .filter(frame -> isCertainlyOwn(frame, candidates))
                .findFirst()
                .filter(own -> all.size() > MAX_FAMILIES)
                .map(own -> List.of(all.get(0), own))
                .orElse(all);
        return shown.stream().map(StackFrame::place).collect(Collectors.joining(", called from "));
    }
}
