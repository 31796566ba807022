#include "check.h"

#define JOIN(name, ...) ocf_barrier_join(session, name, SIZED(ocf_barrier_options, __VA_ARGS__), -1)

static void each_generation_has_one_serial_party_and_no_withdrawn_one(void)
{
    const char *nodes[] = {"n1", "n2", "n3", NULL};
    ocf_barrier_t barrier = OK(JOIN("rounds", .nodes = nodes));
    FAILS(EEXIST, JOIN("rounds", .parties = 2));
    FAILS(EINVAL, ocf_barrier_wait(barrier, text_of_length(257), NULL, -1));
    if (rank == 1) {
        FAILS(ETIMEDOUT, ocf_barrier_wait(barrier, "withdrawn", NULL, 0));
        FAILS(ETIMEDOUT, ocf_barrier_wait(barrier, "withdrawn", NULL, 200));
        CHECK(strstr(ocf_last_error(), "parties"));
    }
    step();
    for (uint64_t generation = 1; generation <= 5; generation++) {
        const struct ocf_barrier_pass *pass;
        int role = OK(ocf_barrier_wait(barrier, node, &pass, -1));
        CHECK(pass->generation == generation && pass->party_count == 3);
        CHECK((role == OCF_BARRIER_SERIAL) == (strcmp(pass->parties[0].node, node) == 0));
        for (int i = 0; i < 3; i++)
            SAME(pass->parties[i].text, pass->parties[i].node);
        OK(ocf_result_free(pass));
    }
    OK(ocf_barrier_leave(barrier));
    FAILS(EBADF, ocf_barrier_wait(barrier, NULL, NULL, -1));
}

static void a_late_party_breaks_it_for_all(void)
{
    ocf_barrier_t barrier = OK(JOIN("late", .parties = 3, .late_after = rank == 1 ? 200 : 0));
    step();
    if (rank != 3)
        FAILS(EPIPE, ocf_barrier_wait(barrier, NULL, NULL, -1));
    step();
    FAILS(EPIPE, ocf_barrier_wait(barrier, NULL, NULL, -1));
    OK(ocf_barrier_leave(barrier));
}

/* Of two threads the second is refused, which shows that the first one waits. */
static void *wait_or_close(void *handle)
{
    ocf_barrier_t barrier = *(int *)handle;
    CHECK(ocf_barrier_wait(barrier, NULL, NULL, -1) == -1);
    CHECK(errno == EBADF || (errno == EBUSY && ocf_barrier_leave(barrier) == 0));
    return NULL;
}

static void leaving_ends_the_wait_of_another_thread(void)
{
    ocf_barrier_t barrier = OK(JOIN(node, .parties = 2));
    pthread_t thread;
    CHECK(pthread_create(&thread, NULL, wait_or_close, &barrier) == 0);
    wait_or_close(&barrier);
    pthread_join(thread, NULL);
}

static void bad_arguments_are_refused(void)
{
    const char *unknown[] = {"n9", NULL};
    FAILS(EINVAL, JOIN("a#b", .parties = 1));
    FAILS(EINVAL, JOIN("bad", .parties = -1));
    FAILS(EINVAL, JOIN("bad", .parties = 257));
    FAILS(EINVAL, JOIN("bad", .nodes = unknown));
    FAILS(EINVAL, JOIN("bad", .on_loss = 3));
    FAILS(EINVAL, JOIN("bad", .late_after = -1));
    FAILS(EINVAL, JOIN("bad", .on_late = OCF_BARRIER_LATE_FENCE));
    FAILS(EINVAL, ocf_barrier_join(session, "bad", &(struct ocf_barrier_options){0}, -1));
    ocf_barrier_t fencing = OK(JOIN("fencing", .late_after = 1, .on_late = OCF_BARRIER_LATE_FENCE));
    FAILS(EINVAL, ocf_barrier_wait(fencing, NULL, NULL, -1));
    CHECK(strstr(ocf_last_error(), "without fencing"));
}

int main(void)
{
    begin("barrier");
    each_generation_has_one_serial_party_and_no_withdrawn_one();
    a_late_party_breaks_it_for_all();
    leaving_ends_the_wait_of_another_thread();
    bad_arguments_are_refused();

    ocf_barrier_t breaking = OK(JOIN("breaking", .parties = 3));
    ocf_barrier_t shrinking = OK(JOIN("shrinking", .parties = 3, .on_loss = OCF_BARRIER_LOSS_SHRINK));
    step();
    if (rank == 3)
        _exit(0);
    FAILS(EPIPE, ocf_barrier_wait(breaking, NULL, NULL, -1));
    OK(ocf_barrier_wait(shrinking, NULL, NULL, -1));
    return OK(ocf_close(session));
}
