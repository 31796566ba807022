/* The calls and flags of libdlm on one node. With LIGHT only those of libdlm_lt. */
#include "check.h"

#include <libdlm.h>
#include <pthread.h>
#include <semaphore.h>

enum { NL, CR, CW, PR, PW, EX };

struct lock {
    struct dlm_lksb sb;
    char value[DLM_LVB_LEN];
    int asts, basts;
};

static dlm_lshandle_t ls;
static struct lock a, b, c;

static void ast(void *lock) { ((struct lock *)lock)->asts++; }

static void bast(void *lock) { ((struct lock *)lock)->basts++; }

static int take(struct lock *l, int mode, unsigned flags)
{
    return dlm_ls_lock_wait(ls, mode, &l->sb, flags, "r\0\xff", 3, 0, l, bast, NULL);
}

static int ask(struct lock *l, int mode, unsigned flags)
{
    return dlm_ls_lock(ls, mode, &l->sb, flags, "r\0\xff", 3, 0, ast, l, bast, NULL);
}

static int askx(struct lock *l, const char *name, unsigned flags, uint64_t xid, uint64_t timeout)
{
    return dlm_ls_lockx(ls, EX, &l->sb, flags, name, strlen(name), 0, ast, l, NULL, &xid, &timeout);
}

static int drop(struct lock *l, unsigned flags) { return dlm_ls_unlock_wait(ls, l->sb.sb_lkid, flags, &l->sb); }

static void dispatch(int fd) { CHECK(is_readable(fd, -1) && dlm_dispatch(fd) == 0); }

static int result(struct lock *l)
{
    while (!l->asts)
        dispatch(dlm_ls_get_fd(ls));
    CHECK(--l->asts == 0);
    return l->sb.sb_status;
}

static void reset(void)
{
    CHECK(a.asts + b.asts + c.asts == 0);
    if (ls)
        OK(dlm_release_lockspace("calls", ls, 1));
    CHECK((ls = dlm_new_lockspace("calls", 0600, DLM_LSFL_NEWEXCL)));
    a = (struct lock){.sb.sb_lvbptr = a.value};
    b = (struct lock){.sb.sb_lvbptr = b.value};
    c = (struct lock){.sb.sb_lvbptr = c.value};
}

static void modes(void)
{
    const char *compatible[] = {"yyyyyy", "yyyyy-", "yyy---", "yy-y--", "yy----", "y-----"};
    const char *transfer[] = {"rrrrrr", "-rrrrr", "--rrrr", "---rrr", "wwwwwr", "wwwwww"};
    OK(take(&c, NL, 0));
    for (int from = NL; from <= EX; from++)
        for (int to = NL; to <= EX; to++) {
            OK(take(&a, EX, 0));
            memset(a.value, 'o', DLM_LVB_LEN);
            OK(take(&a, from, LKF_CONVERT | LKF_VALBLK));
            if (compatible[from][to] == 'y')
                OK(take(&b, to, LKF_NOQUEUE) || drop(&b, 0));
            else
                FAILS(EAGAIN, take(&b, to, LKF_NOQUEUE));
            memset(a.value, 'n', DLM_LVB_LEN);
            OK(take(&a, to, LKF_CONVERT | LKF_VALBLK) || take(&c, NL, LKF_CONVERT | LKF_VALBLK) || drop(&a, 0));
            CHECK(a.value[31] == (transfer[from][to] == 'r' ? 'o' : 'n'));
            CHECK(c.value[31] == (transfer[from][to] == 'w' ? 'n' : 'o'));
        }
    CHECK(a.basts == 0 && a.sb.sb_status == EUNLOCK);
    OK(take(&a, PW, 0) || drop(&a, LKF_IVVALBLK) || take(&b, EX, LKF_VALBLK));
    CHECK(b.sb.sb_flags == DLM_SBF_VALNOTVALID);
    strcpy(b.value, "repaired");
    OK(drop(&b, LKF_VALBLK) || take(&a, PR, LKF_VALBLK) || a.sb.sb_flags || strcmp(a.value, "repaired"));
}

