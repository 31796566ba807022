/*
 * Linked into the native programs with --wrap. The .NET runtime would raise the soft limit of open files before Main.
 * The original value would be lost, and agents would inherit a limit with which select() fails. A program that needs
 * more descriptors calls DescriptorLimit.Raise, which remembers the original value for child processes.
 */
#include <stdbool.h>

bool __wrap_minipal_increase_descriptor_limit(void)
{
    return true;
}
