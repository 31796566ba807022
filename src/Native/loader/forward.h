/*
 * FORWARD(name) defines a function that calls its namesake in libocf-runtime.so.
 *
 * Every exported function takes at most twelve integers or pointers, and returns at most one. On 64-bit Linux each has
 * a register or a stack word of its own, so one signature serves all: the callee ignores the words that it lacks.
 */
#pragma once
#include <stdatomic.h>
#include <stdint.h>

_Static_assert(sizeof(void *) == 8, "the C libraries need a 64-bit machine");

typedef uintptr_t word;
#define WORDS word a, word b, word c, word d, word e, word f, word g, word h, word i, word j, word k, word l
typedef word (*entry_point)(WORDS);

struct forward {
    const char *name;
    entry_point target;
    /* That of the runtime in which the target was found; zero before the first call. */
    atomic_uint generation;
};

entry_point ocf_private_resolve(struct forward *forward);

/* Whether this process, and not only its parent, has made a call. */
int ocf_private_is_loaded(void);

#define FORWARD(function)                                                                                              \
    word function(WORDS)                                                                                               \
    {                                                                                                                  \
        static struct forward forward = {.name = #function};                                                           \
        return ocf_private_resolve(&forward)(a, b, c, d, e, f, g, h, i, j, k, l);                                      \
    }
