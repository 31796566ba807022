/* Linked into the .NET runtime with --wrap, so that it leaves the signals of its host program alone. */
#include <pthread.h>
#include <signal.h>
#include <sys/socket.h>

typedef void (*handler)(int);

int __real_pthread_create(pthread_t *, const pthread_attr_t *, void *(*)(void *), void *);
handler __real_signal(int, handler);
ssize_t __real_send(int, const void *, size_t, int);
ssize_t __real_sendmsg(int, const struct msghdr *, int);

/* A signal that one of our threads took would never reach the program's sigwait, signalfd or poll. */
int __wrap_pthread_create(pthread_t *thread, const pthread_attr_t *attributes, void *(*run)(void *), void *argument)
{
    sigset_t blocked, before;
    sigfillset(&blocked);
    /* The runtime turns these two into exceptions, and suspends threads for a collection with the third. */
    sigdelset(&blocked, SIGSEGV);
    sigdelset(&blocked, SIGFPE);
    sigdelset(&blocked, SIGRTMIN);
    pthread_sigmask(SIG_SETMASK, &blocked, &before);
    int result = __real_pthread_create(thread, attributes, run, argument);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    return result;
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
