/*
 * Whether this node's partition may act for the cluster, on Ocf and on Corosync. A node notices a partition only after
 * the token timeout, and a frozen one reports nothing, so quorum alone gives no mutual exclusion.
 */
#ifndef OCF_QUORUM_H
#define OCF_QUORUM_H

#include <ocf/session.h>

#ifdef __cplusplus
extern "C" {
#endif

/* The error is 0, except in the last callback of a watch, which never has quorum. It is usually ENOTCONN. */
typedef void ocf_quorum_fn(int quorate, int error, void *context);

/* Asks the node: 1 with quorum, 0 without. Compare with 1, because the -1 of a failure is true as well. */
int ocf_quorum_get(ocf_session_t session, int timeout);

/* Returns 0 as soon as there is quorum. */
int ocf_quorum_wait(ocf_session_t session, int timeout);

/* Reports the present state, and each change. Returns a handle once the first callback is pending. */
int ocf_quorum_watch(ocf_session_t session, int timeout, ocf_quorum_fn *callback, void *context);

/* Drops the pending callbacks. Also needed after an error, unless the session is closed. */
int ocf_quorum_unwatch(int watch);

#ifdef __cplusplus
}
#endif
#endif
