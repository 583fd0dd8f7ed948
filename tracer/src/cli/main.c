// Parses the options of virtual-time, which README.md describes, and runs the command in virtual time.
#include "base/capabilities.h"
#include "base/host_files.h"
#include "base/log.h"
#include "base/reaper.h"
#include "base/run.h"
#include "cli/report.h"
#include "cli/service.h"
#include "control/controller.h"
#include "core/shared_memory.h"
#include "core/threads.h"
#include "core/watchdog.h"
#include "disk/disk.h"
#include "isolation/policy.h"
#include "isolation/real_clock.h"
#include "isolation/unix_sockets.h"
#include "jvm/options.h"
#include "machine/accounts.h"
#include "machine/file_status.h"
#include "machine/files.h"
#include "machine/host_access.h"
#include "machine/identity.h"
#include "machine/image.h"
#include "machine/ipc_ids.h"
#include "machine/mounts.h"
#include "machine/processor.h"
#include "machine/shared_files.h"
#include "machine/used_files.h"
#include "net/name_server.h"
#include "net/namespace.h"
#include "record/compare.h"
#include "record/record.h"
#include "record/text.h"
#include "sched/affinity.h"
#include "sched/launch.h"
#include "sched/progress.h"
#include "sched/scheduler.h"
#include "sched/user.h"
#include "shared/clock.h"
#include "shared/nanos.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define ANY_CPU UINT64_MAX
#define DEFAULT_DATE (1700000000 * SECOND)

enum { MAX_OWN_DIRECTORIES = 8 };

