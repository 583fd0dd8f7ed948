// Has programs that compute, busy-wait or use asynchronous I/O. spins.sh runs them, and knows what they should print.
#define _GNU_SOURCE
#include <fcntl.h>
#include <linux/aio_abi.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static volatile int is_done;
static volatile long progress;
static long start_us;

static long now_us(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec * 1000000 + time.tv_nsec / 1000 - start_us;
}

static pthread_t start(void *(*run)(void *) ) {
    pthread_t thread;
    pthread_create(&thread, NULL, run, NULL);
    return thread;
}

static void *finish_later(void *unused) {
    usleep(30000);
    pthread_mutex_lock(&lock);
    is_done = 1;
    pthread_mutex_unlock(&lock);
    return unused;
}

static void *await_flag(void *unused) {
    while (!is_done) {}
    return unused;
}

// The second line has the details, which must be the same in each run.
static void report(long detail) {
    long time = now_us();
    printf("%s\n%ld us, %ld\n", time >= 30000 && time < 60000 ? "on time" : "not on time", time, detail);
}

static sem_t ping, pong;

static void *answer_pings(void *unused) {
    while (!sem_wait(&ping)) sem_post(&pong);
    return unused;
}

// One of two threads is always ready, and neither reads a clock.
static void wake_each_other(void) {
    sem_init(&ping, 0, 0);
    sem_init(&pong, 0, 0);
    start(finish_later);
    start(answer_pings);
    for (; !is_done; progress++) {
        sem_post(&ping);
        sem_wait(&pong);
    }
    report(progress);
}

static void flag(void) {
    start(finish_later);
    await_flag(NULL);
    report(0);
}

static void two_spinners(void) {
    pthread_t other = start(await_flag);
    flag();
    pthread_join(other, NULL);
}

static void mutex(void) {
    start(finish_later);
    for (int seen = 0; !seen;) {
        pthread_mutex_lock(&lock);
        seen = is_done;
        pthread_mutex_unlock(&lock);
    }
    report(0);
}

// The loop has 16 states, so the one in which it ends shows where the thread was parked.
static void phases(void) {
    unsigned phase = 0;
    start(finish_later);
    while (!is_done) phase = (phase + 1) % 16;
    report(phase);
}

static void count_calls(long number) {
    long calls = 0;
    start(finish_later);
    for (; !is_done; calls++) syscall(number);
    report(calls);
}

static void shim_calls(void) {
    long calls = 0;
    start(finish_later);
    for (; !is_done; calls++) getpid();
    report(calls);
}

static void stopping_calls(void) { count_calls(SYS_getppid); }

static void plain_calls(void) {
    start(finish_later);
    while (!is_done) syscall(SYS_getuid);
    report(0);
}

static void clock_reads(void) {
    long reads = 0;
    start(finish_later);
    for (; !is_done; reads++) now_us();
    report(reads);
}

static void finish(int signal) { is_done = 1; }

static void timer_signal(void) {
    signal(SIGALRM, finish);
    ualarm(30000, 0);
    await_flag(NULL);
    report(0);
}

static void blocked_trap(void) {
    sigset_t mask;
    struct sigaction action;
    signal(SIGTRAP, finish);
    sigfillset(&mask);
    sigprocmask(SIG_BLOCK, &mask, NULL);
    start(finish_later);
    await_flag(NULL);
    sigprocmask(SIG_BLOCK, NULL, &mask);
    sigaction(SIGTRAP, NULL, &action);
    printf("blocked %d, handled %d\n", sigismember(&mask, SIGTRAP), action.sa_handler == finish);
}

static void *print_progress(void *unused) {
    printf("%ld\n", progress);
    return unused;
}

// Returns the start of a loop that counts up to `end`. An emulated processor only executes the last sixteenth.
static long first_count(long end) { return getenv("SLOWER") ? end - end / 16 : 0; }

// On x86-64, the registers are the same in each round, and only memory shows that this is no busy-wait.
static void computation(void) {
    pthread_t other = start(print_progress);
    progress = first_count(300000000);
#ifdef __x86_64__
    __asm__ volatile("1: incq %0; cmpq $300000000, %0; setne %%al; test %%al, %%al; jnz 1b" : "+m"(progress) : : "rax");
#else
    while (progress < 300000000) progress++;
#endif
    pthread_join(other, NULL);
}

static void counting(void) {
    long rounds = 0;
    start(finish_later);
    for (; !is_done; rounds++) {}
    report(rounds);
}

