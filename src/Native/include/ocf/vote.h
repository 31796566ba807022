/*
 * Voting groups, which decide on proposals in one or more phases. A name has at most 128 bytes and no '#', and a text,
 * message or state value at most 256 bytes.
 */
#ifndef OCF_VOTE_H
#define OCF_VOTE_H

#include <ocf/service.h>

#ifdef __cplusplus
extern "C" {
#endif

typedef int ocf_vote_t;

/* CONTINUE agrees so far, and asks for another phase. */
enum ocf_vote_choice { OCF_VOTE_REJECT, OCF_VOTE_APPROVE, OCF_VOTE_CONTINUE };

/* A late or lost voter counts with the default vote. */
enum ocf_vote_source { OCF_VOTE_CAST, OCF_VOTE_LATE, OCF_VOTE_LOST };

/* NO_QUORUM is a rejection: the group has lost its own quorum during the vote. */
enum ocf_vote_outcome { OCF_VOTE_OPEN, OCF_VOTE_APPROVED, OCF_VOTE_REJECTED, OCF_VOTE_NO_QUORUM };

struct ocf_voter {
    uint64_t id;
    const char *node;
    const char *text;
    int weight;
};

struct ocf_vote_members {
    uint64_t own_id;
    const char *state; /* the state value that was approved last */
    const struct ocf_voter *voters;
    size_t voter_count;
};

struct ocf_vote_ballot {
    struct ocf_voter voter;
    const char *message;
    enum ocf_vote_choice choice;
    enum ocf_vote_source source;
};

/* A proposal at the start of a phase, or with its outcome. */
struct ocf_vote_round {
    uint64_t number; /* grows with each proposal, so it is a fencing token */
    int phase;       /* counts from 1 */
    enum ocf_vote_outcome outcome;
    const char *text;
    const char *state; /* while open, the proposed state value or NULL; then that of the group */
    uint64_t expel;
    const struct ocf_voter *applicant;     /* while open, the client to admit, or NULL */
    const struct ocf_vote_ballot *ballots; /* of the last phase that has ended */
    size_t ballot_count;
};

struct ocf_vote_options {
    size_t size;
    /* Optional. Comes first, and whenever the voters change. */
    void (*on_members)(ocf_vote_t group, const struct ocf_vote_members *members, void *context);
    /* Required with a weight, and NULL without. Answer with ocf_vote_cast(), at once or later. */
    void (*on_asked)(ocf_vote_t group, const struct ocf_vote_round *round, void *context);
    /* Optional. Each outcome, in the same order for all. */
    void (*on_decided)(ocf_vote_t group, const struct ocf_vote_round *round, void *context);
    /* Required. ECONNRESET without quorum or after too many undispatched callbacks, EPERM if expelled, or ENOTCONN. */
    ocf_lost_fn *on_lost;
    const char *text; /* describes this voter to the others */
    int64_t weight;   /* at most a million; 0 only to propose and see outcomes */
};

#define OCF_PROPOSAL_MAJORITY 1u        /* More than half of the weight is enough. */
#define OCF_PROPOSAL_DEFAULT_APPROVE 2u /* The default vote approves. */
#define OCF_PROPOSAL_NO_VOTE 4u         /* Approved at once; the phase_timeout is 0. */

struct ocf_vote_proposal {
    size_t size;
    const char *text;
    const char *state; /* the group's state value if approved; NULL keeps it */
    uint64_t expel;    /* the id of a voter to expel if approved, or 0 */
    int phase_timeout; /* from 1 ms to a day */
    int needed;        /* the weight that approves; 0 for all, or the majority */
    int quorum;        /* the weight that must have joined */
    unsigned flags;
};

/*
 * The outcome, before or after the group's on_decided. With an error the round is NULL and nothing was proposed:
 * EBUSY during another vote, EAGAIN with too few voters, or EINVAL.
 */
typedef void ocf_vote_done_fn(ocf_vote_t group, int error, const struct ocf_vote_round *round, void *context);

/* Fails with EPERM if the group does not admit this client, and with ENOBUFS if it is full. */
ocf_vote_t ocf_vote_join(ocf_session_t session, const char *name, const struct ocf_vote_options *options,
                         void *context, int timeout);

/*
 * Returns at once, so that the thread can dispatch and vote. Fails with EBUSY until this handle's last proposal is
 * done. If the handle is lost first, done is not called and the outcome is unknown.
 */
int ocf_vote_propose(ocf_vote_t group, const struct ocf_vote_proposal *proposal, ocf_vote_done_fn *done, void *context);

/* A state replaces the proposed one; it and the message may be NULL. A late or second vote fails with ESTALE. */
int ocf_vote_cast(ocf_vote_t group, uint64_t number, int phase, enum ocf_vote_choice choice, const char *message,
                  const char *state, int timeout);

/* Closes the handle. In an open vote this voter counts as lost. */
int ocf_vote_leave(ocf_vote_t group);

#ifdef __cplusplus
}
#endif
#endif
