/* Runs as a user who may only read. */
#include "check.h"

#include <ocf/lock.h>

int main(void)
{
    begin("rights");
    const struct ocf_state_entry *entry;
    FAILS(ENOENT, ocf_state_get(session, "k", &entry, -1));
    FAILS(EACCES, ocf_state_set(session, "k", "v", 1, NULL, -1));
    FAILS(EACCES, ocf_barrier_join(session, "b", SIZED(ocf_barrier_options), -1));
    FAILS(EACCES, ocf_vote_join(session, "v", SIZED(ocf_vote_options, .on_lost = on_lost), NULL, -1));
    FAILS(EACCES, ocf_event_publish(session, "news", "v", 1, NULL, NULL, -1));
    FAILS(EACCES, ocf_lock_open(session, "l", -1));
    CHECK(strstr(ocf_last_error(), "may use"));
    FAILS(EPERM, oc_ev_subscribe("cluster/audit", NULL));
    struct seen seen = {0};
    OK(stand("e", 0, &seen));
    UNTIL(seen.error);
    CHECK(seen.error == EACCES);
    return OK(ocf_close(session));
}
