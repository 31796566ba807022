/*
 * Cluster-wide locks with six modes, conversions, value blocks and fencing tokens. Beside those of session.h:
 *
 *   EAGAIN     a request with timeout 0 cannot be granted now
 *   ETIMEDOUT  the request was not granted in time, and is withdrawn
 *   EDEADLK    the conversion would wait for one that waits for this lock
 *   ECANCELED  the request was cancelled, or its lock released
 *   EBUSY      an earlier request of this lock has not completed
 *   ENOBUFS    the node has too many locks
 *   ENOLCK     the node has revoked all locks of this lockspace handle; close it and open another
 *
 * A blocking call runs no callbacks, and returns at most five seconds after its timeout even if the node is frozen.
 */
#ifndef OCF_LOCK_H
#define OCF_LOCK_H

#include <ocf/service.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

typedef int ocf_lockspace_t;
typedef int ocf_lock_t;

enum ocf_lock_mode {
    OCF_LOCK_NL, /* null: excludes nothing, and keeps the value alive */
    OCF_LOCK_CR, /* concurrent read: excludes EX */
    OCF_LOCK_CW, /* concurrent write: excludes PR, PW and EX */
    OCF_LOCK_PR, /* protected read: excludes CW, PW and EX */
    OCF_LOCK_PW, /* protected write: excludes all but NL and CR */
    OCF_LOCK_EX  /* exclusive: excludes all but NL */
};

#define OCF_LOCK_VALUE_MAX 64

/* The call returns at once. If it succeeds, `completed` reports the result of the request. */
#define OCF_LOCK_ASYNC 1u

/* Each may be NULL, but OCF_LOCK_ASYNC needs the first. None begins after the release of its lock. */
struct ocf_lock_callbacks {
    size_t size; /* sizeof(struct ocf_lock_callbacks) */
    /* The error is 0 or an errno value. The handle of a new lock that has failed is closed already. */
    void (*completed)(ocf_lock_t lock, int error, void *context);
    /* The lock keeps a request waiting. Until its next conversion only stronger modes are reported again. */
    void (*blocking)(ocf_lock_t lock, enum ocf_lock_mode wanted, void *context);
    /* Another client may get the lock: stop using it at once. ENOLCK or ENOTCONN; ocf_last_error() says why. */
    void (*lost)(ocf_lock_t lock, int error, void *context);
};

struct ocf_lock_info {
    size_t size;    /* set it to sizeof(struct ocf_lock_info) */
    uint64_t token; /* the fencing token, which grows with each grant and conversion of this name */
    enum ocf_lock_mode mode;
    int value_is_stale; /* a writer was lost, so what the lock protects may be half changed */
    size_t value_length;
    unsigned char value[OCF_LOCK_VALUE_MAX]; /* padded with zeros */
};

/* Opens a lockspace of 1 to 64 bytes, and creates it if needed. That waits for quorum. NULL is the default one. */
ocf_lockspace_t ocf_lock_open(ocf_session_t session, const char *lockspace, int timeout);

/* Ends the remaining locks as the death of the process would: the values of those in PW and EX become stale. */
int ocf_lock_close(ocf_lockspace_t lockspace);

/* The name has 1 to 128 bytes. Timeout 0 only tries. The callbacks are copied, and may be NULL. */
ocf_lock_t ocf_lock_acquire(ocf_lockspace_t lockspace, const char *name, enum ocf_lock_mode mode, unsigned flags,
                            int timeout, const struct ocf_lock_callbacks *callbacks, void *context);

/*
 * Meanwhile rely only on what both modes allow. After a failure the lock has its old mode, or possibly CR if the
 * conversion was between CW and PR. A conversion to a weaker or the same mode is never withdrawn, and from PW or EX it
 * can write a value; NULL keeps the old one. EINPROGRESS: the cluster has not answered in time, and the request goes on
 * as with OCF_LOCK_ASYNC.
 */
int ocf_lock_convert(ocf_lock_t lock, enum ocf_lock_mode mode, unsigned flags, int timeout, const void *value,
                     size_t length);

/* The pending request, if any, fails with ECANCELED unless it is granted first. */
int ocf_lock_cancel(ocf_lock_t lock);

/* The lock as of its last completed request. Fails with EBUSY before the first grant, and also once it is lost. */
int ocf_lock_get(ocf_lock_t lock, struct ocf_lock_info *info);

/*
 * Ends the lock and its pending request. From PW or EX it can write a value first. The handle is closed even if the
 * call fails, unless an argument is refused. After ETIMEDOUT the release goes on.
 */
int ocf_lock_release(ocf_lock_t lock, int timeout, const void *value, size_t length);

#ifdef __cplusplus
}
#endif
#endif
