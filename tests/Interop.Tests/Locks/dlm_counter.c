/*
 * usage: dlm_counter thread|fd
 * Counts in a value block. The oracle is a file that all machines share: the kernel's lock on it must never find a
 * rival, and a valid value block must equal its content. Each line of input is a command:
 *   count  reports after 100 further rounds, with the number of invalid values so far
 *   hold   changes the file, and keeps the lock without regard to BASTs or errors
 */
#include "check.h"

#include <fcntl.h>
#include <libdlm.h>
#include <semaphore.h>

static dlm_lshandle_t ls;
static uint64_t value[DLM_LVB_LEN / 8];
static struct dlm_lksb sb = {.sb_lvbptr = (char *)value};
static bool has_thread;
static sem_t completed;
static int oracle, invalid;

static void ast(void *semaphore) { sem_post(semaphore); }

static void request(int mode, unsigned flags)
{
    int error = dlm_ls_lock(ls, mode, &sb, flags | LKF_VALBLK, "c", 1, 0, ast, &completed, NULL, NULL) ? errno : 0;
    while (!error && (has_thread ? sem_wait(&completed) : sem_trywait(&completed)))
        if (!has_thread && is_readable(dlm_ls_get_fd(ls), -1))
            OK(dlm_dispatch(dlm_ls_get_fd(ls)));
    if ((errno = error ? error : sb.sb_status)) {
        CHECK(errno == ENOTCONN || errno == ENOLCK);
        exit(69);
    }
}

/* Not flock(), which the kernel may keep for a dead process after it has closed its sockets. */
static int lock_oracle(short type) { return fcntl(oracle, F_SETLK, &(struct flock){.l_type = type}); }

static void enter(int mode)
{
    request(mode, LKF_CONVERT | (mode == LKM_PRMODE ? 0 : LKF_CONVDEADLK));
    OK(lock_oracle(mode == LKM_PRMODE ? F_RDLCK : F_WRLCK));
    uint64_t truth = 0;
    CHECK(pread(oracle, &truth, sizeof truth, 0) >= 0);
    if (sb.sb_flags & DLM_SBF_VALNOTVALID)
        invalid++;
    else
        CHECK(value[0] == truth && value[3] == truth);
    if (mode != LKM_PRMODE) {
        value[0] = value[3] = ++truth;
        CHECK(pwrite(oracle, &truth, sizeof truth, 0) == sizeof truth);
    }
}

static void visit(int mode)
{
    enter(mode);
    usleep(500);
    OK(lock_oracle(F_UNLCK));
}

static void one_round(void)
{
    if (rand() % 2)
        visit(LKM_PRMODE);
    visit(rand() % 2 ? LKM_EXMODE : LKM_PWMODE);
    if (rand() % 2)
        visit(LKM_PRMODE);
    request(LKM_NLMODE, LKF_CONVERT);
}

int main(int argc, char **argv)
{
    CHECK(argc == 2 && (oracle = open("oracle", O_RDWR | O_CREAT, 0600)) >= 0);
    CHECK((ls = dlm_new_lockspace("counter", 0600, DLM_LSFL_NEWEXCL)));
    OK(sem_init(&completed, 0, 0));
    if ((has_thread = !strcmp(argv[1], "thread")))
        OK(dlm_ls_pthread_init(ls));
    request(LKM_NLMODE, LKF_EXPEDITE);
    for (char line[16];;) {
        while (!is_readable(0, 1))
            one_round();
        if (!fgets(line, sizeof line, stdin))
            return 0;
        if (!strcmp(line, "hold\n"))
            break;
        for (int i = 0; i < 100; i++)
            one_round();
        fprintf(stderr, "invalid %d\n", invalid);
    }
    enter(LKM_EXMODE);
    report("holding");
    for (;;)
        pause();
}
