// Chooses the options of a JVM, and inserts them into its arguments. options.h describes the interface.
#include "jvm/options.h"

#include "arch/registers.h"
#include "base/buffer.h"
#include "base/log.h"
#include "base/run.h"
#include "core/memory.h"
#include "core/names.h"
#include "jvm/archives.h"
#include "jvm/command_line.h"
#include "protocol/protocol.h"
#include "shared/replaced_files.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

// Each mode but the first adds the cheap options. They differ in what they do about archives.
static enum mode { PLAIN, OPTIONS, ASK, LEARN, USE, MODE_COUNT } mode;
static const char *const mode_names[MODE_COUNT] = {"plain", "options", "ask", "learn", "use"};

// Each option is left out if the user's options contain one of its texts.
static const struct cheap_option {
    const char *option, *unless[4];
} cheap_options[] = {
    // Compiling takes no virtual time, and in a test it costs more CPU time than it saves, except for hot code.
    {"-XX:TieredStopAtLevel=1", {"Tiered", "CompilationMode", "JVMCI"}},
    {"-XX:Tier3InvocationThreshold=1000", {"Tier3", "CompileThreshold"}},
    {"-XX:Tier3MinInvocationThreshold=500", {"Tier3", "CompileThreshold"}},
    {"-XX:Tier3CompileThreshold=4000", {"Tier3", "CompileThreshold"}},
    // The counters have a thread that wakes 20 times a second.
    {"-XX:-UsePerfData", {"PerfData"}},
    // The user's own +UnlockDiagnosticVMOptions would come too late for the next option.
    {"-XX:+UnlockDiagnosticVMOptions", {"BytecodeVerification", "verify", "-UnlockDiagnostic"}},
    {"-XX:-BytecodeVerificationRemote", {"BytecodeVerification", "verify", "-UnlockDiagnostic"}},
};

// With these options, a JVM has an archive of the user's choice, or would reject ours together with its default one.
static const char *const against_archive[] = {"-Xshare:off",
                                              "-Xshare:on",
                                              "-Xshare:dump",
                                              "SharedArchive",
                                              "SharedClassList",
                                              "DumpLoadedClassList",
                                              "ArchiveClasses",
                                              "-XX:AOT",
                                              "-XX:Flags",
                                              "VMOptionsFile",
                                              "ZGC",
                                              "UseCompressed",
                                              "UseCompactObject",
                                              "ObjectAlignment",
                                              "-Xbootclasspath",
                                              "module-path",
                                              "patch-module",
                                              "limit-modules",
                                              "java.system.class.loader",
                                              "-UnlockDiagnostic",
                                              NULL};

// A smaller program gains less from an archive than a test pays for creating it.
enum { MIN_JAR_BYTES = 1 << 20, FIRST_WITH_ARCHIVES = 11, FIRST_WITH_RELOCATION = 14, FIRST_WITH_AOT_LOG = 25 };

// The new vectors and their strings take this much of the 64 KiB of stack that are mapped below the old ones.
enum { ROOM = 48 << 10, MAX_EXTRA_OPTIONS = 4 };

static const char *extra_options[MAX_EXTRA_OPTIONS];
static int extra_count;

// Holds the words to insert, each followed by a null byte.
struct additions {
    struct buffer first;  // These precede the user's options, which therefore win.
    struct buffer last;   // These follow them.
};

bool choose_jvm_mode(const char *name) {
    for (mode = PLAIN; mode < MODE_COUNT && strcmp(name, mode_names[mode]);) mode++;
    return mode < MODE_COUNT;
}

void add_jvm_option(const char *option) {
    if (extra_count == MAX_EXTRA_OPTIONS) fail("too many options for JVMs");
    extra_options[extra_count++] = option;
}

void stop_asking_for_archives(void) {
    if (mode == ASK) mode = OPTIONS;
}

static __attribute__((format(printf, 2, 3))) void add(struct buffer *words, const char *format, ...) {
    char *word;
    va_list values;
    va_start(values, format);
    int length = vasprintf(&word, format, values);
    va_end(values);
    if (length < 0) fail("vasprintf");
    buffer_append(words, word, (size_t) length + 1);
    free(word);
}

static void read_link(struct thread *t, const char *name, char target[PATH_MAX]) {
    char link[32];
    snprintf(link, sizeof link, "/proc/%d/%s", t->tid, name);
    ssize_t length = readlink(link, target, PATH_MAX - 1);
    target[length < 0 ? 0 : length] = 0;
}

// Returns the path of a file in the JDK whose executable is bin/java. The next call overwrites it.
static const char *in_jdk(const char *java, const char *name) {
    static char path[2 * PATH_MAX];
    snprintf(path, sizeof path, "%.*s/../%s", (int) (strlen(java) - strlen("/java")), java, name);
    return path;
}

// Returns 17 for Java 17.0.2, and less than 9 for Java 8. Some packages lack the file that says it, and then a JDK
// with modules counts as the oldest one that can have archives.
static int read_version(const char *java) {
    static const char key[] = "JAVA_VERSION=\"";
    char line[256];
    int version = access(in_jdk(java, "lib/modules"), F_OK) ? 0 : FIRST_WITH_ARCHIVES;
    FILE *release = fopen(in_jdk(java, "release"), "re");
    while (release && fgets(line, sizeof line, release))
        if (starts_with(line, key)) version = atoi(line + strlen(key));
    if (release) fclose(release);
    return version;
}

