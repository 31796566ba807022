#include "check.h"

#include <signal.h>
#include <sys/time.h>

static char handled[16];

static void publish(const char *topic, const char *text)
{
    OK(ocf_event_publish(session, topic, text, OCF_TEXT, NULL, NULL, -1));
}

static oc_ev_event_t *next(oc_ev_t ed)
{
    oc_ev_event_t *event = oc_ev_get_event(ed, -5);
    CHECK(event && event->ed == ed && event->data == (char *)event + event->offset);
    return event;
}

static void on_event(const oc_ev_event_t *event)
{
    if (event->seq == 6)
        OK(oc_ev_unsubscribe(event->ed));
    strcat(handled, event->data);
    OK(oc_ev_event_done(event));
}

static void all_get_one_order_and_one_event_at_a_time(void)
{
    oc_ev_t pulled = OK(oc_ev_subscribe("news", NULL));
    FAILS(ENOENT, oc_ev_handle_events());
    oc_ev_t pushed = OK(oc_ev_subscribe("news", on_event));
    NO_EVENT(EEXIST, oc_ev_get_event(pushed, 0));
    NO_EVENT(ETIMEDOUT, oc_ev_get_event(pulled, 0));
    step();
    publish("news", node);
    publish("news", node);
    OK(oc_ev_handle_events());
    for (int seq = 1; seq <= 6; seq++) {
        CHECK(is_readable(oc_ev_get_fd(pulled), -1));
        oc_ev_event_t *event = next(pulled);
        CHECK(event->seq == seq && event->priority == 3 && memcmp(event->node, handled + 2 * (seq - 1), 2) == 0);
        SAME(event->topic, "news");
        SAME(event->publisher, "event");
        NO_EVENT(ETIMEDOUT, oc_ev_get_event(pulled, 20));
        CHECK(!is_readable(oc_ev_get_fd(pulled), 0));
        OK(oc_ev_event_done(event));
        FAILS(EINVAL, oc_ev_event_done(event));
    }
    OK(oc_ev_unsubscribe(pulled));
    FAILS(EINVAL, oc_ev_unsubscribe(pushed));

    const struct ocf_state_entry *first;
    ocf_state_compare_and_set(session, "order", 0, handled, OCF_TEXT, NULL, -1);
    OK(ocf_state_get(session, "order", &first, -1));
    SAME(handled, first->value);
}

static void a_cursor_moves_between_nodes(void)
{
    for (int turn = 1; turn <= 3; turn++, step()) {
        if (turn != rank)
            continue;
        struct ocf_event_filter filter = {sizeof filter, .cursor = "pager", .first = 2};
        oc_ev_t ed = OK(ocf_event_subscribe(session, "news", &filter, NULL, NULL, -1));
        oc_ev_event_t *event = next(ed);
        CHECK(event->seq == turn + 1);
        OK(oc_ev_event_done(event));
        /* This one is not done, so it comes again. */
        if (turn == 2)
            next(ed);
        OK(oc_ev_unsubscribe(ed));
    }
}

static void properties_arrive_and_filters_apply(void)
{
    const char *subjects[] = {"disk/*", NULL};
    ocf_session_t own = OK(ocf_open(NULL));
    oc_ev_t ed = OK(ocf_event_subscribe(own, node, SIZED(ocf_event_filter, .subjects = subjects), NULL, &rank, -1));
    publish(node, "filtered");
    struct ocf_event_properties properties = OCF_EVENT_PROPERTIES_INIT;
    properties.subject = "disk/full";
    properties.publisher = "probe";
    properties.reference = 0x100000002;
    properties.priority = 1;
    uint64_t number;
    OK(ocf_event_publish(session, node, "\0\xff", 2, &properties, &number, -1));
    oc_ev_event_t *event = next(ed);
    OK(ocf_close(own));
    FAILS(EINVAL, oc_ev_get_fd(ed));
    CHECK(event->size - event->offset == 2 && memcmp(event->data, "\0\xff", 3) == 0);
    CHECK(event->number == number && event->reference == properties.reference && event->re_id == 2);
    CHECK(event->id > 0 && event->ev_id == (int32_t)event->id && event->missed == 0 && event->time > 0);
    CHECK(event->priority == 1 && event->context == &rank);
    SAME(event->subject, "disk/full");
    SAME(event->publisher, "probe");
    OK(oc_ev_event_done(event));
}

static void on_signal(int number) {}

static void a_signal_ends_the_loop(void)
{
    oc_ev_t ed = OK(oc_ev_subscribe("quiet", on_event));
    signal(SIGALRM, on_signal);
    OK(setitimer(ITIMER_REAL, &(struct itimerval){{0, 50000}, {0, 50000}}, NULL));
    FAILS(EINTR, oc_ev_handle_events());
    OK(setitimer(ITIMER_REAL, &(struct itimerval){0}, NULL));
    OK(oc_ev_unsubscribe(ed));
}

static void bad_arguments_are_refused(void)
{
    const char *inner[] = {"a*b", NULL};
    FAILS(EINVAL, oc_ev_subscribe(NULL, NULL));
    FAILS(EINVAL, oc_ev_subscribe("", NULL));
    FAILS(EINVAL, oc_ev_subscribe("cluster/none", NULL));
    FAILS(EINVAL, ocf_event_subscribe(session, OC_EV_MEMBERSHIP_TOPIC, SIZED(ocf_event_filter), NULL, NULL, -1));
    FAILS(EINVAL, oc_ev_event_done(NULL));
    FAILS(EINVAL, oc_ev_get_version(NULL));
    NO_EVENT(EINVAL, oc_ev_get_event(session, 0));
    FAILS(EINVAL, ocf_event_subscribe(session, "news", SIZED(ocf_event_filter, .first = 99), NULL, NULL, -1));
    FAILS(EINVAL, ocf_event_publish(session, "cluster/nodes", "", 0, NULL, NULL, -1));
    FAILS(EINVAL, ocf_event_publish(session, "news", NULL, OCF_TEXT, NULL, NULL, -1));
    FAILS(EINVAL, ocf_event_publish(session, "news", "", 0, SIZED(ocf_event_properties, .priority = 4), NULL, -1));
    oc_ev_t ed = OK(ocf_event_subscribe(session, "news", SIZED(ocf_event_filter, .subjects = inner), NULL, NULL, -1));
    NO_EVENT(EINVAL, oc_ev_get_event(ed, -1));
}

int main(void)
{
    begin("event");
    oc_ver_t version;
    CHECK(oc_ev_get_version(&version) == 0 && version.major == 0 && version.minor == 4);
    all_get_one_order_and_one_event_at_a_time();
    a_cursor_moves_between_nodes();
    properties_arrive_and_filters_apply();
    a_signal_ends_the_loop();
    bad_arguments_are_refused();
    return end();
}
