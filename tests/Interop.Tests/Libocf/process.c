/* What a daemon does with its process, which the library's runtime has to tolerate. */
#include "cases.h"

#include <dirent.h>
#include <stdatomic.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/time.h>
#include <sys/wait.h>

static atomic_int is_done;

/* Allocates enough for garbage collections. */
static void work(void)
{
    struct member member;
    join(&member);
    for (int i = 0; i < 30; i++)
        echo(&member, 100000);
    CHECK(ocf_close(member.session) == 0);
}

static void *keep_busy(void *member)
{
    while (!is_done)
        echo(member, 100000);
    return NULL;
}

static int status_of(void (*run)(void))
{
    int status;
    pid_t child = fork();
    if (child == 0) {
        run();
        exit(0);
    }
    CHECK(waitpid(child, &status, 0) == child);
    return status;
}

static struct member parent;

static void descend(void)
{
    FAILS(ocf_close(parent.session), EBADF);
    work();
    CHECK(status_of(work) == 0);
}

static void nothing(void) {}

static void forks(void)
{
    pthread_t thread;
    join(&parent);
    pthread_create(&thread, NULL, keep_busy, &parent);
    for (int i = 0; i < 100; i++)
        CHECK(status_of(nothing) == 0);
    CHECK(status_of(descend) == 0);
    is_done = 1;
    pthread_join(thread, NULL);
    echo(&parent, 1);
}

/* The library's threads exist before the program blocks the signal. */
static void blocked_signals(void)
{
    struct member member;
    struct signalfd_siginfo info;
    sigset_t set;
    int number;
    join(&member);
    sigfillset(&set);
    pthread_sigmask(SIG_BLOCK, &set, NULL);
    work();
    kill(getpid(), SIGTERM);
    CHECK(sigwait(&set, &number) == 0 && number == SIGTERM);
    kill(getpid(), SIGINT);
    CHECK(read(signalfd(-1, &set, 0), &info, sizeof info) == sizeof info && info.ssi_signo == SIGINT);
}

static void crash(void)
{
    setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
    ocf_open(NULL);
    *(volatile char *)mmap(NULL, 1, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0) = 1;
}

static void dispositions(void)
{
    struct sigaction action;
    sigset_t mask;
    work();
    pthread_sigmask(SIG_BLOCK, NULL, &mask);
    for (int number = 1; number <= SIGRTMAX; number++)
        if (number != SIGSEGV && number != SIGFPE && sigaction(number, NULL, &action) == 0)
            CHECK(action.sa_handler == SIG_DFL && !sigismember(&mask, number));
    CHECK(WTERMSIG(status_of(crash)) == SIGSEGV);
}

static void on_signal(int number) { (void)number; }

static void interruption(void)
{
    ocf_session_t session = ocf_open(NULL);
    sigaction(SIGALRM, &(struct sigaction){.sa_handler = on_signal}, NULL);
    setitimer(ITIMER_REAL, &(struct itimerval){{0, 1000}, {0, 1000}}, NULL);
    FAILS(ocf_dispatch(session, -1), EINTR);
    for (int i = 0; i < 20; i++)
        CHECK(ocf_quorum_get(session, -1) == 1);
}

static void *allocate(void *unused)
{
    while (!is_done)
        ocf_group_send(0, payload, sizeof payload / 4, 0, 0);
    return unused;
}

/* A collection must not send a signal to a thread of the program, which would end its next wait. */
static void collections(void)
{
    pthread_t thread;
    sigset_t set;
    sigfillset(&set);
    pthread_sigmask(SIG_BLOCK, &set, NULL);
    ocf_session_t session = ocf_open(NULL);
    pthread_create(&thread, NULL, allocate, NULL);
    for (int i = 0; i < 500000; i++)
        CHECK(ocf_dispatch(session, 0) == 0);
    is_done = 1;
    pthread_join(thread, NULL);
    CHECK(sigpending(&set) == 0 && !sigismember(&set, SIGRTMIN));
    CHECK(pthread_sigmask(SIG_BLOCK, NULL, &set) == 0 && sigismember(&set, SIGRTMIN));
}

static void close_session(const struct ocf_membership *now, void *session)
{
    CHECK(ocf_close(*(int *)session) == 0 && strcmp(now->members->name, "n1") == 0);
}

static void close_in_callback(void)
{
    ocf_session_t session = ocf_open(NULL);
    for (int i = 0; i < 2; i++)
        CHECK(ocf_membership_watch(session, -1, close_session, &session) > 0);
    CHECK(ocf_dispatch(session, -1) == 1);
    FAILS(ocf_dispatch(session, -1), EBADF);
}

static void *dispatch_until_closed(void *member)
{
    while (ocf_dispatch(((struct member *)member)->session, -1) > 0)
        continue;
    CHECK(errno == EBADF);
    return NULL;
}

static void *send_until_closed(void *member)
{
    while (ocf_group_send(((struct member *)member)->group, "", 0, 0, -1) == 0)
        continue;
    CHECK(errno == EBADF);
    return NULL;
}

static void close_from_thread(void)
{
    for (int round = 0; round < 20; round++) {
        struct member member;
        struct ocf_membership *now;
        pthread_t threads[3];
        join(&member);
        for (int i = 0; i < 3; i++)
            pthread_create(&threads[i], NULL, i ? dispatch_until_closed : send_until_closed, &member);
        CHECK(ocf_membership_get(member.session, -1, &now) == 0 && ocf_result_free(now) == 0);
        CHECK(ocf_close(member.session) == 0);
        for (int i = 0; i < 3; i++)
            pthread_join(threads[i], NULL);
    }
}

static int count_descriptors(void)
{
    int count = 0;
    DIR *folder = opendir("/proc/self/fd");
    while (readdir(folder))
        count++;
    closedir(folder);
    return count;
}

static void descriptors(void)
{
    struct member member;
    CHECK(system("ls /proc/self/fd > inherited") == 0);
    join(&member);
    CHECK(system("ls /proc/self/fd | diff - inherited") == 0);
    FAILS(ocf_open("absent.sock"), ENOTCONN);
    int before = count_descriptors();
    for (int i = 0; i < 20; i++) {
        FAILS(ocf_open("absent.sock"), ENOTCONN);
        ocf_session_t session = ocf_open(NULL);
        ocf_group_join(session, "hasty", &options, i % 2, NULL);
        CHECK(ocf_membership_watch(session, -1, close_session, NULL) > 0);
        CHECK(ocf_quorum_get(session, -1) == 1 && ocf_close(session) == 0);
    }
    while (count_descriptors() > before)
        poll(NULL, 0, 10);
}

static void locked_memory(void)
{
    struct rusage usage;
    CHECK(mlockall(MCL_CURRENT | MCL_FUTURE) == 0);
    work();
    CHECK(getrusage(RUSAGE_SELF, &usage) == 0 && usage.ru_maxrss < 256 << 10);
}

static void limited_addresses(void)
{
    CHECK(setrlimit(RLIMIT_AS, &(struct rlimit){4UL << 30, 4UL << 30}) == 0);
    work();
    CHECK(status_of(work) == 0);
}

int main(int argc, char **argv)
{
    CASE(forks);
    CASE(blocked_signals);
    CASE(dispositions);
    CASE(interruption);
    CASE(collections);
    CASE(close_in_callback);
    CASE(close_from_thread);
    CASE(descriptors);
    CASE(locked_memory);
    CASE(limited_addresses);
    return 2;
}