static const char usage[] =
    "usage: virtual-time [-s SEED] [-t NANOS] [-e SECONDS] [-p N] [-b CPU] [-r REPORT]\n"
    "                    [-O NANOS] [-Z NANOS] [-W NANOS] [-Y] [-X N] [-G NAME=VALUE]...\n"
    "                    [-n [-a ADDRESS [-w|-l] [-i POLICY] [-u FILE]]]\n"
    "                    [-U UID:GID] [-f HOSTS] [-c SECONDS] [-H NAME [-B N] [-m DIRECTORY] [-o DIRECTORY]... [-k PATH]...\n"
    "                    [-g DIRECTORY]... [-I ROOT [-A IDS] [-S TABLE] [-V VOLUME]...] [-j MODE] [-J OPTION]...]\n"
    "                    [-T DIRECTORY] [-d DIRECTORY [-D FILE] [-E MODEL] [-F FAULT]...]\n"
    "                    [-R RECORD [-M TEXT]...] [-L LIST [-K PROGRAM]] [-N] [-v] COMMAND [ARGUMENT]...\n"
    "       virtual-time -d DIRECTORY -D FILE [-E MODEL] [-t NANOS] -F 'power-failure [SEED]'\n"
    "       virtual-time -C RECORD RECORD [RECORD RECORD]...\n"
    "       virtual-time --new-network|--network-of PID|--without-sockets COMMAND [ARGUMENT]...\n"
    "  -s  which run of the command this is: the same seed gives the same run\n"
    "  -t  when the clock begins, in nanoseconds\n"
    "  -e  what the wall clock shows at the time 0, in seconds since 1970\n"
    "  -O  how far a fault has set the wall clock ahead, or back if it is negative\n"
    "  -Z  when the machine was last rebooted, so that its monotonic clocks began again\n"
    "  -W  with -H: what the wall clock showed when the node's previous life last ran, in nanoseconds since 1970\n"
    "  -Y  a node's threads sometimes lose the processor before they print to stdout or stderr\n"
    "  -X  programs see this many processors\n"
    "  -G  sets an environment variable, unless it is set\n"
    "  -p  runs everything on one CPU: the nth of those that it may use, from 0\n"
    "  -b  the number of the CPU on which a node starts, before it gets the first line\n"
    "  -r  a file for what happened, as JSON\n"
    "  -n  a node, controlled by lines on stdin and stdout\n"
    "  -a  the address of the node in the network of the test: 198.18.0.1 to 198.18.255.254\n"
    "  -w  with -a: the node has a network of its own, which is connected to that of the test\n"
    "  -l  with -a: the node has a network with only loopback\n"
    "  -i  with -a: what happens if the node tries to reach outside the test: refuse (default) or host\n"
    "  -u  with -a: a file in which the nodes of a test register their Unix sockets\n"
    "  -U  UID:GID: runs the command as this user and group\n"
    "  -f  a file that the program finds as /etc/hosts\n"
    "  -T  a node's directory: writes to its files take time, and so do all syncs\n"
    "  -d  a node's directory, for faults of its disk\n"
    "  -D  with -d: a file that keeps the state of the disk from one life of the node to the next\n"
    "  -E  with -d: what the disk promises: ext4 (default) or posix\n"
    "  -F  a fault of the disk that has begun before the command starts; most need -d\n"
    "  -c  the CPU time that a computation may take before it is preempted, which makes the run irreproducible\n"
    "  -H  seals the machine, and gives it this host name\n"
    "  -B  with -H: how often the machine has been rebooted, which decides its boot id\n"
    "  -m  with -H: the node has its own /tmp, which is kept in this directory, and its own /run and /dev/shm\n"
    "  -o  with -H: a directory that only this node uses, whose files store their virtual times\n"
    "  -k  with -m: a path in /tmp, /run or /dev/shm that the node shares with this machine\n"
    "  -g  with -m: a directory that the node finds in /run/glomers, under the same name\n"
    "  -I  with -m: an unpacked container image, which becomes the root directory\n"
    "  -A  with -I: UID:GID[,GID]...: simulates users and groups, and starts the command with these\n"
    "  -V  with -I: MODE:TARGET:SOURCE: a volume, whose mode is own, own-ro, shared, shared-ro, ro, cow or tmpfs\n"
    "  -S  with -I: a file in which the nodes that share volumes keep the inode numbers and times of their files\n"
    "  -j  with -H: how JVMs start: plain (default), options, ask, learn or use\n"
    "  -J  with -H: a further option for each JVM\n"
    "  -R  a file for a record of all syscalls\n"
    "  -M  with -R: a text that appears as * in the record, such as a directory whose name differs between runs\n"
    "  -L  a file for a list of the paths that programs use\n"
    "  -K  with -L: only the processes that the command starts from this program are listed, with their descendants\n"
    "  -C  compares the records of two runs, a pair for each node, and names the first divergence\n"
    "  -N  with -n: names the program and the syscall before each report of nondeterminism\n"
    "  -v  says on stderr what the tracer does; twice: names each syscall\n";

static uint64_t parse_number(const char *text) {
    char *end;
    errno = 0;
    uint64_t value = strtoull(text, &end, 10);
    if (errno || end == text || *end) {
        fprintf(stderr, "virtual-time: expected a whole number, found \"%s\"\n%s", text, usage);
        exit(EXIT_BAD_USAGE);
    }
    return value;
}

static _Noreturn void fail_with_usage(void) {
    fputs(usage, stderr);
    exit(EXIT_BAD_USAGE);
}

static int parse_processors(const char *text) {
    uint64_t count = parse_number(text);
    if (count < 1 || count > MAX_PROCESSORS) {
        fprintf(stderr, "virtual-time: -X needs a number from 1 to %d, found %s\n", MAX_PROCESSORS, text);
        exit(EXIT_BAD_USAGE);
    }
    return (int) count;
}

// The command inherits the tracer's environment.
static void set_default_variable(const char *assignment) {
    const char *equals = strchr(assignment, '=');
    char *name = equals ? strndup(assignment, (size_t) (equals - assignment)) : NULL;
    if (!name || setenv(name, equals + 1, 0)) fail_with_usage();
    free(name);
}

