/* Loads and unloads the library, as the host of a plug-in does. */
#include <assert.h>
#include <dlfcn.h>
#include <stddef.h>

int main(int argc, char **argv)
{
    int session = 0;
    for (int i = 0; i < 3; i++) {
        void *library = dlopen(argv[argc - 1], RTLD_NOW | RTLD_GLOBAL);
        assert(library);
        if (i == 0)
            session = ((int (*)(const char *))dlsym(library, "ocf_open"))(NULL);
        assert(((int (*)(int, int))dlsym(library, "ocf_quorum_get"))(session, -1) == 1);
        assert(!dlsym(dlopen(NULL, RTLD_NOW), "cpg_initialize"));
        assert(dlclose(library) == 0);
    }
}
