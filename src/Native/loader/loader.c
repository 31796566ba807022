/*
 * Loads libocf-runtime.so at the first call. Its symbols stay local, so a program can use libocf beside Corosync's own
 * libraries. A runtime does not survive fork(), which copies none of its threads, so a child loads another copy.
 */
#define _GNU_SOURCE
#include "forward.h"

#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <unistd.h>

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static char runtime_path[PATH_MAX];
static void *runtime;
static bool has_inherited_runtime;
static unsigned generation = 1;

/* As the dynamic linker does when a library is missing: the functions have no error value in common. */
static _Noreturn void fail(const char *reason)
{
    fprintf(stderr, "libocf: cannot load %s: %s\n", runtime_path, reason);
    _exit(127);
}

static void lock(void) { pthread_mutex_lock(&mutex); }

static void unlock(void) { pthread_mutex_unlock(&mutex); }

static void forget_runtime(void)
{
    has_inherited_runtime |= runtime != NULL;
    runtime = NULL;
    generation++;
    unlock();
}

/* Before the program can change its directory, because the library's path may be relative. */
__attribute__((constructor)) static void find_runtime(void)
{
    Dl_info self;
    char path[PATH_MAX];
    if (!dladdr(&mutex, &self) || !realpath(self.dli_fname, path))
        fail("the path of libocf is unknown");
    snprintf(runtime_path, sizeof runtime_path, "%s/ocf/libocf-runtime.so", dirname(path));
    pthread_atfork(lock, unlock, forget_runtime);
}

/* dlopen() returns a loaded library again if its inode or its path is the same, so both must be new. */
static void *load_copy(void)
{
    int file = open(runtime_path, O_RDONLY | O_CLOEXEC);
    int copy = file < 0 ? -1 : memfd_create("libocf-runtime.so", MFD_CLOEXEC);
    if (copy < 0)
        fail(strerror(errno));
    for (ssize_t sent; (sent = sendfile(copy, file, NULL, INT_MAX)) != 0;)
        if (sent < 0 && errno != EINTR)
            fail(strerror(errno));
    close(file);

    char path[PATH_MAX];
    char *end = stpcpy(path, "/proc/self/fd/");
    for (unsigned bits = generation; bits != 0; bits >>= 1)
        end = stpcpy(end, bits & 1 ? "./" : "/");
    sprintf(end, "%d", copy);
    void *loaded = dlopen(path, RTLD_NOW | RTLD_LOCAL);
    close(copy);
    return loaded;
}

int ocf_private_is_loaded(void) { return runtime != NULL; }

entry_point ocf_private_resolve(struct forward *forward)
{
    if (forward->generation == generation)
        return forward->target;
    int error = errno;
    lock();
    if (!runtime)
        runtime = has_inherited_runtime ? load_copy() : dlopen(runtime_path, RTLD_NOW | RTLD_LOCAL);
    if (!runtime)
        fail(dlerror());
    if (forward->generation != generation) {
        forward->target = (entry_point)dlsym(runtime, forward->name);
        if (!forward->target)
            fail(dlerror());
        forward->generation = generation;
    }
    unlock();
    errno = error;
    return forward->target;
}
