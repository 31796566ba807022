using System.Runtime.InteropServices;

namespace Ocf.Real;

/// <summary>
/// Checks that the processor is one whose kernel constants and structures this program knows. On ppc64le, for example,
/// the number used for SO_PEERCRED means another option, and every user of the socket would pass for root.
/// </summary>
internal static class Processors
{
    /// <summary>Why the program cannot run on this machine, or null if it can.</summary>
    public static string? UnsupportedReason => GetUnsupportedReason(RuntimeInformation.ProcessArchitecture);

    public static string? GetUnsupportedReason(Architecture processor) =>
        processor is Architecture.X64 or Architecture.Arm64
            ? null
            : $"Ocf runs on x86-64 and arm64, and does not know the system calls of {processor}; use another machine";
}
