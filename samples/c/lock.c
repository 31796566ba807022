/*
 * usage: lock NAME
 * Holds a lock until another client wants it, and leaves a note in its value block. Run it on two nodes.
 */
#include <ocf/lock.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static int check(int result)
{
    if (result < 0) {
        fprintf(stderr, "lock: %s\n", ocf_last_error());
        exit(1);
    }
    return result;
}

static void on_blocking(ocf_lock_t lock, enum ocf_lock_mode wanted, void *is_wanted)
{
    (void)lock, (void)wanted;
    *(bool *)is_wanted = true;
}

static void on_lost(ocf_lock_t lock, int error, void *context)
{
    (void)lock, (void)context;
    fprintf(stderr, "lock: lost: %s\n", strerror(error));
    exit(1);
}

int main(int argc, char **argv)
{
    if (argc != 2) {
        fputs("usage: lock NAME\n", stderr);
        return 64;
    }
    ocf_session_t session = check(ocf_open(NULL));
    ocf_lockspace_t lockspace = check(ocf_lock_open(session, NULL, 10000));

    bool is_wanted = false;
    struct ocf_lock_callbacks callbacks = {.size = sizeof callbacks, .blocking = on_blocking, .lost = on_lost};
    ocf_lock_t lock = check(ocf_lock_acquire(lockspace, argv[1], OCF_LOCK_EX, 0, -1, &callbacks, &is_wanted));

    struct ocf_lock_info info = {.size = sizeof info};
    check(ocf_lock_get(lock, &info));
    printf("granted with token %llu, value '%.*s'%s\n", (unsigned long long)info.token, (int)info.value_length,
           (const char *)info.value, info.value_is_stale ? " (stale)" : "");
    fflush(stdout);

    while (!is_wanted)
        check(ocf_dispatch(session, -1));

    char note[OCF_LOCK_VALUE_MAX];
    snprintf(note, sizeof note, "from process %d", (int)getpid());
    check(ocf_lock_release(lock, -1, note, strlen(note)));
    puts("released");
    return check(ocf_close(session));
}
