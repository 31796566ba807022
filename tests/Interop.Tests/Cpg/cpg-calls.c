/* Calls every function of libcpg, and prints the results. They must be the same over Corosync and over Ocf. */
#define _GNU_SOURCE
#include <corosync/cpg.h>
#include <poll.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define SHOW(call) printf("%s = %ld\n", #call, (long)(call))

static cpg_handle_t handle, other;
static struct cpg_name name = {5, "a\0\377b"}, second = {6, "second"}, empty = {0, ""}, too_long = {129, ""};
static struct iovec parts[] = {{"one ", 4}, {"", 0}, {"two", 3}};
static int callbacks, fd;

static void on_message(cpg_handle_t to, const struct cpg_name *group, uint32_t node, uint32_t pid, void *text, size_t n)
{
    callbacks++;
    printf("message '%.*s' from %u, own %d, name %d, aligned %d\n", (int)n, (char *)text, node, (int)pid == getpid(),
           group->length == name.length && !memcmp(group->value, name.value, name.length), (uintptr_t)text % 8 == 0);
    if (n == 4)
        SHOW(cpg_finalize(to));
}

static void on_change(cpg_handle_t to, const struct cpg_name *group, const struct cpg_address *members, size_t count,
                      const struct cpg_address *left, size_t lefts, const struct cpg_address *joined, size_t joins)
{
    callbacks++;
    printf("change of %u, handle %d: %zu members (%u), %zu left (%u), %zu joined (%u)\n", group->length, to == handle,
           count, count ? members->reason : 0, lefts, lefts ? left->reason : 0, joins, joins ? joined->reason : 0);
}

static void on_ring(cpg_handle_t to, struct cpg_ring_id ring, uint32_t count, const uint32_t *nodes)
{
    callbacks++;
    printf("ring, handle %d, valid %d: %u nodes from %u\n", to == handle, ring.nodeid && ring.seq, count, nodes[0]);
}

static int is_readable(int timeout) { return poll(&(struct pollfd){fd, POLLIN, 0}, 1, timeout); }

static void await(int count)
{
    for (callbacks = 0; callbacks < count;)
        if (is_readable(-1) != 1 || cpg_dispatch(handle, CS_DISPATCH_ONE) != CS_OK)
            exit(1);
}

static void open_handles(void)
{
    cpg_model_v1_data_t model = {CPG_MODEL_V1, on_message, on_change, on_ring, 2};
    cpg_flow_control_state_t flow;
    struct ucred peer;
    void *context;
    unsigned node, size;
    SHOW(cpg_model_initialize(&handle, 2, NULL, NULL));
    SHOW(cpg_model_initialize(&handle, CPG_MODEL_V1, (cpg_model_data_t *)&model, NULL));
    model.flags = CPG_MODEL_V1_DELIVER_INITIAL_TOTEM_CONF;
    SHOW(cpg_model_initialize(&handle, CPG_MODEL_V1, (cpg_model_data_t *)&model, &name));
    SHOW(cpg_initialize(&other, NULL));
    SHOW(cpg_context_get(handle, &context) == CS_OK && context == &name);
    SHOW(cpg_context_set(handle, &fd));
    SHOW(cpg_context_get(handle, &context) == CS_OK && context == &fd);
    SHOW(cpg_local_get(handle, &node) == CS_OK ? node : 0);
    SHOW(cpg_max_atomic_msgsize_get(handle, &size) == CS_OK && size >= 32768);
    SHOW(cpg_flow_control_state_get(handle, &flow) == CS_OK && flow == CPG_FLOW_CONTROL_DISABLED);
    SHOW(cpg_fd_get(handle, &fd));
    SHOW(!getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &(socklen_t){sizeof peer}) && peer.pid != getpid());
    SHOW(cpg_dispatch(handle, CS_DISPATCH_ONE_NONBLOCKING));
    SHOW(cpg_dispatch(handle, CS_DISPATCH_ALL));
}

