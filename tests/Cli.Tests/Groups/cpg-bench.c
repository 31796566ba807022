/* What `ocf group bench` measures, for Corosync: cc -O2 cpg-bench.c -lcpg; cpg-bench BYTES SECONDS WINDOW */
#include <corosync/cpg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
#include <time.h>

enum { Pings = 500, MaxUnheard = 4 << 20, MaxDelays = 4 << 20 };

static cpg_handle_t group;
static unsigned int self;
static long heard, delays[MaxDelays];

static long now(void)
{
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec * 1000000000L + time.tv_nsec;
}

static void on_message(
    cpg_handle_t handle, const struct cpg_name *name, uint32_t node, uint32_t process, void *message, size_t length)
{
    long sent;
    (void)handle, (void)name, (void)process, (void)length;
    if (node != self) return;
    memcpy(&sent, message, sizeof sent);
    if (heard < MaxDelays) delays[heard] = now() - sent;
    heard++;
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

static void report(const char *how, long count, double seconds)
{
    long kept = count < MaxDelays ? count : MaxDelays;
    qsort(delays, kept, sizeof *delays, ascending);
    printf("%s,%.0f,%ld,%ld\n", how, count / seconds, delays[kept / 2] / 1000, delays[kept * 99 / 100] / 1000);
    heard = 0;
}

int main(int count, char **arguments)
{
    cpg_callbacks_t callbacks = {on_message, on_change};
    struct cpg_name name = {5, "bench"};
    int length = count > 1 ? atoi(arguments[1]) : 64, seconds = count > 2 ? atoi(arguments[2]) : 5;
    char *content = calloc(1, length);
    struct iovec part = {content, length};
    long sent = 0, unheard = MaxUnheard / length, window = count > 3 ? atol(arguments[3]) : 4096, begin, end;
    if (unheard > window) unheard = window;
    check(cpg_initialize(&group, &callbacks), "cpg_initialize");
    check(cpg_local_get(group, &self), "cpg_local_get");
    check(cpg_join(group, &name), "cpg_join");
    for (begin = now(); sent < Pings; sent++) {
        long time = now();
        memcpy(content, &time, sizeof time);
        while (cpg_mcast_joined(group, CPG_TYPE_AGREED, &part, 1) == CS_ERR_TRY_AGAIN)
            cpg_dispatch(group, CS_DISPATCH_ALL);
        while (heard <= sent) check(cpg_dispatch(group, CS_DISPATCH_ONE), "cpg_dispatch");
    }
    report("one at a time", heard, (now() - begin) / 1e9);
    begin = now();
    for (sent = 0, end = begin + seconds * 1000000000L; now() < end;) {
        long time = now();
        memcpy(content, &time, sizeof time);
        if (sent - heard < unheard && cpg_mcast_joined(group, CPG_TYPE_AGREED, &part, 1) == CS_OK) sent++;
        cpg_dispatch(group, CS_DISPATCH_ALL);
    }
    report("as fast as it can", heard, (now() - begin) / 1e9);
    return 0;
}
