using System.Runtime.InteropServices;

namespace Ocf.Real;

/// <summary>
/// The processors whose kernel constants and structures this program has. On ppc64le the number of SO_PEERCRED names
/// another option, and every user of the socket would pass for root.
/// </summary>
internal static class Processors
{
    /// <summary>Null if the program can run on this machine.</summary>
    public static string? Refusal => RefusalOf(RuntimeInformation.ProcessArchitecture);

    public static string? RefusalOf(Architecture processor) => processor is Architecture.X64 or Architecture.Arm64
        ? null
        : $"Ocf runs on x86-64 and arm64, and does not know the system calls of {processor}; use another machine";
}