static void refusals(void)
{
    unsigned wrong[] = {LKF_CANCEL,   LKF_FORCEUNLOCK, LKF_QUECVT,  LKF_CONVDEADLK,        LKF_IVVALBLK,
                        LKF_EXPEDITE, LKF_TIMEOUT,     LKF_CONVERT, LKF_ALTPR | LKF_ALTCW, 1 << 20};
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++)
        FAILS(EINVAL, ask(&a, EX, wrong[i]));
    FAILS(EINVAL, ask(&a, 6, 0));
    FAILS(EINVAL, askx(&a, "", 0, 0, 0));
    FAILS(EINVAL, dlm_ls_lock(ls, EX, &a.sb, 0, (char[65]){0}, 65, 0, ast, &a, NULL, NULL));
    FAILS(EINVAL, dlm_ls_lock(ls, EX, &a.sb, 0, "r", 1, 0, NULL, NULL, NULL, NULL));
    FAILS(EINVAL, dlm_ls_lock(ls, EX, NULL, 0, "r", 1, 0, ast, &a, NULL, NULL));
    FAILS(EINVAL, take(&(struct lock){0}, EX, LKF_VALBLK));
    FAILS(EINVAL, dlm_close_lockspace(NULL));
    FAILS(EBADF, dlm_dispatch(0));
    OK(take(&a, PR, 0));
    FAILS(EINVAL, ask(&a, CR, LKF_CONVERT | LKF_QUECVT));
    FAILS(ENOTSUP, ask(&a, EX, LKF_CONVERT | LKF_PERSISTENT));
    FAILS(ENOTSUP, askx(&a, "", LKF_CONVERT, 1, 0));
    FAILS(EINVAL, drop(&a, LKF_CANCEL | LKF_FORCEUNLOCK));
    FAILS(EINVAL, drop(&a, LKF_IVVALBLK));
    OK(drop(&a, 0));
    FAILS(ENOENT, drop(&a, 0));
    CHECK(!is_readable(dlm_ls_get_fd(ls), 0));
}

static void cancellations(void)
{
    OK(take(&a, PR, 0) || drop(&a, LKF_CANCEL) || ask(&b, EX, 0));
    CHECK(b.sb.sb_status == EINPROG && b.sb.sb_lkid != 0);
    FAILS(EBUSY, drop(&b, 0));
    FAILS(EBUSY, ask(&b, PR, LKF_CONVERT));
    OK(dlm_ls_unlock(ls, b.sb.sb_lkid, LKF_CANCEL, &b.sb, NULL));
    CHECK(result(&b) == ECANCEL && a.basts == 1);
    FAILS(ENOENT, drop(&b, 0));
    OK(ask(&b, EX, 0) || dlm_ls_unlock(ls, b.sb.sb_lkid, LKF_FORCEUNLOCK, &c.sb, &c));
    FAILS(EINPROGRESS, drop(&b, 0));
    CHECK(result(&c) == EUNLOCK);
    OK(take(&b, CR, 0) || ask(&b, EX, LKF_CONVERT));
    FAILS(ECANCEL, drop(&b, LKF_CANCEL));
    CHECK(result(&b) == ECANCEL);
    CHECK(askx(&b, "", LKF_CONVERT | LKF_TIMEOUT, 0, 2) == 0 && result(&b) == ETIMEDOUT);
    FAILS(EAGAIN, take(&a, EX, LKF_CONVERT | LKF_NOQUEUE));
    OK(drop(&a, 0) || drop(&b, 0));
    /* Whether the grant or the cancellation wins, there is one AST. */
    for (int i = 0; i < 100; i++) {
        OK(take(&a, NL, 0) || ask(&a, EX, LKF_CONVERT | (i % 2 ? LKF_PERSISTENT : 0)));
        OK(dlm_ls_unlock(ls, a.sb.sb_lkid, LKF_CANCEL, &a.sb, NULL));
        int status = result(&a);
        CHECK(status == (take(&b, CR, LKF_NOQUEUE) || drop(&b, 0) ? 0 : ECANCEL));
        OK(drop(&a, 0));
    }
}

