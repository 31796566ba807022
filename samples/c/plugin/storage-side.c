/*
 * A quorum rule: of two halves with equal votes, the one with more storage nodes goes on.
 *
 *   cc -shared -fPIC $(pkg-config --cflags ocf) storage-side.c -o storage-side.so
 */
#include <ocf/plugin.h>

/* The nodes with the numbers 2 and 3. */
static const ocf_node_set_t storage = 1 << 2 | 1 << 3;

static int break_tie(ocf_node_set_t half, ocf_node_set_t others)
{
    int lead = __builtin_popcountll(half & storage) - __builtin_popcountll(others & storage);
    return lead > 0 ? OCF_TIE_WINS : lead < 0 ? OCF_TIE_LOSES : OCF_TIE_UNDECIDED;
}

const struct ocf_plugin *ocf_plugin_describe(uint32_t abi)
{
    static const struct ocf_plugin plugin = {OCF_PLUGIN_ABI, "storage-side", "Apache-2.0", break_tie};
    (void)abi;
    return &plugin;
}
