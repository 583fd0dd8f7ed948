package dev.glomers.bench.explain.stacks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.glomers.bench.process.binary.Cursor;
import dev.glomers.bench.process.binary.LoadedFile;
import dev.glomers.bench.process.binary.Memory;
import dev.glomers.bench.process.binary.UnreadableException;
import dev.glomers.bench.process.binary.Unwinder;
import dev.glomers.bench.process.inspection.MemoryMapping;
import dev.glomers.bench.process.inspection.StoppedThread;
import dev.glomers.checkers.text.WordTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the frames of CPython's interpreter, by the offsets in {@code python-layouts.txt}. */
final class PythonRuntime implements LanguageRuntime {
    private static final String RUNTIME_SYMBOL = "_PyRuntime";
    private static final Pattern VERSION_IN_NAME = Pattern.compile("python3\\.(\\d{1,2})");
    private static final Pattern STANDARD_LIBRARY = Pattern.compile("/lib(64)?/python3[.\\d]*/|^<frozen ");
    private static final Pattern PACKAGE = Pattern.compile("/(site|dist)-packages/");
    private static final Pattern TAKES_LOCK = Pattern.compile("^\\s*with\\s|\\.acquire\\(|\\.__enter__\\(");

    /** Frames with such an owner belong to the interpreter, and not to a function. */
    private static final int FIRST_INTERNAL_OWNER = 3;

    /** Python 3.14 keeps flags in these bits of a frame's pointer to its code. */
    private static final long POINTER_TAGS = 7;

    private static final int MAX_THREADS = 10_000;
    private static final int OBJECT_SIZE = 16;
    private static final int BYTES_DATA = 32;
    private static final int STRING_STATE = 32;
    private static final int STRING_IS_ASCII = 0x40;

    private final InspectedProcess process;
    private final Memory memory;
    private final long runtime;
    private final int minorVersion;
    private final Map<String, Long> offsets = new LinkedHashMap<>();

    private PythonRuntime(InspectedProcess process, LoadedFile file) {
        this.process = process;
        this.memory = process.memory();
        this.runtime = file.addressOf(RUNTIME_SYMBOL).orElseThrow();
        this.minorVersion = minorVersionOf(file);
        String layout =
                WordTable.read(PythonRuntime.class, "python-layouts.txt").get("3." + minorVersion);
        if (layout == null) {
            throw new UnreadableException("Glomers does not know the data of " + name());
        }
        for (String entry : layout.split(" ", -1)) {
            String[] parts = entry.split("=@?", 2);
            long number = Long.parseLong(parts[1]);
            offsets.put(parts[0], entry.contains("@") ? memory.word(runtime + number) : number);
        }
        if (offsets.getOrDefault("freeThreaded", 0L) != 0) {
            throw new UnreadableException("Glomers does not know the data of free-threaded Python");
        }
    }

    static Optional<LanguageRuntime> find(InspectedProcess process) {
        return process.space()
                .fileThatDefines(RUNTIME_SYMBOL, Pattern.compile("libpython3"))
                .map(file -> new PythonRuntime(process, file));
    }

    private int minorVersionOf(LoadedFile file) {
        // The third byte of this variable has the minor version, since Python 3.11.
        Optional<Integer> declared = file.addressOf("Py_Version").map(address -> memory.u8(address + 2));
        if (declared.isPresent()) {
            return declared.get();
        }
        Matcher named = VERSION_IN_NAME.matcher(file.fileName());
        if (!named.find()) {
            throw new UnreadableException("the name " + file.fileName() + " does not tell the version of Python");
        }
        return Integer.parseInt(named.group(1));
    }

    @Override
    public String name() {
        return "Python 3." + minorVersion;
    }

    @Override
    public List<ThreadStack> stacks() {
        Map<StoppedThread, Long> states = new LinkedHashMap<>();
        // Each interpreter is added at the head of this list, and programs rarely have a second one.
        long interpreter = field(runtime, "interpreters");
        long next = interpreter == 0 ? 0 : field(interpreter, "threads");
        for (int i = 0; next != 0 && i < MAX_THREADS; i++) {
            long state = next;
            threadOf(field(state, "pthread")).ifPresent(thread -> states.put(thread, state));
            next = field(state, "next");
        }
        NativeStacks others = new NativeStacks(process);
        return process.threads().stream()
                .map(thread -> Optional.ofNullable(states.get(thread))
                        .map(state -> stackOf(thread, state))
                        .orElseGet(() -> others.ofRuntime(thread)))
                .toList();
    }

