#include "check.h"

#define PROPOSAL(...) SIZED(ocf_vote_proposal, __VA_ARGS__)
#define LONG 600000

static ocf_vote_t group;
static size_t voters;
static uint64_t third;
static char outcome[300];

static void on_members(ocf_vote_t handle, const struct ocf_vote_members *members, void *context)
{
    voters = members->voter_count;
    for (const struct ocf_voter *voter = members->voters; voter < members->voters + voters; voter++) {
        SAME(voter->text, voter->node);
        CHECK((voter->id == members->own_id) == (voter->weight == rank));
        if (voter->weight == 3)
            third = voter->id;
    }
}

static void on_asked(ocf_vote_t handle, const struct ocf_vote_round *round, void *context)
{
    CHECK(round->outcome == OCF_VOTE_OPEN && !round->applicant && round->ballot_count == (round->phase > 1 ? 3 : 0));
    if (strcmp(round->text, "ignore") == 0)
        return;
    int amends = rank == 2 && strcmp(round->text, "amend") == 0 && round->phase == 1;
    int rejects = rank == 2 && strcmp(round->text, "veto") == 0;
    enum ocf_vote_choice choice = amends ? OCF_VOTE_CONTINUE : rejects ? OCF_VOTE_REJECT : OCF_VOTE_APPROVE;
    OK(ocf_vote_cast(handle, round->number, round->phase, choice, node, amends ? "amended" : NULL, -1));
    FAILS(ESTALE, ocf_vote_cast(handle, round->number, round->phase, choice, NULL, NULL, -1));
}

static void on_decided(ocf_vote_t handle, const struct ocf_vote_round *round, void *context)
{
    int late = 0;
    for (const struct ocf_vote_ballot *ballot = round->ballots; ballot < round->ballots + round->ballot_count; ballot++)
        if (ballot->source == OCF_VOTE_LATE)
            late++;
        else
            SAME(ballot->message, ballot->voter.node);
    const char *names[] = {[OCF_VOTE_APPROVED] = "approved", [OCF_VOTE_REJECTED] = "rejected"};
    sprintf(outcome, "%s phase=%d late=%d %s", names[round->outcome], round->phase, late, round->state);
}

static void on_done(ocf_vote_t handle, int error, const struct ocf_vote_round *round, void *context)
{
    CHECK(!error != !round);
    *(int *)context = error;
}

static int propose(const struct ocf_vote_proposal *proposal)
{
    int error = -1;
    OK(ocf_vote_propose(group, proposal, on_done, &error));
    FAILS(EBUSY, ocf_vote_propose(group, proposal, on_done, &error));
    UNTIL(error >= 0);
    return error;
}

static void expect(const char *wanted, const struct ocf_vote_proposal *proposal)
{
    outcome[0] = '\0';
    if (rank == 1)
        CHECK(propose(proposal) == 0);
    UNTIL(outcome[0]);
    puts(outcome);
    SAME(outcome, wanted);
    step();
}

static void bad_arguments_are_refused(void)
{
    FAILS(EINVAL, ocf_vote_join(session, "bad", SIZED(ocf_vote_options), NULL, -1));
    FAILS(EINVAL, ocf_vote_join(session, "", SIZED(ocf_vote_options, .on_lost = on_lost), NULL, -1));
    FAILS(EINVAL, ocf_vote_join(session, "bad", SIZED(ocf_vote_options, .on_lost = on_lost, .weight = 1), NULL, -1));
    FAILS(EINVAL, ocf_vote_propose(group, PROPOSAL(), on_done, NULL));
    FAILS(EINVAL, ocf_vote_propose(group, PROPOSAL(.phase_timeout = 1), NULL, NULL));
    FAILS(EINVAL, ocf_vote_propose(group, PROPOSAL(.phase_timeout = 1, .text = text_of_length(257)), on_done, NULL));
    FAILS(ENOTSUP, ocf_vote_propose(group, PROPOSAL(.phase_timeout = 1, .flags = 8), on_done, NULL));
    FAILS(EINVAL, ocf_vote_cast(group, 1, 1, 3, NULL, NULL, -1));
    FAILS(EBADF, ocf_vote_cast(session, 1, 1, OCF_VOTE_APPROVE, NULL, NULL, -1));
    CHECK(propose(PROPOSAL(.phase_timeout = 1, .needed = -1)) == EINVAL);
    CHECK(propose(PROPOSAL(.phase_timeout = 1, .quorum = 7)) == EAGAIN);
}

int main(void)
{
    begin("vote");
    struct seen seen = {0};
    struct ocf_vote_options options = {sizeof options, on_members, on_asked, on_decided, on_lost, node, rank};
    group = OK(ocf_vote_join(session, "schema", &options, &seen, -1));
    UNTIL(voters == 3);
    bad_arguments_are_refused();
    step();

    expect("approved phase=2 late=0 amended", PROPOSAL("amend", "a", .phase_timeout = LONG));
    expect("rejected phase=1 late=0 amended", PROPOSAL("veto", "b", .phase_timeout = LONG));
    expect("approved phase=1 late=0 c", PROPOSAL("veto", "c", .phase_timeout = LONG, .flags = OCF_PROPOSAL_MAJORITY));
    expect("rejected phase=1 late=3 c", PROPOSAL("ignore", "d", .phase_timeout = 100));
    expect("approved phase=1 late=3 c",
           PROPOSAL("ignore", .phase_timeout = 100, .flags = OCF_PROPOSAL_DEFAULT_APPROVE));
    expect("approved phase=0 late=0 e", PROPOSAL("", "e", .flags = OCF_PROPOSAL_NO_VOTE));

    if (rank == 1)
        CHECK(propose(PROPOSAL(.expel = third, .phase_timeout = LONG)) == 0);
    UNTIL(rank == 3 ? seen.error == EPERM : voters == 2);
    if (rank == 3)
        FAILS(EPERM, ocf_vote_cast(group, 1, 1, OCF_VOTE_APPROVE, NULL, NULL, -1));
    step();
    OK(ocf_vote_leave(group));
    return end();
}
