package dev.glomers.bench.explain.stacks;

import dev.glomers.bench.process.binary.Addr2Line;
import dev.glomers.bench.process.binary.AddressSpace.Code;
import dev.glomers.bench.process.binary.LoadedFile;
import dev.glomers.bench.process.binary.UnreadableException;
import dev.glomers.bench.process.binary.Unwinder;
import dev.glomers.bench.process.inspection.Architecture;
import dev.glomers.bench.process.inspection.Registers;
import dev.glomers.bench.process.inspection.StoppedThread;
import dev.glomers.bench.process.nodelog.Panic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The stacks of machine code, as from C, C++ and Rust. */
final class NativeStacks {
    private static final Pattern SYSTEM_LIBRARY =
            Pattern.compile("(ld-|lib(c|m|dl|rt|pthread|gcc_s|stdc\\+\\+|c\\+\\+|std-\\w+)[.-]).*");

    /** A static executable contains the C library, and one in Rust its standard library. */
    private static final Pattern RUNTIME_FUNCTION = Pattern.compile(
            "(<?(std|core|alloc)::|_ZNK?St|_Z.*(3std|4core)|_R.*(3std|4core)|_*(pthread|lll|futex|libc|gthread)_).*");

    private static final Pattern RUNTIME_SOURCE = Pattern.compile("/rustc/|/rustlib/|/usr/include/|/include/c\\+\\+/");

    /** Interpreters whose own stacks Glomers cannot read. Their users do not build them. */
    private static final Pattern INTERPRETER =
            Pattern.compile("(ruby|perl|php(-fpm)?|lua(jit)?|tclsh|beam[.]smp|bash|dash|busybox)[-.\\d]*");

    /** In glibc, a thread waits for the first field of a mutex, and this one has the id of its holder. */
    private static final int MUTEX_OWNER = 8;

    private final InspectedProcess process;
    private final Map<Code, List<Addr2Line.Source>> sources = new LinkedHashMap<>();
    private final Map<Long, List<Frame>> framesByAddress = new LinkedHashMap<>();

    NativeStacks(InspectedProcess process) {
        this.process = process;
    }

    List<ThreadStack> of(List<StoppedThread> threads) {
        List<List<Long>> instructions = threads.stream().map(this::unwind).toList();
        lookUpSources(instructions.stream().flatMap(List::stream).toList());
        List<ThreadStack> stacks = new ArrayList<>();
        for (int i = 0; i < threads.size(); i++) {
            List<Long> ofThread = instructions.get(i);
            List<Frame> frames = process.collect(found -> ofThread.forEach(
                    address -> found.addAll(framesByAddress.computeIfAbsent(address, this::framesAt))));
            stacks.add(stackOf(threads.get(i), frames));
        }
        return stacks;
    }

    /**
     * The stack of a thread that belongs to the runtime of another language. Nobody needs the lines of that runtime, so
     * they are not looked up.
     */
    ThreadStack ofRuntime(StoppedThread thread) {
        List<Frame> frames = process.collect(found -> unwind(thread).stream()
                .flatMap(address -> framesByAddress.computeIfAbsent(address, this::framesAt).stream())
                .map(frame -> new Frame(frame.function(), frame.file(), 0, Frame.Origin.RUNTIME))
                .forEach(found::add));
        return new ThreadStack(process.nameOf(thread), Activity.of(thread), "", "", frames);
    }

    private List<Long> unwind(StoppedThread thread) {
        return Unwinder.unwind(process.space(), thread.registers()).stream()
                .map(Unwinder.NativeFrame::instruction)
                .toList();
    }

    private ThreadStack stackOf(StoppedThread thread, List<Frame> frames) {
        Activity activity = Activity.of(thread) == Activity.OTHER_THREAD
                ? BlockingCalls.in(frames).orElse(Activity.of(thread))
                : Activity.of(thread);
        String holder = activity == Activity.MUTEX ? holderOfMutex(thread, frames) : "";
        return new ThreadStack(process.nameOf(thread), activity, holder, "", frames);
    }

