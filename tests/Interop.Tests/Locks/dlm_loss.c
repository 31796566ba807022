/* usage: dlm_loss NAME. Holds one lock and waits for two when the node goes, and reacts as a careful program would. */
#include "check.h"

#include <libdlm.h>

static struct dlm_lksb held, cached, queued, awaited;
static int asts, basts;

static void count(void *counter) { ++*(int *)counter; }

static void on_waiter(void *unused)
{
    (void)unused;
    report("waiting");
}

int main(int argc, char **argv)
{
    CHECK(argc == 2);
    dlm_lshandle_t ls = dlm_create_lockspace(argv[1], 0600);
    CHECK(ls);
    OK(dlm_ls_lock_wait(ls, LKM_EXMODE, &cached, 0, "a", 1, 0, &basts, count, NULL));
    OK(dlm_ls_lock_wait(ls, LKM_EXMODE, &held, 0, "b", 1, 0, NULL, on_waiter, NULL));
    OK(dlm_ls_lock(ls, LKM_EXMODE, &queued, 0, "b", 1, 0, count, &asts, NULL, NULL));
    CHECK(dlm_ls_lock_wait(ls, LKM_EXMODE, &awaited, 0, "b", 1, 0, NULL, NULL, NULL) == -1);
    int error = errno, fd = dlm_ls_get_fd(ls);
    while (is_readable(fd, -1) && dlm_dispatch(fd) == 0)
        continue;
    CHECK(errno == error && asts == 1 && basts == 1 && queued.sb_status == error);
    FAILS(error, dlm_ls_lock_wait(ls, LKM_EXMODE, &awaited, 0, "c", 1, 0, NULL, NULL, NULL));
    FAILS(error, dlm_ls_lock_wait(ls, LKM_NLMODE, &cached, LKF_CONVERT, "", 0, 0, NULL, NULL, NULL));
    FAILS(error, dlm_ls_unlock_wait(ls, held.sb_lkid, 0, &held));
    report(strerror(error));
    getchar();
    OK(dlm_release_lockspace(argv[1], ls, 0));
}
