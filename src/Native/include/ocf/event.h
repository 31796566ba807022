/* What the draft in <ocf/oc_event.h> lacks. Topics, subjects and publishers have names of at most 128 bytes. */
#ifndef OCF_EVENT_H
#define OCF_EVENT_H

#include <ocf/oc_event.h>
#include <ocf/service.h>

#ifdef __cplusplus
extern "C" {
#endif

struct ocf_event_properties {
    size_t size;
    const char *subject;
    const char *publisher; /* NULL for the name of this program */
    uint64_t reference;    /* the id of the event that this one answers, or 0 */
    int priority;          /* from 0, the highest, to 3. A full topic drops the lowest first. */
    int retention_seconds; /* 0 keeps the event while the topic has room */
};

/* The defaults, whose priority is not zero. */
#define OCF_EVENT_PROPERTIES_INIT {sizeof(struct ocf_event_properties), NULL, NULL, 0, 3, 0}

struct ocf_event_filter {
    size_t size;
    const char *const *subjects; /* NULL for all, or up to 16 and then NULL. A '*' at either end matches any text. */
    const char *cursor;          /* a name under which the cluster stores the last event that was done */
    uint64_t first;              /* the number to start with unless the cursor exists; 0 for the next event */
};

/*
 * Returns when a majority has the event on disk. The properties and the number may be NULL. An administrator creates
 * a topic by publishing to it; others get EACCES until then. Times out as ocf_state_set() does.
 */
int ocf_event_publish(ocf_session_t session, const char *topic, const void *data, size_t length,
                      const struct ocf_event_properties *properties, uint64_t *number, int timeout);

/*
 * Like oc_ev_subscribe(), but the subscription belongs to a session. The filter may be NULL. Its events come through
 * the oc_ev_ calls too, and not through ocf_dispatch().
 */
oc_ev_t ocf_event_subscribe(ocf_session_t session, const char *topic, const struct ocf_event_filter *filter,
                            oc_ev_on_event_t *fn, void *context, int timeout);

#ifdef __cplusplus
}
#endif
#endif
