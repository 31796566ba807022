/*
 * The OCF Cluster Event Notification API, draft pre-0.4. <ocf/event.h> adds publishing, filters and cursors.
 *
 * A call that fails returns -1 or NULL and sets errno: EINVAL for a wrong topic name, descriptor or event, EPERM
 * without the right to read, and ENOTCONN without a node. A subscription has at most one event that is not done.
 */
#ifndef OCF_OC_EVENT_H
#define OCF_OC_EVENT_H

#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

/* The events of <ocf/oc_membership.h>. */
#define OC_EV_MEMBERSHIP_TOPIC "#membership"

typedef int oc_ev_t;

typedef struct oc_ev_event_s {
    int32_t size;   /* The data has size - offset bytes, and a NUL follows it. */
    int32_t offset; /* of the data, from the start of this struct */
    int32_t ev_id;  /* the low 32 bits of id */
    int32_t re_id;  /* of reference */
    int32_t seq;    /* of number */
    const char *topic;

    /* These fields are not in the draft. */
    uint64_t id;        /* orders the events of all topics */
    uint64_t reference; /* the id of the event that this one answers, or 0 */
    uint64_t number;    /* counts the events of the topic */
    uint64_t missed;    /* so many events before this one were dropped unread */
    int64_t time;       /* seconds since 1970 by the publisher's node, or 0 */
    const char *subject;
    const char *publisher;
    const char *node;
    void *context; /* that of ocf_event_subscribe() */
    oc_ev_t ed;
    int32_t priority;

    void *data;
} oc_ev_event_t;

typedef struct oc_ver_s {
    int32_t major;
    int32_t minor;
} oc_ver_t;

typedef void oc_ev_on_event_t(const oc_ev_event_t *event);

/*
 * Subscribes to all later events, at the node that ocf_open(NULL) finds. They go to fn, or with NULL to
 * oc_ev_get_event(). Fails with ETIMEDOUT after 30 seconds without quorum.
 */
oc_ev_t oc_ev_subscribe(const char *topic, oc_ev_on_event_t *fn);

/*
 * Needed after an error too. Works from a callback, and waits for one of this subscription on another thread. An event
 * that the program has stays valid until it is done.
 */
int oc_ev_unsubscribe(oc_ev_t ed);

/* A descriptor that is readable while an event or an error is pending. Only poll it. */
int oc_ev_get_fd(oc_ev_t ed);

/*
 * Runs the callbacks of the whole process, one at a time, and returns 0 when no subscription with one is left. Fails
 * with ENOENT if there is none at first, with EINTR after a signal, and once for each subscription that fails.
 */
int oc_ev_handle_events(void);

/* A negative timeout means none. Fails with ETIMEDOUT, EINTR, or EEXIST if the subscription has a callback. */
oc_ev_event_t *oc_ev_get_event(oc_ev_t ed, int timeout);

/* Frees the event, and lets the next one come. */
int oc_ev_event_done(const oc_ev_event_t *event);

/* That of the draft: 0.4. */
int oc_ev_get_version(oc_ver_t *ver);

#ifdef __cplusplus
}
#endif
#endif
