/*
 * A member of the group "test" with Pacemaker's main loop: one dispatch for each wake-up. It obeys the lines `join`,
 * `leave`, `finalize`, `exit`, `pause` (until the next line) and `send COUNT BYTES`. Each message has its number, and
 * content that follows from it. The last of a `send` is printed with a hash of the order of all so far.
 */
#include <corosync/cpg.h>
#include <inttypes.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct header {
    unsigned number, count, length;
};

static cpg_handle_t handle;
static unsigned received, order;

static void check(cs_error_t error)
{
    if (error == CS_OK)
        return;
    printf("error %d\n", error);
    exit(1);
}

static unsigned *next_from(uint32_t node, uint32_t pid)
{
    static struct {
        unsigned node, pid, next;
    } senders[64], *each;
    for (each = senders; each->node && (each->node != node || each->pid != pid);)
        each++;
    each->node = node;
    each->pid = pid;
    return &each->next;
}

static void on_message(cpg_handle_t to, const struct cpg_name *group, uint32_t node, uint32_t pid, void *data, size_t n)
{
    const struct header *header = data;
    unsigned *next = next_from(node, pid);
    (void)to, (void)group;
    if (header->length != n || header->number != (*next)++)
        check(CS_ERR_MESSAGE_ERROR);
    for (size_t i = sizeof *header; i < n; i++)
        if (((unsigned char *)data)[i] != (i + header->number) % 251)
            check(CS_ERR_MESSAGE_ERROR);
    received++;
    order = order * 31 + node;
    if ((*next %= header->count) == 0)
        printf("received %u, order %x\n", received, order);
}

static void print_list(const char *title, const struct cpg_address *list, size_t count)
{
    printf("%s", title);
    for (size_t i = 0; i < count; i++)
        printf(list[i].reason ? " %u/%u" : " %u", list[i].nodeid, list[i].reason);
}

static void on_change(cpg_handle_t to, const struct cpg_name *group, const struct cpg_address *members, size_t count,
                      const struct cpg_address *left, size_t lefts, const struct cpg_address *joined, size_t joins)
{
    (void)to, (void)group;
    print_list("members", members, count);
    print_list("; left", left, lefts);
    print_list("; joined", joined, joins);
    puts(".");
}

static void on_ring(cpg_handle_t to, struct cpg_ring_id ring, uint32_t count, const uint32_t *nodes)
{
    (void)to;
    printf("ring");
    for (uint32_t i = 0; i < count; i++)
        printf(" %u", nodes[i]);
    printf("; id " CS_PRI_RING_ID "\n", ring.nodeid, ring.seq);
}

/* Never dispatches. */
static void send_all(struct header header)
{
    unsigned char *data = malloc(header.length);
    struct iovec part = {data, header.length};
    cs_error_t error;
    for (int waits = 0; header.number < header.count; header.number++) {
        for (size_t i = 0; i < header.length; i++)
            data[i] = (i + header.number) % 251;
        memcpy(data, &header, sizeof header);
        for (; (error = cpg_mcast_joined(handle, CPG_TYPE_AGREED, &part, 1)) == CS_ERR_TRY_AGAIN; poll(NULL, 0, 1))
            if (waits++ == 0)
                puts("try again");
        check(error);
    }
    free(data);
    puts("sent");
}

static void obey(void)
{
    struct cpg_name group = {4, "test"};
    struct header header = {0};
    char line[80];
    cs_error_t error = CS_OK;
    if (!fgets(line, sizeof line, stdin) || !strcmp(line, "exit\n"))
        exit(0);
    if (!strcmp(line, "finalize\n"))
        _Exit(cpg_finalize(handle) != CS_OK);
    if (!strcmp(line, "pause\n"))
        puts("paused"), obey();
    if (sscanf(line, "send %u %u", &header.count, &header.length) == 2)
        send_all(header);
    if (!strcmp(line, "join\n") || !strcmp(line, "leave\n"))
        while ((error = (*line == 'j' ? cpg_join : cpg_leave)(handle, &group)) == CS_ERR_TRY_AGAIN)
            poll(NULL, 0, 10);
    check(error);
}

int main(void)
{
    cpg_model_v1_data_t model = {CPG_MODEL_V1, on_message, on_change, on_ring, 0};
    struct pollfd ready[] = {{0, POLLIN, 0}, {0, POLLIN, 0}};
    setbuf(stdin, NULL);
    setlinebuf(stdout);
    check(cpg_model_initialize(&handle, CPG_MODEL_V1, (cpg_model_data_t *)&model, NULL));
    check(cpg_fd_get(handle, &ready[1].fd));
    puts("ready");
    for (;;) {
        if (poll(ready, 2, -1) < 0)
            continue;
        if (ready[0].revents)
            obey();
        else
            check(cpg_dispatch(handle, CS_DISPATCH_ONE));
    }
}
