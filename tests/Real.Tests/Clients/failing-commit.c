/* Preloaded into a database server: once a process has received a COMMIT, its syncs fail with EIO. */
#define _GNU_SOURCE
#include <errno.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

static _Atomic int is_committing;

ssize_t recv(int from, void *buffer, size_t room, int flags)
{
    ssize_t length = recvfrom(from, buffer, room, flags, NULL, NULL);
    if (length > 0 && memmem(buffer, length, "COMMIT", 6)) is_committing = 1;
    return length;
}

int fsync(int file)
{
    if (!is_committing) return syscall(SYS_fsync, file);
    errno = EIO;
    return -1;
}

int fdatasync(int file) { return fsync(file); }
