/*
 * The replicated state: a durable, linearizable key-value store. A key has 1 to 255 bytes.
 *
 * A change stores its revision unless that pointer is NULL. If its outcome has been unknown for 30 seconds, it fails
 * with ETIMEDOUT even before its timeout.
 */
#ifndef OCF_STATE_H
#define OCF_STATE_H

#include <ocf/service.h>

#ifdef __cplusplus
extern "C" {
#endif

typedef int ocf_state_watch_t;

enum ocf_state_type { OCF_STATE_TEXT, OCF_STATE_BYTES, OCF_STATE_INTEGER };

struct ocf_state_entry {
    const char *key;
    const char *value; /* A NUL follows it. An integer is in decimal digits. */
    size_t length;
    uint64_t revision;  /* of its last change */
    uint64_t created;   /* the revision that made it */
    const char *holder; /* the node whose client holds it, or empty */
    enum ocf_state_type type;
};

struct ocf_state_update {
    uint64_t revision;
    const struct ocf_state_entry *entries;
    size_t entry_count;
    const char *const *deleted;
    size_t deleted_count;
    int is_snapshot; /* These are all entries; forget any others. */
};

typedef void ocf_state_changed_fn(ocf_state_watch_t watch, const struct ocf_state_update *update, void *context);

/* Fails with ENOENT if there is no such entry. Pass the entry to ocf_result_free(). */
int ocf_state_get(ocf_session_t session, const char *key, const struct ocf_state_entry **entry, int timeout);

/* Returns the number of entries, which are sorted by key. Pass the array to ocf_result_free(), even an empty one. */
int ocf_state_list(ocf_session_t session, const char *prefix, const struct ocf_state_entry **entries, int timeout);

int ocf_state_set(ocf_session_t session, const char *key, const void *value, size_t length, uint64_t *revision,
                  int timeout);

/* Fails with ESTALE unless the entry has the expected revision. A missing entry has revision 0. */
int ocf_state_compare_and_set(ocf_session_t session, const char *key, uint64_t expected, const void *value,
                              size_t length, uint64_t *revision, int timeout);

/* Also succeeds if there is no such entry. */
int ocf_state_delete(ocf_session_t session, const char *key, int timeout);

/*
 * Reports each change after a revision. A snapshot comes first if that is 0, and whenever the node no longer has the
 * next change. Without quorum the watch pauses. It is lost with EACCES or ENOTCONN.
 */
ocf_state_watch_t ocf_state_watch(ocf_session_t session, const char *prefix, uint64_t after,
                                  ocf_state_changed_fn *changed, ocf_lost_fn *lost, void *context);

int ocf_state_unwatch(ocf_state_watch_t watch);

#ifdef __cplusplus
}
#endif
#endif
