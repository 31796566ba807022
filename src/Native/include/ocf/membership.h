/* The nodes in this node's partition, on Ocf and on Corosync. */
#ifndef OCF_MEMBERSHIP_H
#define OCF_MEMBERSHIP_H

#include <ocf/service.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

/* Names and values are those of the framework's Event API draft. */
typedef enum {
    OC_EV_MS_INVALID = 2 << 22,
    /* A view with quorum. */
    OC_EV_MS_NEW_MEMBERSHIP,
    /* A view without quorum. It is empty while the node starts or leaves. */
    OC_EV_MS_NOT_PRIMARY,
    /* Quorum is back, with the members that this watch last saw with it. Others may have had quorum meanwhile. */
    OC_EV_MS_PRIMARY_RESTORED,
    /* The last event of a watch, without members or quorum. */
    OC_EV_MS_EVICTED
} oc_memb_event_t;

struct ocf_node {
    uint32_t id;          /* the node's number + 1, or Corosync's nodeid */
    uint64_t incarnation; /* grows with each start; 0 on Corosync */
    const char *name;
};

struct ocf_membership {
    oc_memb_event_t event;
    int error; /* with OC_EV_MS_EVICTED: why, usually ENOTCONN */
    int quorate;
    uint32_t local;   /* the id of this node */
    uint64_t view;    /* the same on all members, and greater in each later view */
    uint32_t founder; /* two partitions never have the same view and founder */
    /* In the same order on all members: oldest first, or by id on Corosync. */
    size_t n_members;
    const struct ocf_node *members;
    /* Since the previous event; in the first, all have joined. A node that has restarted can be in both lists. */
    size_t n_joined;
    const struct ocf_node *joined;
    size_t n_left;
    const struct ocf_node *left;
};

typedef void ocf_membership_fn(const struct ocf_membership *membership, void *context);

/* Asks the node for the present view. The result outlives the session, until ocf_result_free. */
int ocf_membership_get(ocf_session_t session, int timeout, struct ocf_membership **membership);

/* Reports the present view, and each change of it or its quorum. Returns a handle once the first is pending. */
int ocf_membership_watch(ocf_session_t session, int timeout, ocf_membership_fn *callback, void *context);

/* Drops the pending callbacks. Also needed after OC_EV_MS_EVICTED, unless the session is closed. */
int ocf_membership_unwatch(int watch);

#ifdef __cplusplus
}
#endif
#endif
