/* The calls that both stacks serve, on the only node of a cluster. */
#include "cases.h"

static int on_corosync(void) { return getenv("OCF_SOCKET") != NULL; }

static void on_quorum(int quorate, int error, void *context) { *(int *)context = error ? -error : quorate; }

static void membership(void)
{
    ocf_session_t session = ocf_open(NULL);
    struct ocf_membership *now;
    CHECK(ocf_quorum_wait(session, -1) == 0 && ocf_quorum_get(session, -1) == 1);
    CHECK(ocf_membership_get(session, -1, &now) == 0 && ocf_close(session) == 0);
    CHECK(now->event == OC_EV_MS_NEW_MEMBERSHIP && now->quorate && now->local == 1 && now->founder == 1);
    CHECK(now->n_members == 1 && now->n_joined == 1 && now->n_left == 0 && strcmp(now->members->name, "n1") == 0);
    CHECK(ocf_result_free(now) == 0 && ocf_result_free(NULL) == 0);
    FAILS(ocf_result_free(now), EINVAL);
}

static void *read_membership(void *session)
{
    struct ocf_membership *now;
    CHECK(ocf_membership_get(*(int *)session, -1, &now) == 0 && now->local == 1);
    return NULL;
}

static void many_readers(void)
{
    ocf_session_t session = ocf_open(NULL);
    pthread_t threads[40];
    for (int i = 0; i < 40; i++)
        pthread_create(&threads[i], NULL, read_membership, &session);
    for (int i = 0; i < 40; i++)
        pthread_join(threads[i], NULL);
}

/* An Ocf node keeps only 128 connections that hold nothing. */
static void many_sessions(void)
{
    ocf_session_t sessions[150];
    int state = 0;
    for (int i = 0; i < 150; i++)
        CHECK(ocf_quorum_watch(sessions[i] = ocf_open(NULL), -1, on_quorum, &state) > 0);
    for (int i = 0; i < 150; i++)
        CHECK(ocf_quorum_get(sessions[i], -1) == 1 && ocf_dispatch(sessions[i], 0) == 1 && state == 1);
}

/* An Ocf node closes a connection that sends nothing in its first 30 seconds. */
static void idle(void)
{
    ocf_session_t session = ocf_open(NULL);
    ocf_lockspace_t space = ocf_lock_open(session, NULL, -1);
    CHECK(space > 0 && ocf_dispatch(session, 35000) == 0);
    /* Without quorum the try is refused, but only a node can say so. */
    CHECK(ocf_lock_acquire(space, "idle", OCF_LOCK_EX, 0, 0, NULL, NULL) > 0 || errno == EAGAIN);
}

static void draft(void)
{
    oc_node_id_t us, other = {1};
    oc_member_uniqueid_t ids[2];
    CHECK(oc_localnodeid(&us, NULL) == 0 && us[15] == 1 && oc_cmp_node_id(us, other) < 0);
    FAILS(oc_localnodeid(&us, us), EINVAL);
    oc_ev_t token = oc_ev_subscribe(OC_EV_MEMBERSHIP_TOPIC, NULL);
    CHECK(!oc_ev_get_event(token, 50) && errno == ETIMEDOUT);
    FAILS(oc_member_request_events(3, token), EINVAL);
    for (int i = 0; i < 2; i++) {
        CHECK(oc_member_request_events(OC_INCR_MEMBERSHIP, token) == 0);
        oc_ev_event_t *event = oc_ev_get_event(token, -1);
        size_t size = event->size - event->offset;
        CHECK(oc_member_etype(event->data, size) == OC_FULL_MEMBERSHIP);
        CHECK(ocf_member_event(event->data, size) == OC_EV_MS_NEW_MEMBERSHIP);
        CHECK(oc_member_n_nodesjoined(event->data, size) == !i && oc_member_n_nodesconst(event->data, size) == i);
        CHECK(oc_cmp_node_id(*(i ? oc_member_nodesconst : oc_member_nodesjoined)(event->data, size), us) == 0);
        CHECK(oc_member_etype(event->data, size - 1) == OC_NOT_MEMBERSHIP);
        CHECK(!oc_member_nodesgone(payload, size) && errno == EINVAL);
        CHECK(oc_member_uniqueid(event->data, size, &ids[i]) == 0 && oc_ev_event_done(event) == 0);
    }
    CHECK(oc_cmp_uniqueid(ids[0], ids[1]) == 0);
    ids[1].uniqueid[15]++;
    CHECK(oc_cmp_uniqueid(ids[0], ids[1]) == 2);
    ids[1].m_instance += 5;
    CHECK(oc_cmp_uniqueid(ids[0], ids[1]) == -1 && oc_cmp_uniqueid(ids[1], ids[0]) == 1);
    CHECK(oc_ev_unsubscribe(token) == 0);
    FAILS(oc_member_request_events(OC_FULL_MEMBERSHIP, token), EBADF);
}

