/* Prints time and memory after the first answer, and after 10,000 messages. An argument locks the memory. */
#include "cases.h"

#include <sys/mman.h>
#include <time.h>

static double milliseconds(void)
{
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1e3 + now.tv_nsec / 1e6;
}

static void report(double start)
{
    printf("%.0f ms", milliseconds() - start);
    FILE *status = fopen("/proc/self/status", "r");
    int value;
    for (char line[256]; fgets(line, sizeof line, status);)
        if (sscanf(line, "VmRSS: %d", &value) == 1)
            printf(", %d MiB", value >> 10);
        else if (sscanf(line, "Threads: %d", &value) == 1)
            printf(", %d threads; ", value);
    fclose(status);
}

int main(int argc, char **argv)
{
    struct member member;
    (void)argv;
    CHECK(argc == 1 || mlockall(MCL_FUTURE) == 0);
    double start = milliseconds();
    CHECK(ocf_quorum_get(ocf_open(NULL), -1) == 1);
    report(start);
    join(&member);
    start = milliseconds();
    for (int i = 0; i < 10000; i++)
        echo(&member, 1024);
    report(start);
}
