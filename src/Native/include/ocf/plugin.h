/*
 * A quorum rule as a plug-in: a shared object that defines ocf_plugin_describe(), and links no library of Ocf.
 * It runs inside the node, the simulator, and every command that reads the cluster file.
 */
#ifndef OCF_PLUGIN_H
#define OCF_PLUGIN_H

#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

/* Rises with every change of this header after which a compiled plug-in no longer fits. */
#define OCF_PLUGIN_ABI 1

/* Bit N stands for the node with the number N of the cluster file. Numbers begin at 0. */
typedef uint64_t ocf_node_set_t;

enum { OCF_TIE_LOSES = -1, OCF_TIE_UNDECIDED = 0, OCF_TIE_WINS = 1 };

struct ocf_plugin {
    /* OCF_PLUGIN_ABI. It is the first member in every version. */
    uint32_t abi;
    /* NAME in quorum/NAME.so, at most 64 bytes. A rule that decides differently needs another name. */
    const char *name;
    /* An SPDX identifier. */
    const char *license;
    /*
     * Judges nodes that have exactly half of the votes. Only the sign of the result counts. It is called for both
     * halves, and the better result gets quorum. If they are equal, auto-tie-breaker or a witness decides.
     *
     * The result must depend on the arguments alone, or both halves may get quorum. The function is also asked about
     * splits that have not happened, may run on several threads at once, and must not block.
     */
    int (*break_tie)(ocf_node_set_t half, ocf_node_set_t others);
};

/*
 * Gets the newest ABI that the program supports, and returns a static description, or NULL to refuse that program.
 * It may be called more than once.
 */
__attribute__((visibility("default"))) const struct ocf_plugin *ocf_plugin_describe(uint32_t abi);

#ifdef __cplusplus
}
#endif
#endif
