/*
 * writer FILE NAME: appends numbered lines under an fcntl lock, and prints each once it is synced. It writes at the
 * size that it has read, so two holders of the lock would overwrite each other's lines.
 */
#include <err.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

enum { LINE = 64 };

static void set_lock(int file, short type)
{
    struct flock whole = {.l_type = type};
    if (fcntl(file, F_SETLKW, &whole) != 0)
        err(1, "fcntl");
}

int main(int count, char **arguments)
{
    int file = count == 3 ? open(arguments[1], O_RDWR | O_CREAT, 0644) : -1;
    if (file < 0)
        err(1, "open");
    for (;;) {
        struct stat status;
        char line[2 * LINE];
        set_lock(file, F_WRLCK);
        if (fstat(file, &status) != 0)
            err(1, "fstat");
        /* So the lock is nearly always held, and the others wait for it. */
        usleep(500000);
        snprintf(line, sizeof line, "%010ld %-52.52s\n", (long)status.st_size / LINE, arguments[2]);
        if (pwrite(file, line, LINE, status.st_size) != LINE || fsync(file) != 0 || write(1, line, LINE) != LINE)
            err(1, "write");
        set_lock(file, F_UNLCK);
    }
}
