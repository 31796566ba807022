using Ocf.Configuration;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>A timeline event: a machine got power, or lost it.</summary>
/// <param name="IsOn">Whether the machine has power now.</param>
/// <param name="Why">The text to show in the timeline.</param>
public sealed record PowerChanged(bool IsOn, string Why) : Happening(IsOn ? "power-on" : "power-off")
{
    internal override string Describe(ClusterConfiguration cluster) => Why;
}

/// <summary>A timeline event: a node's daemon started or ended. <c>Why</c> is the text to show.</summary>
public sealed record DaemonChanged(bool IsRunning, string Why) : Happening(IsRunning ? "boot" : "end")
{
    internal override string Describe(ClusterConfiguration cluster) => Why;
}

/// <summary>A cluster process was frozen, as by SIGSTOP, or has resumed.</summary>
public sealed record DaemonFrozen(bool IsFrozen) : Happening(IsFrozen ? "pause" : "resume")
{
    internal override string Describe(ClusterConfiguration cluster) => IsFrozen ? "is frozen" : "goes on";
}

/// <summary>An operator wants a node to leave the cluster.</summary>
public sealed record LeaveWanted() : Happening("leave")
{
    internal override string Describe(ClusterConfiguration cluster) => "is asked to leave";
}

/// <summary>The clock or disk of a machine became faulty, or works again. <c>How</c> is the text to show.</summary>
public sealed record PartChanged(MachinePart Part, string How) : Happening(Part == MachinePart.Disk ? "disk" : "clock")
{
    internal override string Describe(ClusterConfiguration cluster) => How;
}

/// <summary>The part of a machine that a <see cref="PartChanged"/> event is about.</summary>
public enum MachinePart
{
    Clock,
    Disk,
}

/// <summary>A node installed a new view (<c>IsNew</c>), or gained or lost quorum in the same view.</summary>
public sealed record ViewChanged(View View, bool IsQuorate, bool IsNew) : Happening(IsNew ? "view" : "quorum")
{
    internal override string Describe(ClusterConfiguration cluster) =>
        $"is in view {View.Id} of {cluster.NamesOf(View.Nodes)} {(IsQuorate ? "with quorum" : "without quorum")}";
}
