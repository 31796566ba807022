using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>What a remedy changes, so that it can be said in Pacemaker's terms. The ids are Ocf's.</summary>
internal abstract record Fix
{
    public sealed record EnableFencing : Fix;

    public sealed record StartupFencing : Fix;

    public sealed record SynchronousReplication(string Resource) : Fix;

    /// <summary>A power switch in the place of the devices that cut only the storage.</summary>
    public sealed record FenceByPower : Fix;

    public sealed record AddPowerSwitch : Fix;

    public sealed record AddWatchdogs(TimeSpan Timeout) : Fix;

    /// <summary>Undoes what the import did to the wait for a watchdog.</summary>
    public sealed record ShortenToken : Fix;

    public sealed record AddArbiter : Fix;

    public sealed record AddTicketArbiters : Fix;

    public sealed record TwoNode : Fix;

    public sealed record WaitForAll : Fix;

    public sealed record EqualVotes : Fix;

    /// <param name="Winner">The node whose fencing waits.</param>
    public sealed record Delay(string Device, NodeId Winner, TimeSpan Time) : Fix;

    public sealed record DeviceTimeout(string Device, TimeSpan Time) : Fix;

    public sealed record Monitor(string Resource) : Fix;

    public sealed record Response(string Resource, string Action, OnFail OnFail) : Fix;

    public sealed record FailureTimeout(string Resource) : Fix;

    public sealed record Unban(string Service, NodeSet Nodes) : Fix;

    /// <summary>In a cluster that is not symmetric.</summary>
    public sealed record Admit(string Service, NodeSet Nodes) : Fix;
}