static void queues(void)
{
    OK(take(&a, PR, 0));
    FAILS(EAGAIN, take(&b, EX, LKF_NOQUEUE | LKF_NOQUEUEBAST));
    CHECK(take(&b, CW, LKF_ALTPR) == 0 && b.sb.sb_flags == DLM_SBF_ALTMODE && a.basts == 1);
    OK(ask(&b, EX, LKF_CONVERT));
    FAILS(EAGAIN, take(&c, CR, LKF_NOQUEUE));
    OK(take(&c, CR, LKF_NOORDER) || drop(&c, 0) || take(&c, NL, LKF_EXPEDITE));
    FAILS(EAGAIN, take(&c, CR, LKF_CONVERT | LKF_QUECVT | LKF_NOQUEUE));
    OK(drop(&c, 0) || drop(&a, 0) || result(&b));
    OK(ask(&a, EX, 0) || ask(&c, CW, LKF_HEADQUE) || drop(&b, 0) || result(&c));
    CHECK(take(&b, PR, LKF_ALTCW | LKF_NOORDER) == 0 && b.sb.sb_flags == DLM_SBF_ALTMODE);
}

static void deadlocks(void)
{
    OK(take(&a, PR, 0) || take(&b, PR, 0) || ask(&a, EX, LKF_CONVERT));
    FAILS(EDEADLK, take(&b, EX, LKF_CONVERT));
    CHECK(askx(&b, "", LKF_CONVERT | LKF_NODLCKWT | LKF_TIMEOUT, 0, 2) == 0 && result(&b) == ETIMEDOUT);
    OK(ask(&b, EX, LKF_CONVERT | LKF_CONVDEADLK) || result(&a) || drop(&a, 0) || result(&b));
    CHECK(b.sb.sb_flags == DLM_SBF_DEMOTED);
    OK(ask(&a, EX, 0) || dlm_ls_deadlock_cancel(ls, a.sb.sb_lkid, 0));
    CHECK(result(&a) == EDEADLK);
    OK(askx(&c, "x", LKF_WAIT, 1, 0) || askx(&c, "y", LKF_WAIT, 2, 0));
    OK(askx(&a, "y", 0, 1, 0) || askx(&a, "x", 0, 2, 0));
    CHECK(result(&a) == EDEADLK);
}

static void reopen(void) { CHECK(dlm_close_lockspace(ls) == 0 && (ls = dlm_open_lockspace("calls"))); }

static void orphans(void)
{
    FAILS(ENOENT, ask(&a, EX, LKF_ORPHAN));
    OK(take(&a, NL, 0) || take(&a, EX, LKF_CONVERT | LKF_PERSISTENT));
    reopen();
    FAILS(EAGAIN, ask(&a, PR, LKF_ORPHAN));
    OK(ask(&a, EX, LKF_ORPHAN | LKF_PERSISTENT));
    reopen();
    OK(dlm_ls_purge(ls, 1, getpid() + 1));
    FAILS(EINVAL, dlm_ls_purge(ls, 9, 0));
    FAILS(EBUSY, dlm_release_lockspace("calls", ls, 0));
    OK(dlm_ls_purge(ls, 1, getpid()) || take(&a, EX, LKF_NOQUEUE | LKF_PERSISTENT));
    reopen();
    OK(dlm_ls_purge(ls, 0, 0) || take(&a, EX, LKF_NOQUEUE));
    reopen();
}