// Like a database that keeps a statistic while it polls, this counts in memory and takes a lock. The counter of 32 bits
// must overflow without changing its neighbor, and all counters must agree on the number of rounds.
static void statistics(void) {
    static volatile struct {
        unsigned rounds, neighbor;
        long remaining;
    } counters = {5, 7, 1L << 50 | 0x7fffffff};
    start(finish_later);
    for (int seen = 0; !seen;) {
        pthread_mutex_lock(&lock);
        seen = is_done;
        counters.rounds++;
        counters.remaining -= 3;
        progress++;
        pthread_mutex_unlock(&lock);
    }
    bool agree = counters.rounds == (unsigned) (progress + 5) && counters.neighbor == 7
                 && counters.remaining == (1L << 50 | 0x7fffffff) - 3 * progress;
    if (agree) report(progress);
}

static __attribute__((noinline)) void notice_hot_loop(unsigned count) { __asm__ volatile("" : : "r"(count)); }

// Like a JVM's interpreter, this makes a call in each 1024th round.
static void interpreter(void) {
    static volatile unsigned backedges;
    start(finish_later);
    while (!is_done)
        if (!((backedges += 2) & 2046)) notice_hot_loop(backedges);
    report(backedges);
}

// These loops also do nothing but count, yet each has a limit. So no round may be skipped, and the other thread must
// not run before the last one has ended. After each read of the clock, the tracer begins to examine the thread anew.
static void limits(void) {
    static volatile long limit = 1 << 28, laps;
    static volatile double step = 1;
    pthread_t other = start(print_progress);
    for (long end = limit, i = first_count(end); i != end; i++) __asm__ volatile("" : "+r"(i));
    now_us();
    for (long end = limit << 12, i = first_count(end); i < end; i += 1 << 12) __asm__ volatile("" : "+r"(i));
    now_us();
    for (volatile long i = first_count(128 << 20); i >> 20 < 128;) i++;
    now_us();
    for (double sum = (double) first_count(100000000); sum < 1e8;) sum += step;
    now_us();
    laps = first_count(256);
    for (unsigned i = 1; i & 0xfffff || ++laps < 256; i++) __asm__ volatile("" : "+r"(i));
    progress = laps;
    pthread_join(other, NULL);
}

// No state repeats in this loop, and it does not count, so it ends only through preemption.
static void hashing(void) {
    start(finish_later);
    while (!is_done) progress = (long) (progress * 6364136223846793005UL + 1);
}

static void *nothing(void *unused) { return unused; }

static void unchanged_child(void) {
    pthread_join(start(nothing), NULL);
    pid_t child = fork();
    if (!child) _exit((int) sleep(1));
    siginfo_t info = {0};
    int result = waitid(P_PID, child, &info, WEXITED | WNOHANG);
    printf("result %d, pid %d\n", result, info.si_pid);
    waitpid(child, NULL, 0);
}

static void on_fault(int signal) {
    puts("handled");
    exit(0);
}

static void read_counter_with_blocked_signals(void) {
    sigset_t all, before, after;
    sigfillset(&all);
    sigprocmask(SIG_BLOCK, &all, &before);
#ifdef __x86_64__
    __builtin_ia32_rdtsc();
#else
    __asm__ volatile("mrs x0, cntvct_el0" : : : "x0");
#endif
    sigprocmask(SIG_SETMASK, &before, &after);
    printf("blocked %d, ", sigismember(&after, SIGSEGV));
    raise(SIGSEGV);
}

static void fault_handler(void) {
    signal(SIGSEGV, on_fault);
    if (fork()) wait(NULL);
    read_counter_with_blocked_signals();
}

static void async_writes(void) {
    enum { COUNT = 8, SIZE = 1 << 18 };
    aio_context_t context = 0;
    struct iocb writes[COUNT], *list[COUNT];
    struct io_event events[COUNT];
    int file = open("build/async", O_WRONLY | O_CREAT | O_DIRECT | O_DSYNC, 0600), done = eventfd(0, EFD_NONBLOCK);
    // Not every file system supports O_DIRECT.
    if (file < 0) file = open("build/async", O_WRONLY | O_CREAT, 0600);
    unlink("build/async");
    if (posix_fallocate(file, 0, COUNT * SIZE) || syscall(SYS_io_setup, COUNT, &context)) return perror("setup");
    void *bytes = memset(aligned_alloc(4096, SIZE), 1, SIZE);
    for (int i = 0; i < COUNT; i++) {
        writes[i] = (struct iocb){.aio_data = i,
                                  .aio_fildes = file,
                                  .aio_lio_opcode = i == 3 ? IOCB_CMD_FSYNC : IOCB_CMD_PWRITE,
                                  .aio_buf = i == 3 ? 0 : (long) bytes,
                                  .aio_nbytes = i == 3 ? 0 : SIZE,
                                  .aio_offset = i == 3 ? 0 : i * SIZE,
                                  .aio_flags = IOCB_FLAG_RESFD,
                                  .aio_resfd = done};
        list[i] = &writes[i];
    }
    writes[COUNT - 1].aio_fildes = -1;
    long submitted = syscall(SYS_io_submit, context, COUNT, list);
    eventfd_t completed = 0;
    eventfd_read(done, &completed);
    printf("%ld submitted, %ld completed:", submitted, (long) completed);
    long count = syscall(SYS_io_getevents, context, submitted, COUNT, events, NULL);
    for (int i = 0; i < count; i++) printf(" %d", (int) events[i].data);
    count = syscall(SYS_io_getevents, context, 1, 1, events, &(struct timespec){2, 0});
    printf("\n%ld after %ld ms\n", count, now_us() / 1000);
    free(bytes);
}

