/* usage: faults partition|death. Holds one of everything, and waits for the test to break its node. */
#include "check.h"

static ocf_barrier_t barrier;
static ocf_vote_t group;
static ocf_election_t election;
static ocf_state_watch_t watch;
static oc_ev_t pulled, pushed;
static struct seen leader, candidate, voter, watcher;

static void on_changed(ocf_state_watch_t handle, const struct ocf_state_update *update, void *context) {}

static void on_asked(ocf_vote_t handle, const struct ocf_vote_round *round, void *context)
{
    voter.token = round->number;
}

static void on_done(ocf_vote_t handle, int error, const struct ocf_vote_round *round, void *context) { abort(); }

static void on_event(const oc_ev_event_t *event) { abort(); }

/* In this order: calls that wait for quorum, those that fail without it, and those without a timeout. */
enum { GET, LIST, SET, SWAP, DELETE, JOIN_BARRIER, JOIN_VOTE, PUBLISH, SUBSCRIBE, GET_EVENT,
       CAST, WAIT,
       DRAFT_SUBSCRIBE, HANDLE_EVENTS, CALLS };

static int call(intptr_t which, int timeout)
{
    const struct ocf_state_entry *entry;
    switch (which) {
    case GET: return ocf_state_get(session, "k", &entry, timeout);
    case LIST: return ocf_state_list(session, "k", &entry, timeout);
    case SET: return ocf_state_set(session, "k", "v", 1, NULL, timeout);
    case SWAP: return ocf_state_compare_and_set(session, "k", 0, "v", 1, NULL, timeout);
    case DELETE: return ocf_state_delete(session, "k", timeout);
    case JOIN_BARRIER: return ocf_barrier_join(session, "other", SIZED(ocf_barrier_options), timeout);
    case JOIN_VOTE: return ocf_vote_join(session, "other", SIZED(ocf_vote_options, .on_lost = on_lost), NULL, timeout);
    case PUBLISH: return ocf_event_publish(session, "other", "v", 1, NULL, NULL, timeout);
    case SUBSCRIBE: return ocf_event_subscribe(session, "other", NULL, NULL, NULL, timeout);
    case GET_EVENT: return oc_ev_get_event(pulled, timeout) ? 0 : -1;
    case CAST: return ocf_vote_cast(group, voter.token, 1, OCF_VOTE_APPROVE, NULL, NULL, timeout);
    case WAIT: return ocf_barrier_wait(barrier, NULL, NULL, timeout);
    case DRAFT_SUBSCRIBE: return oc_ev_subscribe("other", NULL);
    default: return oc_ev_handle_events();
    }
}

static void expect(int error, intptr_t which, int timeout)
{
    if (call(which, timeout) != -1 || errno != error)
        err(1, "call %d, timeout %d: %s", (int)which, timeout, ocf_last_error());
}

static void *block_until_death(void *which)
{
    expect(ENOTCONN, (intptr_t)which, -1);
    return NULL;
}

static void outlive_the_node(void)
{
    getchar();
    pthread_t threads[CALLS];
    for (intptr_t which = 0; which < CALLS; which++)
        CHECK(pthread_create(&threads[which], NULL, block_until_death, (void *)which) == 0);
    for (int which = 0; which <= CAST; which++)
        expect(ETIMEDOUT, which, 100);
    puts("timed out");
    while (ocf_dispatch(session, -1) >= 0)
        continue;
    CHECK(errno == ENOTCONN && leader.error == ECONNRESET);
    CHECK(candidate.error == ENOTCONN && voter.error == ENOTCONN && watcher.error == ENOTCONN);
    for (int which = 0; which < CALLS; which++) {
        pthread_join(threads[which], NULL);
        expect(which == HANDLE_EVENTS ? ENOENT : ENOTCONN, which, -1);
    }
    CHECK(is_readable(oc_ev_get_fd(pulled), 0));
    FAILS(ENOTCONN, stand("other", 0, NULL));
    FAILS(ENOTCONN, ocf_state_watch(session, "k", 0, on_changed, on_lost, NULL));
}

static void outlive_a_partition(void)
{
    expect(ECONNRESET, WAIT, -1);
    UNTIL(leader.error && voter.error);
    CHECK(leader.error == ECONNRESET && voter.error == ECONNRESET);
    for (int which = 0; which <= WAIT; which++)
        expect(which < CAST ? ETIMEDOUT : ECONNRESET, which, 100);
    /* The session learns of the view on a connection of its own. */
    while (!strstr(ocf_last_error(), "waiting for quorum"))
        expect(ETIMEDOUT, GET, 100);
    puts("timed out");
    OK(call(LIST, -1));
    OK(call(SET, -1));
    UNTIL(candidate.token);
    CHECK(candidate.token > leader.token && watcher.error == 0);
}

int main(int argc, char **argv)
{
    begin("faults");
    barrier = OK(ocf_barrier_join(session, "held", SIZED(ocf_barrier_options, .parties = 2), -1));
    struct ocf_vote_options options = {sizeof options, .on_asked = on_asked, .on_lost = on_lost, .weight = 1};
    group = OK(ocf_vote_join(session, "held", &options, &voter, -1));
    OK(ocf_vote_propose(group, SIZED(ocf_vote_proposal, .phase_timeout = 3600000), on_done, NULL));
    election = OK(stand("held", 0, &leader));
    UNTIL(leader.token && voter.token);
    OK(stand("held", 0, &candidate));
    watch = OK(ocf_state_watch(session, "k", 0, on_changed, on_lost, &watcher));
    pulled = OK(oc_ev_subscribe("quiet", NULL));
    pushed = OK(oc_ev_subscribe("quiet", on_event));
    puts("ready");

    if (strcmp(argv[1], "death") == 0)
        outlive_the_node();
    else
        outlive_a_partition();

    OK(ocf_barrier_leave(barrier));
    OK(ocf_vote_leave(group));
    OK(ocf_election_leave(election));
    OK(ocf_state_unwatch(watch));
    OK(oc_ev_unsubscribe(pulled));
    OK(oc_ev_unsubscribe(pushed));
    return OK(ocf_close(session));
}
