/*
 * Process groups, on Ocf and on Corosync. Members that stay together receive the same messages and changes of members
 * in the same order, including their own. Each partition goes on by itself, and a merge replays nothing.
 */
#ifndef OCF_GROUP_H
#define OCF_GROUP_H

#include <ocf/service.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

#define OCF_GROUP_MAX_NAME 128
#define OCF_GROUP_MAX_MESSAGE (16 << 20)

/* To join: sends fail with EAGAIN without quorum. The first member decides for all. ENOTSUP on Corosync. */
#define OCF_GROUP_PRIMARY_ONLY 1u
/* To send: delivery waits until all nodes that stay in the view have the message. ENOTSUP on Corosync. */
#define OCF_GROUP_SAFE 2u

typedef int ocf_group_t;

enum ocf_group_reason { OCF_GROUP_PRESENT, OCF_GROUP_LEFT, OCF_GROUP_DIED, OCF_GROUP_NODE_LOST, OCF_GROUP_EXPELLED };

struct ocf_group_member {
    uint32_t node;     /* its id, as in ocf/membership.h */
    int32_t pid;       /* 0 if the node cannot see the process */
    uint64_t instance; /* tells apart the members of one process; 0 on Corosync */
    int is_self;
    enum ocf_group_reason reason;
};

/* Each list is sorted by node, pid and instance. */
struct ocf_group_change {
    size_t n_members;
    const struct ocf_group_member *members;
    size_t n_joined;
    const struct ocf_group_member *joined;
    size_t n_left;
    const struct ocf_group_member *left;
};

/* Any callback may be NULL. */
struct ocf_group_options {
    size_t size; /* sizeof(struct ocf_group_options) */
    unsigned flags;
    /* A zero byte follows the data. On Ocf the sender need not be a member. */
    void (*on_message)(ocf_group_t group, const struct ocf_group_member *sender, const void *data, size_t length,
                       void *context);
    /* The first callback reports the member's own join. */
    void (*on_members)(ocf_group_t group, const struct ocf_group_change *change, void *context);
    /*
     * ENOTCONN if the node is lost, ENOBUFS if 64 MiB of callbacks were pending, ECONNRESET if the node has dropped a
     * stalled process, EPERM if the member was expelled. Later sends fail with the same error.
     */
    ocf_lost_fn *on_lost;
};

/*
 * Returns once the caller is a member, with or without quorum. Fails with ENAMETOOLONG, and with EEXIST if the group
 * has other rules or, on Corosync, if the process is a member already.
 */
ocf_group_t ocf_group_join(ocf_session_t session, const char *name, const struct ocf_group_options *options,
                           int timeout, void *context);

/*
 * Returns once Ocf has ordered the message, or Corosync has queued it. After EAGAIN or EMSGSIZE nothing was sent; after
 * ETIMEDOUT it may still be delivered.
 */
int ocf_group_send(ocf_group_t group, const void *data, size_t length, unsigned flags, int timeout);

/* Drops the pending callbacks. */
int ocf_group_leave(ocf_group_t group);

#ifdef __cplusplus
}
#endif
#endif
