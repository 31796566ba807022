/* Linked into the .NET runtime with --wrap, because it assumes that it owns the process. */
#define _GNU_SOURCE
#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

typedef void (*handler)(int);

int __real_pthread_create(pthread_t *, const pthread_attr_t *, void *(*)(void *), void *);
int __real_pthread_kill(pthread_t, int);
int __real_pthread_sigmask(int, const sigset_t *, sigset_t *);
int __real_sigaction(int, const struct sigaction *, struct sigaction *);
int __real_getrlimit64(int, struct rlimit64 *);
handler __real_signal(int, handler);
ssize_t __real_send(int, const void *, size_t, int);
ssize_t __real_sendmsg(int, const struct msghdr *, int);

/* A signal that one of our threads took would never reach the program's sigwait, signalfd or poll. */
int __wrap_pthread_create(pthread_t *thread, const pthread_attr_t *attributes, void *(*run)(void *), void *argument)
{
    sigset_t blocked, before;
    sigfillset(&blocked);
    /* The runtime turns these two into exceptions. */
    sigdelset(&blocked, SIGSEGV);
    sigdelset(&blocked, SIGFPE);
    pthread_sigmask(SIG_SETMASK, &blocked, &before);
    int result = __real_pthread_create(thread, attributes, run, argument);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    return result;
}

/*
 * A garbage collection would stop threads with SIGRTMIN, which can arrive after the call and end a wait of the program.
 * Without it a thread stops when it needs more heap, calls C or returns. So no managed code may spin without yielding.
 */
int __wrap_pthread_kill(pthread_t thread, int number)
{
    return number == SIGRTMIN ? EAGAIN : __real_pthread_kill(thread, number);
}

int __wrap_sigaction(int number, const struct sigaction *action, struct sigaction *before)
{
    return __real_sigaction(number, number == SIGRTMIN ? NULL : action, before);
}

int __wrap_pthread_sigmask(int how, const sigset_t *set, sigset_t *before)
{
    return __real_pthread_sigmask(how, how == SIG_UNBLOCK && set && sigismember(set, SIGRTMIN) ? NULL : set, before);
}

/* The heap reserves half of the limit, and aborts if the program or an inherited runtime has taken that much. */
int __wrap_getrlimit64(int resource, struct rlimit64 *limit)
{
    int result = __real_getrlimit64(resource, limit);
    if (result != 0 || resource != RLIMIT_AS || limit->rlim_cur == RLIM64_INFINITY)
        return result;
    FILE *sizes = fopen("/proc/self/statm", "re");
    if (!sizes)
        return 0;
    unsigned long pages;
    if (fscanf(sizes, "%lu", &pages) == 1 && pages * getpagesize() < limit->rlim_cur)
        limit->rlim_cur -= pages * getpagesize();
    fclose(sizes);
    return 0;
}

/* The runtime would ignore SIGPIPE for the whole process and its children. MSG_NOSIGNAL serves instead. */
handler __wrap_signal(int number, handler action)
{
    return number == SIGPIPE ? SIG_DFL : __real_signal(number, action);
}

ssize_t __wrap_send(int fd, const void *bytes, size_t length, int flags)
{
    return __real_send(fd, bytes, length, flags | MSG_NOSIGNAL);
}

ssize_t __wrap_sendmsg(int fd, const struct msghdr *message, int flags)
{
    return __real_sendmsg(fd, message, flags | MSG_NOSIGNAL);
}
