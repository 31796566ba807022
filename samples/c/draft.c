/* Follows the membership with the calls of the framework's drafts. Also runs with OCF_SOCKET=corosync:. */
#include <ocf/oc_membership.h>
#include <stdio.h>

static void on_event(const oc_ev_event_t *event)
{
    size_t size = (size_t)(event->size - event->offset);
    int joined = oc_member_n_nodesjoined(event->data, size);
    printf("size=%d gone=%d joined=%d\n", oc_member_n_nodesconst(event->data, size) + joined,
           oc_member_n_nodesgone(event->data, size), joined);
    fflush(stdout);
    oc_ev_event_done(event);
}

int main(void)
{
    oc_ev_t token = oc_ev_subscribe(OC_EV_MEMBERSHIP_TOPIC, on_event);
    if (token > 0 && oc_member_request_events(OC_FULL_MEMBERSHIP, token) == 0)
        oc_ev_handle_events();
    perror("draft");
    return 1;
}
