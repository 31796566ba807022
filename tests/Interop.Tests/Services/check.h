/* Assertions, and the steps of a program that runs on all three nodes at once. */
#pragma GCC diagnostic ignored "-Wunused-parameter"
#include <err.h>
#include <errno.h>
#include <ocf/barrier.h>
#include <ocf/election.h>
#include <ocf/event.h>
#include <ocf/state.h>
#include <ocf/vote.h>
#include <poll.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define CHECK(condition) ((condition) ? (void)0 : err(1, "line %d: %s: %s", __LINE__, #condition, ocf_last_error()))
#define OK(call) ({ int result_ = (call); CHECK(result_ >= 0); result_; })
#define FAILS(error, call) CHECK((errno = 0, (call) == -1) && errno == (error))
#define NO_EVENT(error, call) CHECK((errno = 0, (call) == NULL) && errno == (error))
#define SAME(text, wanted) CHECK(strcmp(text, wanted) == 0)
#define UNTIL(condition) while (!(condition)) OK(ocf_dispatch(session, -1))
#define SIZED(type, ...) (&(struct type){.size = sizeof(struct type), __VA_ARGS__})

static ocf_session_t session;
static char node[8];
static int rank;
static const char *test;

/* The context of the callbacks below. */
struct seen {
    uint64_t token;
    int error;
};

static inline void on_lost(int handle, int error, void *context)
{
    struct seen *seen = context;
    CHECK(seen->error == 0 && error != 0);
    seen->error = error;
}

static inline void on_elected(ocf_election_t election, uint64_t token, void *context)
{
    ((struct seen *)context)->token = token;
}

static inline ocf_election_t stand(const char *name, int lease, struct seen *seen)
{
    return ocf_election_join(
        session, name,
        SIZED(ocf_election_options, .on_elected = on_elected, .on_lost = on_lost, .text = node, .lease = lease), seen);
}

static inline void begin(const char *name)
{
    setvbuf(stdout, NULL, _IOLBF, 0);
    OK(gethostname(node, sizeof node));
    rank = node[1] - '0';
    test = name;
    session = OK(ocf_open(NULL));
}

/* Waits for the programs on the other two nodes. */
static inline void step(void)
{
    static ocf_barrier_t all;
    if (!all)
        all = OK(ocf_barrier_join(session, test, SIZED(ocf_barrier_options, .parties = 3), -1));
    OK(ocf_barrier_wait(all, NULL, NULL, -1));
}

static inline int end(void)
{
    step();
    return OK(ocf_close(session));
}

static inline int is_readable(int fd, int timeout) { return OK(poll(&(struct pollfd){fd, POLLIN, 0}, 1, timeout)); }

static inline const char *text_of_length(size_t length) { return memset(calloc(length + 1, 1), 'x', length); }
