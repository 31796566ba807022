/*
 * usage: leader NAME
 * Run it on several nodes. One at a time leads, records itself in the replicated state, and publishes an event.
 * ../python/follower.py shows both. Unless you are an administrator, one must first run 'ocf event create sample'.
 */
#include <err.h>
#include <errno.h>
#include <inttypes.h>
#include <ocf/election.h>
#include <ocf/event.h>
#include <ocf/state.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>

#define KEY "sample/leader"
#define TOPIC "sample"
/* No callback runs during a call, so a leader's calls must not wait long. */
#define TIMEOUT_MS 500

struct term {
    uint64_t token; /* 0 before this program leads */
    bool is_over;
};

static void elected(ocf_election_t election, uint64_t token, void *context)
{
    (void)election;
    ((struct term *)context)->token = token;
    printf("elected with token %" PRIu64 "\n", token);
}

static void lost(int election, int error, void *context)
{
    (void)election;
    if (error != ECONNRESET)
        errx(1, "%s", ocf_last_error());
    ((struct term *)context)->is_over = true;
    puts("lost the lead");
}

/* A leader that was frozen may not know of its successor, so it never overwrites a greater token. */
static int announce(ocf_session_t session, const char *name, uint64_t token)
{
    const struct ocf_state_entry *entry = NULL;
    if (ocf_state_get(session, KEY, &entry, TIMEOUT_MS) < 0 && errno != ENOENT)
        return -1;
    uint64_t revision = entry ? entry->revision : 0;
    uint64_t newest = entry ? strtoull(entry->value, NULL, 10) : 0;
    ocf_result_free(entry);
    if (newest > token)
        return 0;

    char text[300];
    snprintf(text, sizeof text, "%" PRIu64 " %s", token, name);
    if (newest < token && ocf_state_compare_and_set(session, KEY, revision, text, OCF_TEXT, NULL, TIMEOUT_MS) < 0)
        return -1;
    /* A retry after a timeout may publish twice. Readers can tell by the token. */
    return ocf_event_publish(session, TOPIC, text, OCF_TEXT, NULL, NULL, TIMEOUT_MS);
}

static void serve_term(ocf_session_t session, const char *name)
{
    struct term term = {0, false};
    struct ocf_election_options options = {sizeof options, .on_elected = elected, .on_lost = lost, .text = name};
    ocf_election_t election = ocf_election_join(session, "sample", &options, &term);
    if (election < 0)
        errx(1, "%s", ocf_last_error());
    for (bool is_announced = false; !term.is_over;) {
        bool has_work = term.token != 0 && !is_announced;
        if (has_work) {
            is_announced = announce(session, name, term.token) == 0;
            if (!is_announced && errno != ETIMEDOUT && errno != ESTALE)
                errx(1, "%s", ocf_last_error());
        }
        if (ocf_dispatch(session, has_work ? 0 : -1) < 0 && errno != EINTR)
            errx(1, "%s", ocf_last_error());
    }
    ocf_election_leave(election);
}

int main(int argc, char **argv)
{
    if (argc != 2)
        errx(64, "usage: leader NAME\nAn administrator must create the topic first: ocf event create " TOPIC);
    setvbuf(stdout, NULL, _IOLBF, 0);
    ocf_session_t session = ocf_open(NULL);
    if (session < 0)
        errx(1, "%s", ocf_last_error());
    for (;;)
        serve_term(session, argv[1]);
}
