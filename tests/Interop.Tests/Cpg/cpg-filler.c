/* After a line of input, gives a node more than the 16 MiB that it keeps for the order. Ends with its input. */
#include <corosync/cpg.h>
#include <stdio.h>

enum { Handles = 550 };

int main(void)
{
    static cpg_handle_t handles[Handles];
    static char bytes[32768];
    struct cpg_name name;
    setlinebuf(stdout);
    for (int i = 0; i < Handles; i++) {
        name.length = sprintf(name.value, "%d", i);
        if (cpg_initialize(&handles[i], NULL) != CS_OK || cpg_join(handles[i], &name) != CS_OK)
            return 1;
    }
    puts("joined");
    getchar();
    for (int i = 0; i < Handles; i++)
        if (cpg_mcast_joined(handles[i], CPG_TYPE_SAFE, &(struct iovec){bytes, sizeof bytes}, 1) != CS_OK)
            return 1;
    /* An answer shows that the node has read that far. */
    cpg_local_get(handles[Handles - 1], &(unsigned){0});
    puts("full");
    return getchar() != EOF;
}
