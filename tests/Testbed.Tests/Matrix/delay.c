// delay LEFT RIGHT MILLISECONDS: passes frames between two interfaces, each IPv4 frame after a random delay of up to
// that time. For kernels without netem.
#include <arpa/inet.h>
#include <err.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <linux/virtio_net.h>
#include <net/if.h>
#include <poll.h>
#include <stdlib.h>
#include <time.h>

enum { SLOTS = 4096 };

// The header keeps a checksum that the sender has left to its device.
static struct { struct virtio_net_hdr header; struct ethhdr ethernet; char rest[ETH_DATA_LEN]; } frames[SLOTS];
static struct { long due, length; int to; } held[SLOTS];

static long now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

static struct pollfd attach(const char *name) {
    int on = 1, end = socket(AF_PACKET, SOCK_RAW | SOCK_NONBLOCK, 0);
    struct sockaddr_ll place = {AF_PACKET, htons(ETH_P_ALL), if_nametoindex(name)};
    if (!place.sll_ifindex || setsockopt(end, SOL_PACKET, PACKET_VNET_HDR, &on, sizeof on)
        || bind(end, (struct sockaddr *)&place, sizeof place))
        err(1, "%s", name);
    return (struct pollfd){end, POLLIN};
}

int main(int count, char **arguments) {
    if (count != 4) errx(64, "usage: delay LEFT RIGHT MILLISECONDS");
    struct pollfd ends[] = {attach(arguments[1]), attach(arguments[2])};
    long most = atol(arguments[3]);
    srandom(now());
    for (int next = 0; poll(ends, 2, 5) >= 0;) {
        long time = now(), length;
        for (int from = 0; from < 2; from++)
            while ((length = recv(ends[from].fd, &frames[next], sizeof *frames, 0)) > 0) {
                held[next].due = time + (frames[next].ethernet.h_proto == htons(ETH_P_IP) ? random() % (most + 1) : 0);
                held[next].length = length;
                held[next].to = ends[1 - from].fd;
                next = (next + 1) % SLOTS;
            }
        for (int slot = 0; slot < SLOTS; slot++)
            if (held[slot].length && held[slot].due <= time) {
                send(held[slot].to, &frames[slot], held[slot].length, 0);
                held[slot].length = 0;
            }
    }
    err(1, "poll");
}