static int pipe_ends[2];

static void *write_later(void *unused) {
    usleep(30000);
    if (write(pipe_ends[1], "x", 1) != 1) perror("write");
    return unused;
}

static void async_poll(void) {
    aio_context_t context = 0;
    if (pipe(pipe_ends) || syscall(SYS_io_setup, 1, &context)) return perror("setup");
    struct iocb request = {.aio_fildes = pipe_ends[0], .aio_lio_opcode = IOCB_CMD_POLL, .aio_buf = POLLIN};
    syscall(SYS_io_submit, context, 1, (struct iocb *[]){&request});
    start(write_later);
    report(syscall(SYS_io_getevents, context, 1, 1, &(struct io_event){0}, NULL));
}

// Like Erlang's scheduler, this arms a timerfd before each wait, and disarms it afterwards.
static void rearmed_timers(void) {
    int timers[] = {timerfd_create(CLOCK_MONOTONIC, 0), timerfd_create(CLOCK_MONOTONIC, 0)};
    timerfd_settime(timers[1], 0, &(struct itimerspec){.it_value.tv_nsec = 450000000}, NULL);
    for (int i = 0; i < 100; i++) {
        timerfd_settime(timers[0], 0, &(struct itimerspec){.it_value.tv_nsec = 100000000}, NULL);
        if (poll(&(struct pollfd){timers[0], POLLIN, 0}, 1, i < 98 ? 1 : 900)) printf("%ld ", now_us() / 1000);
        timerfd_settime(timers[0], 0, &(struct itimerspec){0}, NULL);
    }
    int ready = poll((struct pollfd[]){{timers[0], POLLIN, 0}, {timers[1], POLLIN, 0}}, 2, 900);
    printf("%ld, %d ready\n", now_us() / 1000, ready);
}

// Opens the runtime of .NET, which need not exist, and then times a loop as that runtime does.
static void calibration(void) {
    close(open("build/libcoreclr.so", O_RDONLY));
    long elapsed_ns = 0;
    for (long rounds = 16; elapsed_ns <= 1000 && rounds < 1 << 20; rounds *= 2) {
        struct timespec before, after;
        clock_gettime(CLOCK_MONOTONIC, &before);
        for (long i = 0; i < rounds; i++) progress++;
        clock_gettime(CLOCK_MONOTONIC, &after);
        elapsed_ns = (after.tv_sec - before.tv_sec) * 1000000000 + after.tv_nsec - before.tv_nsec;
    }
    puts(elapsed_ns > 1000 ? "measured" : "gave up");
}

int main(int argc, char **argv) {
    static const struct {
        const char *name;
        void (*run)(void);
    } programs[] = {
        {"flag", flag},
        {"two-spinners", two_spinners},
        {"mutex", mutex},
        {"wake-each-other", wake_each_other},
        {"phases", phases},
        {"shim-calls", shim_calls},
        {"stopping-calls", stopping_calls},
        {"plain-calls", plain_calls},
        {"clock-reads", clock_reads},
        {"timer-signal", timer_signal},
        {"blocked-trap", blocked_trap},
        {"computation", computation},
        {"counting", counting},
        {"statistics", statistics},
        {"interpreter", interpreter},
        {"limits", limits},
        {"calibration", calibration},
        {"hashing", hashing},
        {"unchanged-child", unchanged_child},
        {"fault-handler", fault_handler},
        {"async-writes", async_writes},
        {"async-poll", async_poll},
        {"rearmed-timers", rearmed_timers},
    };
    start_us = now_us();
    for (size_t i = 0; argc == 2 && i < sizeof programs / sizeof *programs; i++) {
        if (strcmp(programs[i].name, argv[1])) continue;
        programs[i].run();
        return 0;
    }
    return 2;
}
