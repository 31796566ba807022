using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// A step of a node, counted over all its incarnations, in which it dies: no effect of the step is seen.
/// </summary>
/// <param name="PowerToo">The machine goes down, not the daemon alone.</param>
/// <param name="DiskState">In which of its legal states the crash leaves the disk; drawn if it is null.</param>
public sealed record CrashPoint(NodeId Node, long Step, bool PowerToo, int? DiskState = null);
