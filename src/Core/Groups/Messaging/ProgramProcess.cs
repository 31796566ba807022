using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Identifies a client's process, as the kernel of its node reports it (paper 4.3.1).</summary>
/// <param name="Id">The process id; zero if the process is outside the process namespace of the node.</param>
/// <param name="Start">
/// The start time in clock ticks since the boot, which distinguishes processes with the same id; zero if unknown.
/// </param>
[Wire]
public sealed partial record ProgramProcess([Max(int.MaxValue)] int Id, ulong Start);