// Holds the options that take effect only after all of them have been parsed.
struct options {
    char **command;
    const char *report_path, *record_path, *used_files_path, *listed_program, *policy, *account;
    const char *host_name, *machine_directory, *address, *more_hosts, *registry, *image;
    const char *timed_directory, *disk_directory, *own_directories[MAX_OWN_DIRECTORIES];
    int own_directory_count, processors;
    bool deschedules, compares, cuts_power, is_node, has_address, needs_test_network, needs_loopback;
    nanos start, date;
    int64_t clock_offset, uptime_offset;
    uint64_t startup_cpu;
};

// Applies the other options at once. Exits if the command line is wrong.
static struct options parse_options(int argc, char **argv) {
    struct options options = {.policy = "refuse", .date = DEFAULT_DATE, .startup_cpu = ANY_CPU};
    for (int option;
         (option = getopt(argc, argv,
                          "+s:t:e:O:Z:W:YX:G:p:b:r:na:wli:u:U:f:T:d:D:E:F:c:H:B:m:o:k:g:I:A:S:V:j:J:R:M:L:K:CNv"))
         > 0;) {
        switch (option) {
        case 's': seed = parse_number(optarg); break;
        case 't': options.start = parse_number(optarg); break;
        case 'e': options.date = parse_number(optarg) * SECOND; break;
        case 'O': options.clock_offset = (int64_t) parse_number(optarg); break;
        case 'Z': options.uptime_offset = (int64_t) (UPTIME_AFTER_REBOOT - FIRST_UPTIME - parse_number(optarg)); break;
        case 'W': end_of_earlier_life = parse_number(optarg); break;
        case 'Y': options.deschedules = true; break;
        case 'X': options.processors = parse_processors(optarg); break;
        case 'G': set_default_variable(optarg); break;
        case 'p': pin_to_cpu(parse_number(optarg)); break;
        case 'b': options.startup_cpu = parse_number(optarg); break;
        case 'r': options.report_path = optarg; break;
        case 'n': options.is_node = true; break;
        case 'a':
            set_own_address(optarg);
            options.address = optarg;
            options.has_address = true;
            break;
        case 'w': options.needs_test_network = true; break;
        case 'l': options.needs_loopback = true; break;
        case 'i': options.policy = optarg; break;
        case 'U': choose_user(optarg); break;
        case 'u': use_socket_registry(options.registry = optarg); break;
        case 'f':
            // The path must be absolute, because the program may change its working directory.
            hosts_path = realpath(optarg, NULL);
            if (!hosts_path) fail(optarg);
            options.more_hosts = hosts_path;
            break;
        case 'T': options.timed_directory = optarg; break;
        case 'd': options.disk_directory = optarg; __attribute__((fallthrough));
        case 'o':
            if (options.own_directory_count == MAX_OWN_DIRECTORIES) fail_with_usage();
            options.own_directories[options.own_directory_count++] = optarg;
            keep_path(optarg);
            break;
        case 'D': keep_disk_state_in(optarg); break;
        case 'E': choose_disk_model(optarg); break;
        case 'F': options.cuts_power |= add_initial_disk_fault(optarg); break;
        case 'H': options.host_name = optarg; break;
        case 'B': earlier_boots = parse_number(optarg); break;
        case 'm': options.machine_directory = optarg; break;
        case 'k':
            if (access(optarg, F_OK)) fail(optarg);
            keep_path(optarg);
            break;
        case 'g': give_directory(optarg); break;
        case 'I': options.image = optarg; break;
        case 'A': options.account = optarg; break;
        case 'S': use_shared_table(optarg); break;
        case 'V': add_volume(optarg); break;
        case 'j':
            if (!choose_jvm_mode(optarg)) fail_with_usage();
            break;
        case 'J': add_jvm_option(optarg); break;
        case 'c': max_computation_seconds = parse_number(optarg); break;
        case 'R': options.record_path = optarg; break;
        case 'L': options.used_files_path = optarg; break;
        case 'K': options.listed_program = optarg; break;
        case 'M': mask_in_record(optarg); break;
        case 'C': options.compares = true; break;
        case 'N': emits_causes = true; break;
        case 'v': log_level++; break;
        default: fail_with_usage();
        }
    }
    if ((optind == argc && !options.cuts_power) || (options.machine_directory && !options.host_name)) fail_with_usage();
    if ((options.image && !options.machine_directory) || (options.account && !options.image)) fail_with_usage();
    if (options.compares && (argc - optind) % 2) fail_with_usage();
    options.command = argv + optind;
    return options;
}

