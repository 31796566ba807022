#include <errno.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/types.h>
#include <unistd.h>

#define CHECK(condition) check(condition, #condition, __LINE__)
#define OK(call) check((call) == 0, #call, __LINE__)
#define FAILS(error, call) check((call) == -1 && errno == (error), #call, __LINE__)

static inline void check(bool holds, const char *text, int line)
{
    if (holds)
        return;
    fprintf(stderr, "FAILED in line %d with errno %d: %s\n", line, errno, text);
    _exit(1);
}

static inline bool is_readable(int fd, int timeout)
{
    int ready;
    while ((ready = poll(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, timeout)) < 0)
        CHECK(errno == EINTR);
    return ready;
}

static inline void report(const char *line) { fprintf(stderr, "%s\n", line); }