static void join(void)
{
    SHOW(cpg_leave(handle, &name));
    SHOW(cpg_join(handle, &too_long));
    SHOW(cpg_join(handle, &name));
    await(2);
    SHOW(cpg_join(handle, &name));
    SHOW(cpg_join(handle, &second));
    SHOW(cpg_join(other, &name));
    SHOW(cpg_join(other, &empty));
    SHOW(cpg_dispatch(other, CS_DISPATCH_ONE));
}

static void send_messages(void)
{
    void *buffer;
    for (int guarantee = CPG_TYPE_UNORDERED; guarantee <= CPG_TYPE_SAFE; guarantee++)
        SHOW(cpg_mcast_joined(handle, guarantee, parts, 3));
    SHOW(cpg_mcast_joined(handle, CPG_TYPE_AGREED, parts, 0));
    SHOW(cpg_zcb_alloc(handle, 100, &buffer));
    SHOW(cpg_zcb_mcast_joined(handle, CPG_TYPE_AGREED, strcpy(buffer, "buffer"), 6));
    SHOW(cpg_zcb_free(handle, buffer));
    await(6);
    SHOW(is_readable(0));
}

static void iterate(cpg_iteration_type_t type, const struct cpg_name *group)
{
    cpg_iteration_handle_t iteration;
    struct cpg_iteration_description_t entry;
    int entries = 0, lengths = 0, nodes = 0, own = 0, error = cpg_iteration_initialize(handle, type, group, &iteration);
    SHOW(error);
    if (error != CS_OK)
        return;
    while ((error = cpg_iteration_next(iteration, &entry)) == CS_OK)
        entries++, lengths += entry.group.length, nodes += entry.nodeid, own += (int)entry.pid == getpid();
    printf("%d entries, lengths %d, nodes %d, own %d, then %d\n", entries, lengths, nodes, own, error);
    SHOW(cpg_iteration_finalize(iteration));
    SHOW(cpg_iteration_next(iteration, &entry));
}

static void list(void)
{
    struct cpg_address members[CPG_MEMBERS_MAX];
    int count = CPG_MEMBERS_MAX;
    SHOW(cpg_membership_get(other, &name, members, &count));
    SHOW(count == 1 && (int)members->pid == getpid() ? members->nodeid : 0);
    SHOW(cpg_membership_get(handle, &second, members, &count) == CS_OK ? count : -1);
    SHOW(cpg_membership_get(handle, &name, NULL, &count));
    SHOW(cpg_iteration_initialize(handle, CPG_ITERATION_ALL, NULL, NULL));
    for (int type = CPG_ITERATION_NAME_ONLY; type <= CPG_ITERATION_ALL + 1; type++) {
        iterate(type, NULL);
        iterate(type, &name);
    }
}

static void *dispatch_other(void *unused)
{
    cpg_dispatch(other, CS_DISPATCH_BLOCKING);
    return unused;
}

static void leave(void)
{
    pthread_t thread;
    pthread_create(&thread, NULL, dispatch_other, NULL);
    SHOW(cpg_mcast_joined(handle, CPG_TYPE_AGREED, parts, 3));
    SHOW(cpg_leave(handle, &name));
    await(2);
    SHOW(cpg_finalize(handle));
    SHOW(cpg_initialize(&handle, &(cpg_callbacks_t){on_message, on_change}));
    SHOW(cpg_join(handle, &name));
    SHOW(cpg_mcast_joined(handle, CPG_TYPE_AGREED, parts, 1));
    SHOW(cpg_dispatch(handle, CS_DISPATCH_BLOCKING));
    SHOW(cpg_dispatch(handle, CS_DISPATCH_ALL));
    SHOW(cpg_finalize(handle));
    SHOW(cpg_finalize(other));
    /* Corosync leaves that thread waiting. */
    if (getenv("LD_LIBRARY_PATH"))
        pthread_join(thread, NULL);
}

int main(void)
{
    setlinebuf(stdout);
    open_handles();
    join();
    send_messages();
    list();
    leave();
    return 0;
}