/* On n3 of three nodes, which the test then cuts off. */
static void minority(void)
{
    struct member member;
    options.flags = on_corosync() ? 0 : OCF_GROUP_PRIMARY_ONLY;
    join(&member);
    oc_ev_t token = oc_ev_subscribe(OC_EV_MEMBERSHIP_TOPIC, NULL);
    CHECK(oc_member_request_events(OC_INCR_MEMBERSHIP, token) == 0);
    CHECK(oc_ev_event_done(oc_ev_get_event(token, -1)) == 0);
    fputs("ready\n", stderr);
    for (int gone = 0; gone < 2;) {
        oc_ev_event_t *event = oc_ev_get_event(token, -1);
        size_t size = event->size - event->offset;
        FAILS(oc_member_n_nodesconst(event->data, size), ENOSYS);
        for (int i = 0; i < oc_member_n_nodesgone(event->data, size); i++, gone++)
            CHECK(oc_member_nodesgone(event->data, size)[i][15] < 3);
        oc_ev_event_done(event);
    }
    getchar();
    CHECK(ocf_quorum_get(member.session, -1) == 0);
    FAILS(ocf_quorum_wait(member.session, 50), ETIMEDOUT);
    CHECK(strstr(ocf_last_error(), "waiting for quorum"));
    if (options.flags)
        FAILS(ocf_group_send(member.group, "", 0, 0, -1), EAGAIN);
}

static void message_sizes(void)
{
    struct member member;
    join(&member);
    for (size_t i = 0; i < sizeof payload; i++)
        payload[i] = (char)(i % 251);
    echo(&member, 0);
    echo(&member, 1);
    echo(&member, sizeof payload);
    FAILS(ocf_group_send(member.group, payload, sizeof payload + 1, 0, -1), EMSGSIZE);
    FAILS(ocf_group_send(member.group, NULL, OCF_TEXT, 0, -1), EINVAL);
    CHECK(ocf_group_send(member.group, strcpy(payload, "text"), OCF_TEXT, 0, -1) == 0);
    CHECK(ocf_dispatch(member.session, -1) == 1 && member.length == 4);
}

static void slow_reader(void)
{
    struct member member;
    join(&member);
    for (int i = 0; i < 6000; i++)
        CHECK(ocf_group_send(member.group, payload, 1, 0, -1) == 0);
    while (ocf_group_send(member.group, payload, 200000, 0, -1) == 0)
        continue;
    CHECK(errno == ENOBUFS);
    while (!member.error)
        CHECK(ocf_dispatch(member.session, -1) > 0);
    CHECK(member.error == ENOBUFS && member.messages > 6300 && ocf_group_leave(member.group) == 0);
}

static void bad_arguments(void)
{
    struct member member;
    join(&member);
    FAILS(ocf_open("absent.sock"), ENOTCONN);
    CHECK(strstr(ocf_last_error(), "absent.sock"));
    FAILS(ocf_open(""), EINVAL);
    FAILS(ocf_dispatch(member.session, -2), EINVAL);
    FAILS(ocf_membership_get(member.session, -1, NULL), EINVAL);
    FAILS(ocf_membership_watch(member.session, -1, NULL, NULL), EINVAL);
    FAILS(ocf_group_send(member.group, NULL, 1, 0, -1), EINVAL);
    FAILS(ocf_group_send(member.group, "", 0, OCF_GROUP_PRIMARY_ONLY, -1), EINVAL);
    FAILS(ocf_group_join(member.session, "", &options, -1, NULL), EINVAL);
    FAILS(ocf_group_join(member.session, "\xff", &options, -1, NULL), EINVAL);
    FAILS(ocf_group_join(member.session, "g", &(struct ocf_group_options){0}, -1, NULL), EINVAL);
    FAILS(ocf_group_join(member.session, memset(payload, 'g', 129), &options, -1, NULL), ENAMETOOLONG);
    CHECK(ocf_group_join(member.session, payload + 1, &options, -1, NULL) > 0);
}

