/* What `ocf group bench` measures, for Corosync: cc -O2 cpg-bench.c -lcpg; cpg-bench BYTES SECONDS WINDOW RATE */
#include <corosync/cpg.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
#include <time.h>

/* The load begins and ends so many nanoseconds beyond what is measured. */
enum { Margin = 250000000, MaxUnheard = 4 << 20, MaxDelays = 4 << 20 };

static cpg_handle_t group;
static unsigned int self;
static long heard, measured, begin, end, delays[MaxDelays];

static long now(void)
{
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec * 1000000000L + time.tv_nsec;
}

static void on_message(
    cpg_handle_t handle, const struct cpg_name *name, uint32_t node, uint32_t process, void *message, size_t length)
{
    long sent, time = now();
    (void)handle, (void)name, (void)process, (void)length;
    if (node != self) return;
    memcpy(&sent, message, sizeof sent);
    heard++;
    if (time < begin || time >= end) return;
    if (measured < MaxDelays) delays[measured] = time - sent;
    measured++;
}

static void on_change(
    cpg_handle_t handle, const struct cpg_name *name, const struct cpg_address *members, size_t member_count,
    const struct cpg_address *left, size_t left_count, const struct cpg_address *joined, size_t joined_count)
{
    (void)handle, (void)name, (void)members, (void)member_count;
    (void)left, (void)left_count, (void)joined, (void)joined_count;
}

static void check(cs_error_t error, const char *what)
{
    if (error == CS_OK) return;
    fprintf(stderr, "cpg-bench: %s: error %d\n", what, error);
    exit(1);
}

static int ascending(const void *left, const void *right)
{
    long difference = *(const long *)left - *(const long *)right;
    return (difference > 0) - (difference < 0);
}

int main(int count, char **arguments)
{
    cpg_callbacks_t callbacks = {on_message, on_change};
    struct cpg_name name = {5, "bench"};
    if (count != 5) return fprintf(stderr, "usage: cpg-bench BYTES SECONDS WINDOW RATE\n"), 64;
    long length = atol(arguments[1]), seconds = atol(arguments[2]), window = atol(arguments[3]);
    long rate = atol(arguments[4]), sent = 0;
    struct iovec part = {calloc(1, length), length};
    struct pollfd news = {0, POLLIN, 0};
    if (window > MaxUnheard / length) window = MaxUnheard / length;
    check(cpg_initialize(&group, &callbacks), "cpg_initialize");
    check(cpg_local_get(group, &self), "cpg_local_get");
    check(cpg_fd_get(group, &news.fd), "cpg_fd_get");
    for (cs_error_t error; (error = cpg_join(group, &name)) != CS_OK; poll(0, 0, 10))
        if (error != CS_ERR_TRY_AGAIN) check(error, "cpg_join");
    long start = now();
    begin = start + Margin;
    end = begin + seconds * 1000000000L;
    for (long time; (time = now()) < end + Margin;) {
        int is_due = sent - heard < window && (rate == 0 || sent < (time - start) * rate / 1000000000L);
        memcpy(part.iov_base, &time, sizeof time);
        /* A sender that spins would take a processor from Corosync. */
        if (is_due && cpg_mcast_joined(group, CPG_TYPE_AGREED, &part, 1) == CS_OK) sent++;
        else poll(&news, 1, 1);
        cpg_dispatch(group, CS_DISPATCH_ALL);
    }
    long kept = measured < MaxDelays ? measured : MaxDelays;
    qsort(delays, kept, sizeof *delays, ascending);
    printf("%ld,%ld,%ld\n", measured / seconds, delays[kept / 2] / 1000, delays[kept * 99 / 100] / 1000);
    return 0;
}