static void lockspaces(void)
{
    CHECK(!dlm_new_lockspace("calls", 0600, DLM_LSFL_NEWEXCL) && errno == EEXIST);
    CHECK(!dlm_create_lockspace("calls", 0666) && errno == EINVAL);
    CHECK(!dlm_new_lockspace("gfs2", 0600, DLM_LSFL_FS) && errno == ENOTSUP);
    FAILS(EINVAL, dlm_release_lockspace("other", ls, 1));
    OK(dlm_release_lockspace("other", dlm_create_lockspace("other", 0660), 0));
    CHECK(!dlm_open_lockspace("other") && errno == ENOENT);
    uint32_t major, minor, patch;
    CHECK(dlm_kernel_version(&major, &minor, &patch) == 0 && major == 6);
    dlm_library_version(&patch, &minor, &major);
    CHECK(patch == 6);
}

static void give_way(void *sb) { OK(dlm_unlock_wait(((struct dlm_lksb *)sb)->sb_lkid, 0, sb)); }

static void default_lockspace(void)
{
    OK(dlm_lock_wait(EX, &a.sb, 0, "d", 1, 0, &a.sb, give_way, NULL));
    OK(dlm_lock(EX, &b.sb, LKF_WAIT, "d", 1, 0, ast, &b, NULL, NULL) || dlm_unlock(b.sb.sb_lkid, 0, &b.sb, &b));
    while (!b.asts)
        dispatch(dlm_get_fd());
    CHECK(result(&b) == EUNLOCK);
}

#ifndef LIGHT
static void post(void *semaphore) { sem_post(semaphore); }

static void *count(void *counter)
{
    for (int i = 0, id = 0; i < 100; i++) {
        OK(lock_resource("d", NL, 0, &id) || lock_resource("d", EX, LKF_CONVERT, &id));
        int before = *(int *)counter;
        sched_yield();
        *(int *)counter = before + 1;
        OK(unlock_resource(id));
    }
    return NULL;
}

static void threads(bool has_ast_thread)
{
    OK(dlm_pthread_cleanup());
    if (has_ast_thread) {
        static sem_t granted;
        OK(sem_init(&granted, 0, 0) || dlm_pthread_init());
        FAILS(EEXIST, dlm_pthread_init());
        OK(dlm_lock(EX, &b.sb, 0, "t", 1, 0, post, &granted, NULL, NULL) || sem_wait(&granted));
    }
    OK(dlm_lock_wait(EX, &a.sb, 0, "d", 1, 0, &a.sb, give_way, NULL));
    pthread_t all[4];
    int counter = 0;
    for (int i = 0; i < 4; i++)
        OK(pthread_create(&all[i], NULL, count, &counter));
    for (int i = 0; i < 4; i++)
        OK(pthread_join(all[i], NULL));
    CHECK(counter == 400);
}

static void *dispatch_once(void *unused)
{
    OK(dlm_dispatch(dlm_get_fd()));
    return unused;
}

static void former_dispatchers(void)
{
    pthread_t thread;
    int counter = 0;
    OK(pthread_create(&thread, NULL, dispatch_once, NULL) || pthread_join(thread, NULL));
    OK(dlm_lock_wait(EX, &a.sb, 0, "d", 1, 0, &a.sb, give_way, NULL));
    /* This dispatcher lives on, and the grant needs a BAST. */
    dispatch_once(NULL);
    OK(pthread_create(&thread, NULL, count, &counter) || pthread_join(thread, NULL));
    CHECK(counter == 100);
}
#endif

int main(void)
{
    void (*cases[])(void) = {modes, refusals, cancellations, queues, deadlocks, orphans, lockspaces, default_lockspace};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        fprintf(stderr, "case %zu\n", i);
        reset();
        cases[i]();
    }
#ifndef LIGHT
    threads(true);
    threads(false);
    former_dispatchers();
#endif
    OK(dlm_release_lockspace("calls", ls, 0));
}
