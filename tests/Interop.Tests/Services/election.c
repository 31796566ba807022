#include "check.h"

static void each_leads_in_turn_with_a_greater_token(int lease)
{
    struct seen seen = {0};
    ocf_election_t election = OK(stand("turns", lease, &seen));
    UNTIL(seen.token);
    const struct ocf_state_entry *lead, *last;
    OK(ocf_state_get(session, "elections/turns", &lead, -1));
    SAME(lead->holder, node);
    CHECK(strncmp(lead->value, node, 2) == 0);
    uint64_t token;
    CHECK(ocf_election_token(election, &token) == 0 && token == seen.token);
    if (ocf_state_get(session, "last-token", &last, -1) == 0)
        CHECK(*(const uint64_t *)last->value < token);
    OK(ocf_state_set(session, "last-token", &token, sizeof token, NULL, -1));
    if (lease)
        OK(ocf_state_get(session, "leases/turns", &lead, -1));
    OK(ocf_election_leave(election));
    FAILS(EBADF, ocf_election_token(election, &token));
    step();
    OK(ocf_dispatch(session, 0));
    CHECK(seen.error == 0);
}

static void a_deposed_leader_is_told(void)
{
    struct seen seen = {0};
    uint64_t token;
    if (rank != 1)
        step();
    ocf_election_t election = OK(stand("deposed", 0, &seen));
    if (rank == 1) {
        UNTIL(seen.token);
        step();
        UNTIL(seen.error);
        CHECK(seen.error == ECONNRESET);
        FAILS(ECONNRESET, ocf_election_token(election, &token));
    } else if (rank == 2) {
        FAILS(EAGAIN, ocf_election_token(election, &token));
        OK(ocf_state_delete(session, "elections/deposed", -1));
        UNTIL(seen.token);
    }
    OK(ocf_election_leave(election));
}

static void a_closed_session_resigns(void)
{
    ocf_session_t kept = session;
    session = OK(ocf_open(NULL));
    struct seen seen = {0};
    ocf_election_t election = OK(stand("closed", 0, &seen));
    UNTIL(seen.token);
    OK(ocf_close(session));
    FAILS(EBADF, ocf_election_leave(election));
    session = kept;
}

int main(void)
{
    begin("election");
    each_leads_in_turn_with_a_greater_token(0);
    each_leads_in_turn_with_a_greater_token(600000);
    a_deposed_leader_is_told();
    a_closed_session_resigns();

    FAILS(EINVAL, stand(NULL, 0, NULL));
    FAILS(EINVAL, stand("", 0, NULL));
    FAILS(EINVAL, stand(text_of_length(246), 0, NULL));
    FAILS(EINVAL, stand("bad", 99, NULL));
    FAILS(EINVAL, ocf_election_join(session, "bad", NULL, NULL));
    FAILS(EINVAL, ocf_election_join(session, "bad", SIZED(ocf_election_options, .on_elected = on_elected), NULL));
    return end();
}
