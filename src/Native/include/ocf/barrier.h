/* Reusable barriers across nodes. A name has at most 128 bytes and no '#', and a text at most 256 bytes. */
#ifndef OCF_BARRIER_H
#define OCF_BARRIER_H

#include <ocf/service.h>

#ifdef __cplusplus
extern "C" {
#endif

typedef int ocf_barrier_t;

#define OCF_BARRIER_SERIAL 1

/* When a party dies or loses its node, the barrier breaks, goes on without it, or waits for a replacement. */
enum ocf_barrier_loss { OCF_BARRIER_LOSS_BREAK, OCF_BARRIER_LOSS_SHRINK, OCF_BARRIER_LOSS_WAIT };

/* Only administrators may fence the nodes of stragglers, and not at a barrier with a number of parties. */
enum ocf_barrier_late { OCF_BARRIER_LATE_BREAK, OCF_BARRIER_LATE_FENCE };

/* With neither nodes nor parties the barrier waits for all that have joined. */
struct ocf_barrier_options {
    size_t size;
    const char *const *nodes; /* waits for a party on each; ends with NULL */
    int parties;              /* waits for so many, at most 256 */
    enum ocf_barrier_loss on_loss;
    int late_after; /* the milliseconds of this party's wait after which the others are late; 0 for never */
    enum ocf_barrier_late on_late;
};

struct ocf_barrier_party {
    uint64_t id;
    const char *node;
    const char *text;
};

struct ocf_barrier_pass {
    uint64_t generation;                     /* counts from 1 */
    const struct ocf_barrier_party *parties; /* in the order of their arrival */
    size_t party_count;
};

/* Fails with EEXIST if the barrier has other nodes, parties or on_loss, and with ENOBUFS if it is full. */
ocf_barrier_t ocf_barrier_join(ocf_session_t session, const char *name, const struct ocf_barrier_options *options,
                               int timeout);

/*
 * Waits for all parties. Returns OCF_BARRIER_SERIAL to one of them, and 0 to the others. The text and the pass may be
 * NULL; free a pass with ocf_result_free(). After the timeout the party withdraws, which takes up to 15 seconds more
 * if the cluster does not answer.
 *
 *   ETIMEDOUT   the party has withdrawn and was not counted; it can wait again
 *   EBUSY       another thread waits with this handle
 *   EPIPE       the barrier is broken and nobody passes; leave and join again
 *   ECONNRESET  the party is lost, as without quorum, and the others may have passed; leave and join again
 */
int ocf_barrier_wait(ocf_barrier_t barrier, const char *text, const struct ocf_barrier_pass **pass, int timeout);

/* Closes the handle. Like ocf_close(), and unlike an exit, this is not the loss of a party. */
int ocf_barrier_leave(ocf_barrier_t barrier);

#ifdef __cplusplus
}
#endif
#endif
