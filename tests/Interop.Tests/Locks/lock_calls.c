/* The calls of ocf/lock.h. The test freezes, thaws and kills the node when it is asked to. */
#include "check.h"

#include <ocf/lock.h>

static ocf_session_t session;
static ocf_lockspace_t space;
static int completed = -1, wanted = -1, lost = -1;

static void store(int *slot, int value, ocf_lock_t lock, void *context)
{
    CHECK(lock > 0 && context == &session);
    *slot = value;
}

static void on_completed(ocf_lock_t lock, int error, void *context)
{
    CHECK(error != EAGAIN || strstr(ocf_last_error(), "this client"));
    /* Replaces the last error, which on_lost must not inherit. */
    FAILS(EBADF, ocf_lock_cancel(0));
    store(&completed, error, lock, context);
}

static void on_blocking(ocf_lock_t lock, enum ocf_lock_mode mode, void *c) { store(&wanted, mode, lock, c); }

static void on_lost(ocf_lock_t lock, int error, void *context)
{
    CHECK(strstr(ocf_last_error(), "has ended"));
    store(&lost, error, lock, context);
}

static int next(int *slot)
{
    while (*slot < 0)
        CHECK(is_readable(ocf_fd(session), -1) && ocf_dispatch(session, 0) >= 0);
    int value = *slot;
    *slot = -1;
    return value;
}

static ocf_lock_t take(enum ocf_lock_mode mode, unsigned flags, int timeout)
{
    struct ocf_lock_callbacks callbacks = {sizeof callbacks, on_completed, on_blocking, on_lost};
    return ocf_lock_acquire(space, "r", mode, flags, timeout, &callbacks, &session);
}

static struct ocf_lock_info get(ocf_lock_t lock)
{
    struct ocf_lock_info info = {.size = sizeof info};
    OK(ocf_lock_get(lock, &info));
    return info;
}

static void refusals(void)
{
    FAILS(EINVAL, take(6, 0, -1));
    FAILS(EINVAL, take(OCF_LOCK_EX, 2, -1));
    FAILS(EINVAL, take(OCF_LOCK_EX, 0, -2));
    FAILS(EINVAL, ocf_lock_open(session, "", -1));
    FAILS(EINVAL, ocf_lock_acquire(space, NULL, OCF_LOCK_EX, 0, -1, NULL, NULL));
    FAILS(EINVAL, ocf_lock_acquire(space, "\1", OCF_LOCK_EX, 0, -1, NULL, NULL));
    FAILS(EINVAL, ocf_lock_acquire(space, "r", OCF_LOCK_EX, OCF_LOCK_ASYNC, -1, NULL, NULL));
    ocf_lock_t lock = take(OCF_LOCK_PR, 0, -1);
    FAILS(EINVAL, ocf_lock_get(lock, &(struct ocf_lock_info){0}));
    FAILS(EINVAL, ocf_lock_release(lock, -1, "v", 1));
    FAILS(EMSGSIZE, ocf_lock_release(lock, -1, (char[65]){0}, 65));
    OK(ocf_lock_release(lock, -1, NULL, 0));
    FAILS(EBADF, ocf_lock_cancel(lock));
}

static void contention(void)
{
    ocf_lock_t a = take(OCF_LOCK_EX, 0, -1);
    uint64_t token = get(a).token;
    CHECK(take(OCF_LOCK_PR, OCF_LOCK_ASYNC, 0) > 0 && next(&completed) == EAGAIN);
    FAILS(ETIMEDOUT, take(OCF_LOCK_PR, 0, 20));
    ocf_lock_t b = take(OCF_LOCK_PR, OCF_LOCK_ASYNC, -1);
    CHECK(next(&wanted) == OCF_LOCK_PR && ocf_lock_cancel(b) == 0 && next(&completed) == ECANCELED);
    FAILS(EBADF, ocf_lock_cancel(b));
    b = take(OCF_LOCK_PR, OCF_LOCK_ASYNC, -1);
    FAILS(EBUSY, ocf_lock_convert(b, OCF_LOCK_NL, 0, -1, NULL, 0));
    OK(ocf_lock_convert(a, OCF_LOCK_PR, 0, -1, "a\0b", 3) || next(&completed));
    CHECK(get(b).token > token && get(b).value_length == 3 && get(b).value[2] == 'b' && !get(b).value_is_stale);
    OK(ocf_lock_convert(a, OCF_LOCK_EX, OCF_LOCK_ASYNC, -1, NULL, 0));
    FAILS(EDEADLK, ocf_lock_convert(b, OCF_LOCK_EX, 0, -1, NULL, 0));
    CHECK(get(b).mode == OCF_LOCK_PR);
    OK(ocf_lock_release(a, -1, NULL, 0) || ocf_lock_convert(b, OCF_LOCK_NL, 0, -1, NULL, 0));

    ocf_session_t other = ocf_open(NULL);
    a = ocf_lock_acquire(ocf_lock_open(other, "calls", -1), "r", OCF_LOCK_EX, 0, -1, NULL, NULL);
    OK(ocf_close(other) || ocf_lock_convert(b, OCF_LOCK_EX, 0, -1, NULL, 0));
    FAILS(EBADF, ocf_lock_cancel(a));
    CHECK(get(b).value_is_stale);
    OK(ocf_lock_release(b, -1, NULL, 0));
}

static void text_values(void)
{
    ocf_lock_t keeper = take(OCF_LOCK_NL, 0, -1), writer = take(OCF_LOCK_EX, 0, -1);
    FAILS(EMSGSIZE, ocf_lock_release(writer, -1, memset((char[66]){0}, 'x', 65), OCF_TEXT));
    OK(ocf_lock_convert(writer, OCF_LOCK_PW, 0, -1, "one", OCF_TEXT));
    CHECK(get(writer).value_length == 3);
    OK(ocf_lock_release(writer, -1, "three", OCF_TEXT) || ocf_lock_convert(keeper, OCF_LOCK_PR, 0, -1, NULL, 0));
    CHECK(get(keeper).value_length == 5 && get(keeper).value[4] == 'e');
    OK(ocf_lock_release(keeper, -1, NULL, 0));
}

static void faults(void)
{
    ocf_session_t other = ocf_open(NULL);
    for (int i = 0; i < 12; i++)
        CHECK(ocf_lock_open(other, "calls", -1) > 0);
    ocf_lock_t lock = take(OCF_LOCK_NL, 0, -1);
    report("freeze");
    getchar();
    /* One wait for each lockspace would last until the first session gives up on the node. */
    OK(ocf_close(other));
    FAILS(ETIMEDOUT, take(OCF_LOCK_EX, 0, 0));
    FAILS(EINPROGRESS, ocf_lock_convert(lock, OCF_LOCK_NL, 0, 0, NULL, 0));
    report("thaw");
    OK(next(&completed) || ocf_lock_convert(lock, OCF_LOCK_EX, 0, -1, NULL, 0));
    CHECK(take(OCF_LOCK_EX, OCF_LOCK_ASYNC, -1) > 0);
    report("kill");
    FAILS(ENOTCONN, take(OCF_LOCK_EX, 0, -1));
    CHECK(next(&completed) == ENOTCONN && next(&lost) == ENOTCONN);
    FAILS(ENOTCONN, ocf_lock_release(lock, -1, NULL, 0));
    FAILS(EBADF, ocf_lock_cancel(lock));
}

int main(void)
{
    CHECK((session = ocf_open(NULL)) > 0 && (space = ocf_lock_open(session, "calls", -1)) > 0);
    refusals();
    contention();
    text_values();
    faults();
    OK(ocf_lock_close(space) || ocf_close(session));
}
