/* Prints each view and each change of quorum. With OCF_SOCKET=corosync: it runs on Corosync. */
#include <errno.h>
#include <inttypes.h>
#include <ocf/ocf.h>
#include <stdio.h>

static void print_nodes(const char *title, const struct ocf_node *nodes, size_t count)
{
    printf(" %s=[", title);
    for (size_t i = 0; i < count; i++)
        printf("%s%s:%" PRIu32, i ? " " : "", nodes[i].name, nodes[i].id);
    printf("]");
}

static void on_membership(const struct ocf_membership *now, void *context)
{
    static const char *const events[] = {"new", "not-primary", "restored", "evicted"};
    (void)context;
    printf("%s size=%zu view=%" PRIu64, events[now->event - OC_EV_MS_NEW_MEMBERSHIP], now->n_members, now->view);
    print_nodes("members", now->members, now->n_members);
    print_nodes("joined", now->joined, now->n_joined);
    print_nodes("left", now->left, now->n_left);
    printf("\n");
}

static void on_quorum(int quorate, int error, void *context)
{
    (void)context;
    printf("quorum %s\n", error ? "unknown" : quorate ? "yes" : "no");
}

int main(void)
{
    setvbuf(stdout, NULL, _IOLBF, 0);
    ocf_session_t session = ocf_open(NULL);
    if (session > 0 && ocf_membership_watch(session, -1, on_membership, NULL) > 0
        && ocf_quorum_watch(session, -1, on_quorum, NULL) > 0)
        while (ocf_dispatch(session, -1) >= 0 || errno == EINTR)
            continue;
    fprintf(stderr, "members: %s\n", ocf_last_error());
    return 1;
}