    /** The C library keeps the record of a thread beside its stack, except for the main thread. */
    private Optional<StoppedThread> threadOf(long pthread) {
        Optional<MemoryMapping> stack = process.space().mappingAt(pthread);
        if (stack.isEmpty()) {
            return Optional.empty();
        }
        return process.threads().stream()
                .filter(thread -> stack.equals(
                        process.space().mappingAt(thread.registers().stackPointer())))
                .filter(thread -> thread.registers().stackPointer() < pthread)
                .findFirst()
                .or(() -> process.threads().stream().filter(process::isMain).findFirst());
    }

    private ThreadStack stackOf(StoppedThread thread, long state) {
        List<Frame> frames = process.collect(found -> walk(state, found));
        return new ThreadStack(process.nameOf(thread), activityOf(thread, frames), "", "", frames);
    }

    private void walk(long state, List<Frame> frames) {
        long holder = offsets.containsKey("cframe") ? field(state, "cframe") : state;
        long frame = field(holder, "frame");
        while (frame != 0 && frames.size() < Unwinder.MAX_FRAMES) {
            if (!offsets.containsKey("owner") || memory.u8(frame + offset("owner")) < FIRST_INTERNAL_OWNER) {
                frames.add(frameAt(frame));
            }
            frame = field(frame, "back");
        }
    }

    private Frame frameAt(long frame) {
        long code = field(frame, "code") & ~POINTER_TAGS;
        long instruction = offsets.containsKey("bytecode")
                ? field(frame, "instruction") - code - offset("bytecode")
                : (long) memory.i32(frame + offset("instruction")) * (minorVersion == 10 ? Short.BYTES : 1);
        long table = field(code, "lines");
        long tableEnd = table + BYTES_DATA + memory.word(table + OBJECT_SIZE);
        int line = memory.i32(code + offset("firstLine"))
                + PythonLines.distance(minorVersion, new Cursor(memory, table + BYTES_DATA), tableEnd, instruction);
        String file = string(field(code, "file"));
        Frame.Origin origin = Frame.Origin.PROGRAM;
        if (PACKAGE.matcher(file).find()) {
            origin = Frame.Origin.LIBRARY;
        } else if (STANDARD_LIBRARY.matcher(file).find()) {
            origin = Frame.Origin.RUNTIME;
        }
        return new Frame(string(field(code, "name")), file, line, origin);
    }

    /**
     * Locks are written in C and have no frame, and queues and conditions block in the same C function. So only the
     * source line shows that a thread takes a lock.
     */
    private Activity activityOf(StoppedThread thread, List<Frame> frames) {
        if (Activity.of(thread) != Activity.OTHER_THREAD || frames.isEmpty()) {
            return Activity.of(thread);
        }
        Frame top = frames.get(0);
        // A wait for the interpreter's own lock has a timeout.
        boolean isEndless = thread.deadlineNanos().isEmpty();
        String function = top.function().substring(top.function().lastIndexOf('.') + 1);
        if (top.origin() == Frame.Origin.RUNTIME && top.file().endsWith("/threading.py")) {
            return switch (function) {
                case "wait" -> Activity.CONDITION;
                case "join", "_wait_for_tstate_lock", "_shutdown" -> Activity.JOIN;
                case "__enter__" -> isEndless ? Activity.LOCK : Activity.of(thread);
                default -> Activity.of(thread);
            };
        }
        return isEndless && TAKES_LOCK.matcher(sourceOf(top)).find() ? Activity.LOCK : Activity.of(thread);
    }

    private String sourceOf(Frame frame) {
        try {
            Path file = process.stopped().hostPath(frame.file());
            if (!Files.isRegularFile(file) || Files.size(file) > Memory.MAX_ARRAY_BYTES) {
                return "";
            }
            try (Stream<String> lines = Files.lines(file, ISO_8859_1)) {
                return lines.skip(Math.max(0, frame.line() - 1)).findFirst().orElse("");
            }
        } catch (IOException | UncheckedIOException | InvalidPathException e) {
            return "";
        }
    }

    private String string(long object) {
        int state = memory.u8(object + STRING_STATE);
        int characterBytes = (state >> 2) & 7;
        long characters = object + offset((state & STRING_IS_ASCII) == 0 ? "unicode" : "ascii");
        StringBuilder text = new StringBuilder();
        for (long i = 0; i < Math.min(memory.word(object + OBJECT_SIZE), Memory.MAX_NAME_BYTES); i++) {
            int character = (int) memory.unsigned(characters + i * characterBytes, characterBytes);
            text.appendCodePoint(Character.isValidCodePoint(character) ? character : '?');
        }
        return text.toString();
    }

    private long offset(String name) {
        return Objects.requireNonNull(offsets.get(name), name);
    }

    private long field(long struct, String name) {
        return memory.word(struct + offset(name));
    }
}
