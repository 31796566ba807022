#include "check.h"

#include <glob.h>

/* More than a session's pending callbacks, and than a topic's events. */
#define MANY 1200

static int newest;

static void on_changed(ocf_state_watch_t watch, const struct ocf_state_update *update, void *context)
{
    if (update->entry_count == 0)
        return;
    int value = *(const int *)update->entries[0].value;
    CHECK(value == newest + 1 || update->is_snapshot);
    newest = value;
}

static void on_event(const oc_ev_event_t *event) { abort(); }

static size_t count_descriptors(void)
{
    glob_t found;
    CHECK(glob("/proc/self/fd/*", 0, NULL, &found) == 0);
    size_t count = found.gl_pathc;
    globfree(&found);
    return count;
}

static void open_and_close_everything(void)
{
    struct seen seen = {0};
    session = OK(ocf_open(NULL));
    OK(stand("e", 0, &seen));
    OK(stand("e", 0, &seen));
    OK(ocf_state_watch(session, "k", 0, on_changed, on_lost, &seen));
    OK(ocf_barrier_join(session, "b", SIZED(ocf_barrier_options), -1));
    OK(ocf_vote_join(session, "v", SIZED(ocf_vote_options, .on_lost = on_lost), &seen, -1));
    OK(ocf_event_subscribe(session, "t", NULL, on_event, NULL, -1));
    OK(oc_ev_unsubscribe(OK(oc_ev_subscribe("t", NULL))));
    OK(oc_ev_unsubscribe(OK(oc_ev_subscribe(OC_EV_MEMBERSHIP_TOPIC, NULL))));
    FAILS(EINVAL, oc_ev_subscribe("", NULL));
    UNTIL(seen.token);
    OK(ocf_close(session));
}

static void slow_readers_catch_up(void)
{
    OK(ocf_state_watch(session, "n", 0, on_changed, on_lost, NULL));
    oc_ev_t ed = OK(oc_ev_subscribe("many", NULL));
    for (int value = 1; value <= MANY; value++) {
        OK(ocf_state_set(session, "n", &value, sizeof value, NULL, -1));
        OK(ocf_event_publish(session, "many", NULL, 0, NULL, NULL, -1));
    }
    UNTIL(newest == MANY);
    for (uint64_t last = 0; last < MANY;) {
        oc_ev_event_t *event = oc_ev_get_event(ed, -1);
        CHECK(event && event->number == last + 1 + event->missed);
        last = event->number;
        OK(oc_ev_event_done(event));
    }
}

int main(void)
{
    begin("limits");
    slow_readers_catch_up();
    open_and_close_everything();
    size_t before = count_descriptors();
    for (int round = 0; round < 50; round++)
        open_and_close_everything();
    /* Some close in the background. A leak in each round would leave 50. */
    while (count_descriptors() > before + 20)
        usleep(10000);
    return 0;
}