    private String holderOfMutex(StoppedThread thread, List<Frame> frames) {
        boolean isOfGlibc = frames.stream()
                .anyMatch(frame -> frame.function().endsWith("pthread_mutex_lock")
                        && !frame.file().contains("musl"));
        try {
            int owner = isOfGlibc ? process.memory().i32(firstArgumentOf(thread.registers()) + MUTEX_OWNER) : 0;
            // The C library may know a thread by the kernel's id.
            return process.threads().stream()
                    .filter(other -> other.tid() == owner || other.virtualId() == owner)
                    .findFirst()
                    .map(process::nameOf)
                    .orElse("");
        } catch (UnreadableException e) {
            return "";
        }
    }

    private static long firstArgumentOf(Registers registers) {
        return registers.get(registers.architecture() == Architecture.X86_64 ? "rdi" : "x0");
    }

    private void lookUpSources(List<Long> instructions) {
        Map<LoadedFile, Set<Long>> byFile = new LinkedHashMap<>();
        instructions.stream()
                .flatMap(address -> process.space().codeAt(address).stream())
                .filter(code -> !isSystemLibrary(code.file()))
                .forEach(code -> byFile.computeIfAbsent(code.file(), first -> new LinkedHashSet<>())
                        .add(code.address()));
        byFile.forEach(this::lookUpSources);
    }

    private void lookUpSources(LoadedFile file, Set<Long> addresses) {
        try {
            Map<Long, List<Addr2Line.Source>> found =
                    process.addr2line().lookUp(file.elf().path(), List.copyOf(addresses));
            found.forEach((address, functions) -> sources.put(new Code(file, address), functions));
            boolean hasLines = found.values().stream().flatMap(List::stream).anyMatch(source -> source.line() > 0);
            if (isExecutable(file) && INTERPRETER.matcher(file.fileName()).matches()) {
                process.note("These are the native stacks of " + file.fileName()
                        + ". Glomers cannot read those of the program that it runs.");
            } else if (!hasLines && isExecutable(file)) {
                process.note(file.fileName() + " has no debug information, so its frames have no lines. Build it with"
                        + " -g (in Cargo, with debug = true) and do not strip it, or install its debug symbols.");
            }
        } catch (Addr2Line.MissingException e) {
            process.note("Native frames have no lines, because addr2line is missing. Install the package binutils.");
        } catch (IOException e) {
            process.note("The frames of " + file.fileName() + " have no lines: " + e.getMessage() + ".");
        }
    }

    private boolean isExecutable(LoadedFile file) {
        return process.space().executable().filter(file::equals).isPresent();
    }

    private static boolean isSystemLibrary(LoadedFile file) {
        return SYSTEM_LIBRARY.matcher(file.fileName()).matches();
    }

    private List<Frame> framesAt(long address) {
        Optional<Code> found = process.space().codeAt(address);
        if (found.isEmpty()) {
            return List.of(new Frame("(generated code)", "", 0, Frame.Origin.RUNTIME));
        }
        Code code = found.get();
        List<Addr2Line.Source> functions = sources.getOrDefault(code, List.of());
        if (functions.stream().anyMatch(source -> source.line() > 0)) {
            return functions.stream()
                    .map(source -> frame(code, source.function(), source.file(), source.line()))
                    .toList();
        }
        // If a symbol contains the address, addr2line has found the same one, and has demangled it.
        String function = code.file()
                .elf()
                .functionAt(code.address())
                .map(symbol -> functions.isEmpty() ? symbol : functions.get(0).function())
                .orElse(code.file().fileName() + "+0x" + Long.toHexString(code.address()));
        return List.of(frame(code, function, code.file().path(), 0));
    }

    private Frame frame(Code code, String function, String file, int line) {
        Frame.Origin origin;
        if (isSystemLibrary(code.file())
                || RUNTIME_FUNCTION.matcher(function).matches()
                || RUNTIME_SOURCE.matcher(file).find()) {
            origin = Frame.Origin.RUNTIME;
        } else if (line > 0 ? Panic.isOfLibrary(file) : !isExecutable(code.file())) {
            origin = Frame.Origin.LIBRARY;
        } else {
            origin = Frame.Origin.PROGRAM;
        }
        return new Frame(function, file, line, origin);
    }
}
