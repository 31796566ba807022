/* For programs whose argument names the case to run. */
#define _GNU_SOURCE
#include <errno.h>
#include <ocf/ocf.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define CHECK(condition) ((condition) ? (void)0 : failed(__LINE__, #condition))
#define FAILS(call, error) CHECK((call) == -1 && errno == (error))
#define CASE(name) if (argc > 1 && strcmp(argv[1], #name) == 0) return name(), 0

struct member {
    ocf_session_t session;
    ocf_group_t group;
    int messages, error;
    size_t length;
    struct ocf_group_member sender;
};

static char payload[OCF_GROUP_MAX_MESSAGE];

static void failed(int line, const char *condition)
{
    int error = errno;
    fprintf(stderr, "line %d: %s; %s; %s\n", line, condition, strerror(error), ocf_last_error());
    _exit(1);
}

static void on_message(ocf_group_t group, const struct ocf_group_member *sender, const void *data, size_t length,
                       void *context)
{
    struct member *member = context;
    CHECK(group == member->group && !member->error && memcmp(data, payload, length) == 0);
    member->messages++;
    member->length = length;
    member->sender = *sender;
}

static void on_lost(ocf_group_t group, int error, void *context)
{
    struct member *member = context;
    CHECK(group == member->group && !member->error);
    member->error = error;
}

static struct ocf_group_options options = {.size = sizeof options, .on_message = on_message, .on_lost = on_lost};

/* Each member has a session and a group of its own. */
static void join(struct member *member)
{
    static int count;
    char name[32];
    sprintf(name, "%d.%d", getpid(), count++);
    *member = (struct member){.session = ocf_open(NULL)};
    CHECK(member->session > 0);
    CHECK((member->group = ocf_group_join(member->session, name, &options, -1, member)) > 0);
}

static void echo(struct member *member, size_t length)
{
    int before = member->messages;
    CHECK(ocf_group_send(member->group, payload, length, 0, -1) == 0);
    while (member->messages == before)
        CHECK(ocf_dispatch(member->session, -1) > 0);
    CHECK(member->length == length && member->sender.is_self && member->sender.pid == getpid());
}