static void differences(void)
{
#define ONLY_OCF(call, error) (on_corosync() ? FAILS(call, error) : CHECK((call) >= 0))
    struct member member;
    join(&member);
    ONLY_OCF(ocf_group_send(member.group, "", 0, OCF_GROUP_SAFE, -1), ENOTSUP);
    ONLY_OCF(oc_ev_subscribe("news", NULL), ENOTSUP);
    for (int i = 0; i < 10; i++)
        CHECK(ocf_group_leave(ocf_group_join(member.session, "twice", &options, -1, NULL)) == 0);
    CHECK(ocf_group_join(member.session, "twice", &options, -1, NULL) > 0);
    ONLY_OCF(ocf_group_join(member.session, "twice", &options, -1, NULL), EEXIST);
    options.flags = OCF_GROUP_PRIMARY_ONLY;
    ONLY_OCF(ocf_group_join(member.session, "primary", &options, -1, NULL), ENOTSUP);

    /* Neither stack stands in for the other. */
    const char *other = on_corosync() ? NULL : OCF_COROSYNC;
    unsetenv("OCF_SOCKET");
    FAILS(ocf_open(other), ENOTCONN);
}

static void stale_handles(void)
{
    struct member member;
    join(&member);
    int state = 0, watch = ocf_quorum_watch(member.session, -1, on_quorum, &state);
    struct pollfd ready = {.fd = ocf_fd(member.session), .events = POLLIN};
    FAILS(ocf_membership_unwatch(watch), EBADF);
    FAILS(ocf_close(member.group), EBADF);
    CHECK(poll(&ready, 1, 0) == 1 && ocf_quorum_unwatch(watch) == 0);
    CHECK(ocf_dispatch(member.session, 0) > 0 && state == 0 && poll(&ready, 1, 0) == 0);
    FAILS(ocf_quorum_unwatch(watch), EBADF);
    CHECK(ocf_close(member.session) == 0 && ocf_open(NULL) > 0);
    FAILS(ocf_close(member.session), EBADF);
    FAILS(ocf_group_send(member.group, "", 0, 0, -1), EBADF);
    FAILS(ocf_fd(0), EBADF);
    FAILS(ocf_fd(-1), EBADF);
}

static void *ask_until_closed(void *member)
{
    FAILS(ocf_quorum_get(((struct member *)member)->session, -1), EBADF);
    return NULL;
}

/* The test freezes the daemon, and later kills it. */
static void frozen_then_dead(void)
{
    struct member member, closed;
    struct ocf_membership *now;
    pthread_t thread;
    join(&member);
    join(&closed);
    int state = 0, watch = ocf_quorum_watch(member.session, -1, on_quorum, &state);
    fputs("ready\n", stderr);
    getchar();
    pthread_create(&thread, NULL, ask_until_closed, &closed);
    FAILS(ocf_quorum_get(member.session, 50), ETIMEDOUT);
    FAILS(ocf_membership_get(member.session, 50, &now), ETIMEDOUT);
    FAILS(ocf_group_join(member.session, "late", &options, 50, NULL), ETIMEDOUT);
    FAILS(ocf_group_send(closed.group, payload, sizeof payload, 0, 50), ETIMEDOUT);
    CHECK(strstr(ocf_last_error(), "waiting for the group"));
    CHECK(ocf_close(closed.session) == 0 && pthread_join(thread, NULL) == 0);
    fputs("waiting\n", stderr);
    FAILS(ocf_group_send(member.group, payload, sizeof payload, 0, -1), ENOTCONN);
    while (ocf_dispatch(member.session, -1) > 0)
        continue;
    CHECK(errno == ENOTCONN && member.error == ENOTCONN && state == -ENOTCONN);
    CHECK(poll(&(struct pollfd){.fd = ocf_fd(member.session), .events = POLLIN}, 1, 0) == 1);
    FAILS(ocf_quorum_get(member.session, -1), ENOTCONN);
    FAILS(ocf_group_join(member.session, "late", &options, -1, NULL), ENOTCONN);
    CHECK(ocf_quorum_unwatch(watch) == 0 && ocf_close(member.session) == 0);
    getchar();
    FAILS(oc_localnodeid(&(oc_node_id_t){0}, NULL), EL2HLT);
}

int main(int argc, char **argv)
{
    CASE(membership);
    CASE(many_readers);
    CASE(many_sessions);
    CASE(idle);
    CASE(draft);
    CASE(minority);
    CASE(message_sizes);
    CASE(slow_reader);
    CASE(bad_arguments);
    CASE(differences);
    CASE(stale_handles);
    CASE(frozen_then_dead);
    return 2;
}
