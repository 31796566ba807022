/* Checks the edges of libquorum, libvotequorum, libcmap and libcfg, and then prints views until the node ends. */
#include <assert.h>
#include <corosync/cfg.h>
#include <corosync/cmap.h>
#include <corosync/quorum.h>
#include <corosync/votequorum.h>
#include <stdio.h>

static void print(const char *title, uint32_t count, const uint32_t *ids)
{
    printf("%s", title);
    while (count--)
        printf(" %u", *ids++);
}

static void on_members(quorum_handle_t handle, struct quorum_ring_id ring, uint32_t count, const uint32_t *members,
                       uint32_t joined_count, const uint32_t *joined, uint32_t left_count, const uint32_t *left)
{
    static uint64_t last;
    assert(handle && ring.seq >= last);
    last = ring.seq;
    print("members", count, members);
    print("; joined", joined_count, joined);
    print("; left", left_count, left);
    puts(".");
}

static void on_quorum(quorum_handle_t handle, uint32_t quorate, struct quorum_ring_id ring, uint32_t count,
                      const uint32_t *members)
{
    assert(handle && ring.nodeid);
    print(quorate ? "quorate" : "blocked", count, members);
    puts(".");
}

int main(void)
{
    uint64_t quorum, votes, cmap, cfg;
    uint32_t number;
    size_t length = 2;
    struct votequorum_info info;
    quorum_model_v1_data_t model = {QUORUM_MODEL_V1, on_quorum, on_members};
    setlinebuf(stdout);
    assert(quorum_model_initialize(&quorum, QUORUM_MODEL_V1, (void *)&model, &number, NULL) == CS_OK);
    assert(votequorum_initialize(&votes, NULL) == CS_OK);
    assert(cmap_initialize(&cmap) == CS_OK);
    assert(corosync_cfg_initialize(&cfg, NULL) == CS_OK);

    /* More than a node keeps of the connections that hold nothing. */
    for (uint64_t other, count = 0; count < 140; count++)
        assert(cmap_initialize(&other) == CS_OK);

    assert(cmap_get(cmap, "totem.cluster_name", &number, &length, NULL) == CS_ERR_INVALID_PARAM);
    assert(cmap_get(cmap, "totem.cluster_name", NULL, &length, NULL) == CS_OK && length == sizeof "test");
    assert(cmap_get_uint32(cmap, "totem.cluster_name", &number) == CS_ERR_INVALID_PARAM);
    assert(cmap_get_uint32(cmap, "no.such.key", &number) == CS_ERR_NOT_EXIST);
    assert(cmap_get_uint32(cfg, "no.such.key", &number) == CS_ERR_BAD_HANDLE);
    assert(cmap_set_double(cmap, "my.key", 1.5) == CS_ERR_NOT_SUPPORTED);
    assert(votequorum_getinfo(votes, 9, &info) == CS_ERR_NOT_EXIST);
    assert(votequorum_setexpected(votes, 1) == CS_ERR_NOT_SUPPORTED);
    assert(corosync_cfg_kill_node(cfg, 2, "test") == CS_ERR_NOT_SUPPORTED);
    assert(quorum_trackstart(quorum, 8) == CS_ERR_BAD_FLAGS);
    assert(quorum_trackstart(quorum, CS_TRACK_CHANGES) == CS_OK);
    assert(quorum_trackstart(quorum, CS_TRACK_CHANGES) == CS_ERR_EXIST);

    assert(quorum_dispatch(quorum, CS_DISPATCH_BLOCKING) == CS_ERR_LIBRARY);
    assert(votequorum_getinfo(votes, 0, &info) == CS_ERR_LIBRARY);
    assert(cmap_get_uint32(cmap, "nodelist.local_node_pos", &number) == CS_ERR_LIBRARY);
    assert(corosync_cfg_local_get(cfg, &number) == CS_ERR_LIBRARY);
    assert(quorum_finalize(quorum) == CS_OK);
    assert(quorum_finalize(quorum) == CS_ERR_BAD_HANDLE);
    return 0;
}
