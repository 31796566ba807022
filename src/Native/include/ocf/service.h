/*
 * What state, elections, votes, barriers and events have in common.
 *
 * A call with a timeout waits for quorum. Zero a struct that you fill, and set its size to its sizeof; a text that
 * is NULL there is empty, unless its comment says otherwise. A call that closes a handle drops its pending callbacks,
 * and waits up to five seconds for the node.
 */
#ifndef OCF_SERVICE_H
#define OCF_SERVICE_H

#include <ocf/session.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

/*
 * In place of any length: the data is text that ends with a NUL. In the state and in events, text has at most 32 KiB,
 * and bytes 24 KiB. A group's message or a lock's value is the bytes before the NUL, within its own limit.
 */
#define OCF_TEXT ((size_t)-1)

/* The last callback of a handle, which must still be closed. ocf_last_error() explains the errno value. */
typedef void ocf_lost_fn(int handle, int error, void *context);

/* Frees what a call has returned through a pointer, with all that it points to. Ignores NULL. */
int ocf_result_free(const void *result);

#ifdef __cplusplus
}
#endif
#endif
