/* Collectives and point-to-point messages, once for each number on the standard input. A negative number aborts. */
#define _DEFAULT_SOURCE
#include <mpi.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { MAX_RANKS = 8, LARGE = 100000 };

static int rank, size;

/* Sleeps while it waits, because a blocking call would keep a processor busy. */
static int next_seed(void)
{
    int seed = 0, done = 0;
    MPI_Request request;
    if (rank == 0 && scanf("%d", &seed) != 1) seed = 0;
    MPI_Ibcast(&seed, 1, MPI_INT, 0, MPI_COMM_WORLD, &request);
    while (MPI_Test(&request, &done, MPI_STATUS_IGNORE) == MPI_SUCCESS && !done) usleep(10000);
    return seed;
}

static void exchange(int seed)
{
    static int out[LARGE], in[LARGE];
    int sum, half_sum, column[MAX_RANKS];
    unsigned digest = 0;
    MPI_Comm half;
    for (int i = 0; i < LARGE; i++) out[i] = seed * (rank + 1) + i;
    MPI_Sendrecv(out, LARGE, MPI_INT, (rank + 1) % size, 0, in, LARGE, MPI_INT, MPI_ANY_SOURCE, 0, MPI_COMM_WORLD,
                 MPI_STATUS_IGNORE);
    MPI_Allreduce(out, &sum, 1, MPI_INT, MPI_SUM, MPI_COMM_WORLD);
    MPI_Alltoall(in, 1, MPI_INT, column, 1, MPI_INT, MPI_COMM_WORLD);
    MPI_Comm_split(MPI_COMM_WORLD, rank % 2, rank, &half);
    MPI_Scan(out, &half_sum, 1, MPI_INT, MPI_SUM, half);
    MPI_Comm_free(&half);
    for (int i = 0; i < LARGE; i++) digest = digest * 31 + in[i] + column[i % size];
    printf("seed %d rank %d of %d: %d %d %x\n", seed, rank, size, sum, half_sum, digest);
    fflush(stdout);
}

/*
 * Over TCP, MPICH 4.0.2 hangs if one rank finalizes while another is still in an MPI call, under mpiexec too
 * (pmodels/mpich#6596). So the ranks meet outside MPI first.
 */
static void meet_outside_mpi(void)
{
    int pmi = atoi(getenv("PMI_FD"));
    dprintf(pmi, "cmd=barrier_in\n");
    for (char last = 0; last != '\n';)
        if (read(pmi, &last, 1) != 1) exit(1);
}

int main(void)
{
    MPI_Init(NULL, NULL);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    MPI_Comm_size(MPI_COMM_WORLD, &size);
    if (size > MAX_RANKS) MPI_Abort(MPI_COMM_WORLD, 1);
    for (int seed; (seed = next_seed()) != 0;) {
        if (seed > 0) exchange(seed);
        else if (rank == 0) MPI_Abort(MPI_COMM_WORLD, -seed);
    }
    meet_outside_mpi();
    return MPI_Finalize();
}
