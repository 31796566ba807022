/* Sends each line of its input to a group, and prints what all members send. Also runs with OCF_SOCKET=corosync:. */
#include <errno.h>
#include <inttypes.h>
#include <ocf/ocf.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static int check(int result)
{
    if (result >= 0)
        return result;
    fprintf(stderr, "chat: %s\n", ocf_last_error());
    exit(1);
}

static void on_message(ocf_group_t group, const struct ocf_group_member *sender, const void *data, size_t length,
                       void *context)
{
    (void)group, (void)context;
    printf("<%" PRIu32 "> %.*s\n", sender->node, (int)length, (const char *)data);
}

static void on_members(ocf_group_t group, const struct ocf_group_change *change, void *context)
{
    static const char *const reasons[] = {"", "has left", "has died", "is lost", "was expelled"};
    (void)group, (void)context;
    for (size_t i = 0; i < change->n_left; i++)
        printf("%" PRIu32 " %s\n", change->left[i].node, reasons[change->left[i].reason]);
    printf("members [");
    for (size_t i = 0; i < change->n_members; i++)
        printf("%s%" PRIu32, i ? " " : "", change->members[i].node);
    printf("]\n");
}

static void on_lost(ocf_group_t group, int error, void *context)
{
    (void)group, (void)context;
    fprintf(stderr, "chat: %s\n", strerror(error));
    exit(1);
}

int main(void)
{
    struct ocf_group_options options = {
        .size = sizeof options, .on_message = on_message, .on_members = on_members, .on_lost = on_lost};
    ocf_session_t session = check(ocf_open(NULL));
    ocf_group_t group = check(ocf_group_join(session, "chat", &options, -1, NULL));

    /* poll() would not see the lines in a buffer. */
    setvbuf(stdin, NULL, _IONBF, 0);
    setvbuf(stdout, NULL, _IOLBF, 0);
    struct pollfd fds[] = {{.fd = ocf_fd(session), .events = POLLIN}, {.fd = 0, .events = POLLIN}};
    for (char line[1024]; poll(fds, 2, -1) >= 0 || errno == EINTR;) {
        if (fds[0].revents)
            check(ocf_dispatch(session, 0));
        if (!fds[1].revents)
            continue;
        if (!fgets(line, sizeof line, stdin))
            break;
        check(ocf_group_send(group, line, strcspn(line, "\n"), 0, -1));
    }
    return check(ocf_close(session));
}