static void use_archive(const struct archive *archive, struct additions *words) {
    add(&words->first, "-XX:SharedArchiveFile=" ARCHIVES "/%s.jsa", archive->id);
    // A JVM that rejects an archive says so on stdout, where a node's messages go.
    add(&words->first, "-Xlog:cds*=off,class+path=off%s", archive->version >= FIRST_WITH_AOT_LOG ? ",aot*=off" : "");
    if (archive->version >= FIRST_WITH_RELOCATION) {
        // At its preferred address, the archive needs no changes, and all nodes share its pages.
        add(&words->first, "-XX:+UnlockDiagnosticVMOptions");
        add(&words->first, "-XX:ArchiveRelocationMode=0");
    }
    if (archive->class_path.is_reordered) {
        add(&words->last, "-cp");
        add(&words->last, "%s:%s", archive->class_path.jars, archive->class_path.others);
    }
}

static void handle_archive(struct thread *t, const struct java_command *command, struct additions *words) {
    static struct archive archive;
    read_link(t, "exe", archive.java);
    read_link(t, "cwd", archive.directory);
    archive.version = read_version(archive.java);
    if (archive.version < FIRST_WITH_ARCHIVES || !command->class_path || mentions_any(command, against_archive)) return;
    archive.class_path = split_class_path(command->class_path, archive.directory);
    snprintf(archive.id, sizeof archive.id, "%016lx",
             digest_file(archive.class_path.digest, in_jdk(archive.java, "lib/modules")));
    if (archive.class_path.jar_bytes < MIN_JAR_BYTES) {
        log_line("the JVM has too few jars for an archive");
    } else if (mode == ASK) {
        emit_wants_archive();
        fflush(stdout);
    } else if (mode == LEARN) {
        plan_archive(&archive);
        add(&words->first, "-XX:DumpLoadedClassList=" ARCHIVES "/%s-%lu-%d", archive.id, seed, t->vpid);
    } else if (is_usable(&archive)) {
        use_archive(&archive, words);
    }
    free(archive.class_path.jars);
    free(archive.class_path.others);
}

static struct additions choose_words(struct thread *t, const struct java_command *command) {
    struct additions words = {0};
    char java[PATH_MAX];
    read_link(t, "exe", java);
    for (size_t i = 0; mode != PLAIN && i < sizeof cheap_options / sizeof *cheap_options; i++)
        if (!mentions_any(command, cheap_options[i].unless)) add(&words.first, "%s", cheap_options[i].option);
    for (int i = 0; i < extra_count; i++) {
        // A JVM without this library refuses to start with an agent. The launcher may also execute itself again.
        bool is_refused =
            starts_with(extra_options[i], "-javaagent") && access(in_jdk(java, "lib/libinstrument.so"), F_OK);
        if (!is_refused && !mentions_any(command, (const char *[]){extra_options[i], NULL}))
            add(&words.first, "%s", extra_options[i]);
    }
    if (mode > OPTIONS && !extra_count) handle_archive(t, command, &words);
    return words;
}

// Returns copies of the strings to which a list on the stack points. Both lists end with null.
static char **read_strings(struct thread *t, const uint64_t *pointers) {
    static char text[1 << 17];
    size_t count = 0;
    while (pointers[count]) count++;
    char **strings = calloc(count + 1, sizeof *strings);
    if (!strings) fail("calloc");
    for (size_t i = 0; i < count; i++) {
        read_string(t, pointers[i], text, sizeof text);
        if (!(strings[i] = strdup(text))) fail("strdup");
    }
    return strings;
}

static void free_strings(char **strings) {
    for (char **string = strings; *string; string++) free(*string);
    free(strings);
}

// Appends a pointer to each of the words, which will be at `address`. Returns their number.
static uint64_t append_pointers(struct buffer *vectors, const struct buffer *words, uint64_t address) {
    uint64_t count = 0;
    for (size_t at = 0; at < words->length; at += strlen(words->bytes + at) + 1, count++)
        buffer_append(vectors, &(uint64_t){address + at}, sizeof address);
    return count;
}

// The vectors begin with argc and the program's name. The arguments stay as they are if the new ones do not fit.
static void insert_words(struct thread *t, const uint64_t *old, size_t size, int options_end,
                         const struct additions *words) {
    const uint64_t *options = old + 2, *rest = old + 1 + options_end;
    uint64_t start = REG_SP(&t->registers) - ROOM;
    uint64_t last = start + ROOM - words->last.length, first = last - words->first.length;
    struct buffer vectors = {0};
    buffer_append(&vectors, old, 2 * sizeof *old);
    uint64_t count = old[0] + append_pointers(&vectors, &words->first, first);
    buffer_append(&vectors, options, (size_t) (rest - options) * sizeof *old);
    count += append_pointers(&vectors, &words->last, last);
    buffer_append(&vectors, rest, size - (size_t) (rest - old) * sizeof *old);
    memcpy(vectors.bytes, &count, sizeof count);
    if (start + vectors.length <= first && write_memory(t, start, vectors.bytes, vectors.length)
        && write_memory(t, first, words->first.bytes, words->first.length)
        && write_memory(t, last, words->last.bytes, words->last.length)) {
        REG_SP(&t->registers) = start;
        set_registers(t->tid, &t->registers);
    }
    free(vectors.bytes);
}

void adjust_jvm_arguments(struct thread *t, size_t size) {
    char program[NAME_SIZE];
    if (mode == PLAIN && !extra_count) return;
    read_program_name(t, program);
    if (strcmp(program, "java")) return;
    uint64_t *vectors = malloc(size);
    if (vectors && read_memory(t, REG_SP(&t->registers), vectors, size) && vectors[0]) {
        char **arguments = read_strings(t, vectors + 1), **environment = read_strings(t, vectors + vectors[0] + 2);
        struct java_command command = parse_java_command(arguments, environment);
        struct additions words = choose_words(t, &command);
        insert_words(t, vectors, size, command.options_end, &words);
        free(words.first.bytes);
        free(words.last.bytes);
        free_strings(arguments);
        free_strings(environment);
    }
    free(vectors);
}
