/* Part of libcpg: a program may send and then exit without cpg_finalize(), while messages wait in the library. */
#include <pthread.h>
#include <time.h>

enum { TimeoutSeconds = 10 };

static void *flush(void *unused)
{
    static struct forward forward = {.name = "flush_cpg"};
    ocf_private_resolve(&forward)(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
    return unused;
}

/* On another thread and with a timeout, because a signal handler may have called exit() in the midst of a call. */
__attribute__((destructor)) static void flush_at_exit(void)
{
    pthread_t thread;
    struct timespec deadline;
    if (!ocf_private_is_loaded() || pthread_create(&thread, NULL, flush, NULL) != 0)
        return;
    clock_gettime(CLOCK_MONOTONIC, &deadline);
    deadline.tv_sec += TimeoutSeconds;
    pthread_clockjoin_np(thread, NULL, CLOCK_MONOTONIC, &deadline);
}
