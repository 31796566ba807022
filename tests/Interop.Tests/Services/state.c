#include "check.h"

static int snapshots, changes, deletions;

static void on_changed(ocf_state_watch_t watch, const struct ocf_state_update *update, void *context)
{
    snapshots += update->is_snapshot;
    for (size_t i = 0; i < update->entry_count; i++)
        CHECK(atoi(update->entries[i].value) == ++changes);
    if (update->deleted_count == 0)
        return;
    SAME(update->deleted[0], "count/n");
    deletions++;
    OK(ocf_state_unwatch(watch));
}

/* Returns the revision, or 0 after a conflict. */
static uint64_t increment(void)
{
    const struct ocf_state_entry *entry = NULL;
    CHECK(ocf_state_get(session, "count/n", &entry, -1) == 0 || errno == ENOENT);
    char next[16];
    sprintf(next, "%d", entry ? atoi(entry->value) + 1 : 1);
    uint64_t expected = entry ? entry->revision : 0, made = 0;
    CHECK(ocf_state_compare_and_set(session, "count/n", expected, next, OCF_TEXT, &made, -1) == 0 || errno == ESTALE);
    OK(ocf_result_free(entry));
    return made;
}

static void no_increment_is_lost_and_a_watch_sees_each(void)
{
    OK(ocf_state_watch(session, "count/", 0, on_changed, on_lost, NULL));
    UNTIL(snapshots);
    step();
    for (int made = 0; made < 10;)
        made += increment() != 0;
    step();
    const struct ocf_state_entry *last;
    OK(ocf_state_get(session, "count/n", &last, -1));
    step();
    OK(ocf_state_delete(session, "count/n", -1));
    UNTIL(deletions);
    CHECK(snapshots == 1 && changes == 30);

    changes = 1;
    OK(ocf_state_watch(session, "count/", last->created, on_changed, on_lost, NULL));
    UNTIL(deletions == 2);
    CHECK(snapshots == 1 && changes == 30);
}

static void values_keep_their_bytes_and_types(void)
{
    if (rank == 1) {
        OK(ocf_state_set(session, "typed/a", "a\0\xff", 3, NULL, -1));
        OK(ocf_state_set(session, "typed/b", NULL, 0, NULL, -1));
        OK(ocf_state_set(session, "typed/c", text_of_length(32768), OCF_TEXT, NULL, -1));
        CHECK(system("ocf state add typed/d 7") == 0);
    }
    step();
    const struct ocf_state_entry *all;
    CHECK(ocf_state_list(session, "typed/", &all, -1) == 4);
    CHECK(all[0].type == OCF_STATE_BYTES && all[0].length == 3 && memcmp(all[0].value, "a\0\xff", 4) == 0);
    CHECK(all[1].type == OCF_STATE_BYTES && all[1].length == 0);
    CHECK(all[2].type == OCF_STATE_TEXT && strlen(all[2].value) == 32768);
    CHECK(all[3].type == OCF_STATE_INTEGER && atoi(all[3].value) == 7);
    SAME(all[3].key, "typed/d");
    OK(ocf_result_free(all));
    FAILS(EINVAL, ocf_result_free(all));
    CHECK(ocf_state_list(session, "none/", &all, -1) == 0);
    OK(ocf_result_free(all));
    FAILS(ESTALE, ocf_state_compare_and_set(session, "typed/a", 0, "", 0, NULL, -1));
}

static void a_closed_watch_drops_its_pending_callback(void)
{
    ocf_state_watch_t watch = OK(ocf_state_watch(session, "none/", 0, on_changed, on_lost, NULL));
    CHECK(is_readable(ocf_fd(session), -1));
    OK(ocf_state_unwatch(watch));
    OK(ocf_dispatch(session, 0));
    CHECK(snapshots == 1);
    FAILS(EBADF, ocf_state_unwatch(watch));
}

static void bad_arguments_are_refused(void)
{
    const struct ocf_state_entry *entry;
    FAILS(EBADF, ocf_state_get(0, "k", &entry, -1));
    FAILS(EINVAL, ocf_state_get(session, NULL, &entry, -1));
    FAILS(EINVAL, ocf_state_get(session, "k", NULL, -1));
    FAILS(EINVAL, ocf_state_list(session, "k", &entry, -2));
    FAILS(EINVAL, ocf_state_set(session, "", "v", 1, NULL, -1));
    FAILS(EINVAL, ocf_state_set(session, text_of_length(256), "v", 1, NULL, -1));
    FAILS(EINVAL, ocf_state_set(session, "k", NULL, 1, NULL, -1));
    FAILS(EINVAL, ocf_state_set(session, "k", "\xff", OCF_TEXT, NULL, -1));
    FAILS(EINVAL, ocf_state_set(session, "k", text_of_length(24577), 24577, NULL, -1));
    FAILS(EINVAL, ocf_state_delete(session, "votes/k", -1));
    FAILS(EINVAL, ocf_state_watch(session, "k", 0, NULL, on_lost, NULL));
    FAILS(EINVAL, ocf_state_watch(session, text_of_length(256), 0, on_changed, on_lost, NULL));
    FAILS(EBADF, ocf_state_unwatch(session));
    FAILS(ENOENT, ocf_state_get(session, "k", &entry, -1));
}

int main(void)
{
    begin("state");
    no_increment_is_lost_and_a_watch_sees_each();
    values_keep_their_bytes_and_types();
    a_closed_watch_drops_its_pending_callback();
    bad_arguments_are_refused();
    return end();
}
