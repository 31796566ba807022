/*
 * The framework's membership draft 0.1, on Ocf and on Corosync. Subscribe to OC_EV_MEMBERSHIP_TOPIC, request events,
 * and pass the data of each as edata and esize. There is an event for each view, with or without quorum.
 *
 * A call that fails returns -1 or NULL. errno is EL2HLT without a node, and EINVAL for the data of another topic.
 */
#ifndef OCF_OC_MEMBERSHIP_H
#define OCF_OC_MEMBERSHIP_H

#include <ocf/membership.h>
#include <ocf/oc_event.h>
#include <stddef.h>

#ifdef __cplusplus
extern "C" {
#endif

/* Must be NULL, which stands for the cluster of ocf_open(NULL). */
typedef void *oc_cluster_handle_t;

/* The last four bytes are the id of ocf/membership.h, in network order. */
typedef unsigned char oc_node_id_t[16];

typedef unsigned char oc_mbr_uniqueid[16];

/* Identifies a view. m_instance has the low 32 bits of its number. */
typedef struct oc_member_uniqueid_s {
    unsigned m_instance;
    oc_mbr_uniqueid uniqueid;
} oc_member_uniqueid_t;

typedef enum oc_member_eventtype_e { OC_NOT_MEMBERSHIP, OC_FULL_MEMBERSHIP, OC_INCR_MEMBERSHIP } oc_member_eventtype_t;

/* The draft uses both spellings. */
#define OC_NO_MEMBERSHIP OC_NOT_MEMBERSHIP

/*
 * A subscription starts with OC_NO_MEMBERSHIP, and is silent. The other types bring one full event, and then changes in
 * the requested form. Fails with EBADF unless the token is a subscription to the membership topic.
 */
int oc_member_request_events(oc_member_eventtype_t etype, oc_ev_t token);

/* OC_NOT_MEMBERSHIP for any other data. */
oc_member_eventtype_t oc_member_etype(const void *edata, size_t esize);

/* An addition to the draft: the oc_memb_event_t, which shows whether the view has quorum. */
int ocf_member_event(const void *edata, size_t esize);

int oc_member_uniqueid(const void *edata, size_t esize, oc_member_uniqueid_t *u);

/* Compared with the previous event. The arrays lie within edata. */
int oc_member_n_nodesjoined(const void *edata, size_t esize);
oc_node_id_t *oc_member_nodesjoined(const void *edata, size_t esize);
int oc_member_n_nodesgone(const void *edata, size_t esize);
oc_node_id_t *oc_member_nodesgone(const void *edata, size_t esize);

/* The members that have stayed. These two fail with ENOSYS for an incremental event. */
int oc_member_n_nodesconst(const void *edata, size_t esize);
oc_node_id_t *oc_member_nodesconst(const void *edata, size_t esize);

/* Asks the node, and fails with ETIMEDOUT after ten seconds. */
int oc_localnodeid(oc_node_id_t *us, oc_cluster_handle_t handle);

/* Like memcmp. */
int oc_cmp_node_id(oc_node_id_t l, oc_node_id_t r);

/* 0 for the same view, -1 or 1 if l has the lower or higher m_instance, and 2 if only uniqueid differs. */
int oc_cmp_uniqueid(const oc_member_uniqueid_t l, const oc_member_uniqueid_t r);

#ifdef __cplusplus
}
#endif
#endif
