using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>The process of a member, as the kernel of its node names it (paper 4.3.1).</summary>
/// <param name="Id">Zero if the process is outside the process namespace of the node.</param>
/// <param name="Start">In clock ticks since the boot, which tells processes with one id apart; zero if unknown.</param>
[Wire]
public sealed partial record ProgramProcess([Max(int.MaxValue)] int Id, ulong Start);
