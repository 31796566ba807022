/* Elections: candidates lead one at a time, in the order of their requests. */
#ifndef OCF_ELECTION_H
#define OCF_ELECTION_H

#include <ocf/service.h>

#ifdef __cplusplus
extern "C" {
#endif

typedef int ocf_election_t;

struct ocf_election_options {
    size_t size;
    /* The fencing token is greater than that of each earlier leader. Skipped if the lead is already lost. */
    void (*on_elected)(ocf_election_t election, uint64_t token, void *context);
    /* A leader gets ECONNRESET, whatever the cause, and must stop. To lead again, leave and join. */
    ocf_lost_fn *on_lost;
    /* What others read in the state under elections/NAME. */
    const char *text;
    /*
     * From 100 ms to an hour: when it expires, another candidate with a lease takes over without fencing. A thread of
     * the library renews it, even if the program does not dispatch. With 0 the lead passes on as a lock does.
     */
    int64_t lease;
};

/* Becomes a candidate, and returns at once. Both callbacks are required. */
ocf_election_t ocf_election_join(ocf_session_t session, const char *name, const struct ocf_election_options *options,
                                 void *context);

/* For a leader that works between dispatches. Fails with EAGAIN before it leads, and ECONNRESET afterwards. */
int ocf_election_token(ocf_election_t election, uint64_t *token);

/* Resigns or withdraws, and closes the handle. */
int ocf_election_leave(ocf_election_t election);

#ifdef __cplusplus
}
#endif
#endif