// Runs a command that is not a node, until it exits or all of its threads wait forever.
static void run_command(char **command) {
    begin_disk_step();
    launch(command, (int[]){STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}, 3, NULL);
    do {
        run_until_idle(NEVER);
        note_logged_paths();
    } while (advance_clock(NEVER));
    end_disk_step();
}

// The paths of -o and -d are those that the node sees, so they are resolved after the mounts.
static void seal_machine(const struct options *options) {
    seal_identity(options->host_name, options->address, options->more_hosts ? pin_path(options->more_hosts) : NULL);
    if (options->machine_directory) {
        // Otherwise, other users of the host could write to the node's /tmp.
        mkdir(options->machine_directory, 0700);
        if (chmod(options->machine_directory, 0700)) fail(options->machine_directory);
        keep_output_file(options->report_path);
        if (options->registry) {
            mknod(options->registry, S_IFREG | 0600, 0);
            use_socket_registry(pin_path(options->registry));
        }
        if (options->account) simulate_accounts(options->account);
        if (options->image) enter_image(options->image, options->machine_directory);
        else enter_mount_namespace(options->machine_directory, options->command);
    }
    for (int i = 0; i < options->own_directory_count; i++) add_own_directory(options->own_directories[i]);
    seal_file_status();
}

int main(int argc, char **argv) {
    if (argc > 1 && !strcmp(argv[1], "--supervise")) return start_service(argc - 1, argv + 1);
    if (argc > 2 && !strcmp(argv[1], "--new-network")) execute_in_new_network(argv + 2);
    if (argc > 3 && !strcmp(argv[1], "--network-of")) execute_in_network_of(argv[2], argv + 3);
    if (argc > 2 && !strcmp(argv[1], "--without-sockets")) execute_without_sockets(argv + 2);
    struct options options = parse_options(argc, argv);
    if (options.compares) return compare_records(options.command, (argc - optind) / 2);
    if (options.is_node) start_reaper();
    create_shared_memory(seed, options.start, options.date);
    shared->clock_offset = options.clock_offset;
    shared->uptime_offset = options.uptime_offset;
    shared->deschedules = options.deschedules;
    shared->processors = options.host_name && !options.processors ? 1 : options.processors;
    if (options.used_files_path) list_used_files_in(options.used_files_path, options.listed_program);
    if (options.record_path) start_recording(options.record_path);
    if (options.has_address) set_isolation_policy(options.policy);
    if (options.host_name) seal_machine(&options);
    if (options.disk_directory) simulate_disk_in(options.disk_directory);
    if (options.timed_directory) time_disk_calls_in(options.timed_directory);
    if (options.needs_test_network || options.needs_loopback) enter_namespace(options.needs_test_network);
    if (options.image) offer_name_server(write_hosts);
    if (options.host_name || has_namespace) enter_ipc_namespace();
    find_kernel_file_systems();
    if (options.image) confine_image();
    else drop_host_capabilities(has_namespace, options.machine_directory);
    if (options.is_node) die_with_reaper();
    start_disk();
    start_watchdog(options.report_path);
    if (options.startup_cpu != ANY_CPU) use_startup_cpu(options.startup_cpu);
    if (options.is_node) control_node(options.command);
    else run_command(options.command);
    stop_watchdog();
    note_logged_paths();
    if (options.report_path) write_report(options.report_path);
    if (exit_status >= 0) return exit_code(exit_status);
    if (options.is_node) return 0;
    errno = 0;
    fail("all threads of the command wait forever");
}
