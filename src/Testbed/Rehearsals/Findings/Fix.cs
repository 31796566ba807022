using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.TestbedCli;

/// <summary>
/// One configuration change of a remedy, in a form that can be translated into Pacemaker commands. Ids are those of
/// Ocf.
/// </summary>
internal abstract record Fix
{
    public sealed record EnableFencing : Fix;

    /// <summary>Turns on the fencing of nodes that have not been seen since the cluster started.</summary>
    public sealed record StartupFencing : Fix;

    public sealed record SynchronousReplication(string Resource) : Fix;

    /// <summary>Replaces the devices that fence only the storage with a power switch.</summary>
    public sealed record FenceByPower : Fix;

    public sealed record AddPowerSwitch : Fix;

    public sealed record AddWatchdogs(TimeSpan Timeout) : Fix;

    /// <summary>Shortens the token, which undoes the import's effect on the wait for a watchdog.</summary>
    public sealed record ShortenToken : Fix;

    public sealed record AddArbiter : Fix;

    public sealed record AddTicketArbiters : Fix;

    /// <summary>Turns on the quorum rule <c>two-node</c>.</summary>
    public sealed record TwoNode : Fix;

    /// <summary>Turns on the quorum rule <c>wait-for-all</c>.</summary>
    public sealed record WaitForAll : Fix;

    /// <summary>Gives all nodes the same number of votes.</summary>
    public sealed record EqualVotes : Fix;

    /// <param name="Winner">The node whose fencing is delayed, so that it wins a fence race.</param>
    public sealed record Delay(string Device, NodeId Winner, TimeSpan Time) : Fix;

    public sealed record DeviceTimeout(string Device, TimeSpan Time) : Fix;

    /// <summary>Gives a resource a monitor with the default interval.</summary>
    public sealed record Monitor(string Resource) : Fix;

    /// <summary>Sets <c>on-fail</c> for an action of a resource.</summary>
    public sealed record SetOnFail(string Resource, string Action, OnFail OnFail) : Fix;

    /// <summary>Gives a resource a <c>failure-timeout</c>, after which its failures are forgotten.</summary>
    public sealed record FailureTimeout(string Resource) : Fix;

    public sealed record Unban(string Service, NodeSet Nodes) : Fix;

    /// <summary>Allows a service on the given nodes, in an opt-in (not symmetric) cluster.</summary>
    public sealed record Admit(string Service, NodeSet Nodes) : Fix;
}
