using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>A member asks the others whether they still count it as one.</summary>
[Wire(15, 0), Since(2)]
public sealed partial record LeaseAsked(ViewId View, ulong Number) : Message
{
    /// <summary>The protocol level since which members understand it.</summary>
    public const int Level = FeatureLevel.WatchdogLeases;
}

/// <summary>The answer of a member that is in the same view.</summary>
[Wire(15, 1), Since(2)]
public sealed partial record LeaseGranted(ViewId View, ulong Number) : Message;

/// <summary>A member is to be fenced and has no other device than its watchdog: it resets itself.</summary>
[Wire(15, 2), Since(2)]
public sealed partial record ResetYourself(ViewId View, ulong Life) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// Since which incarnation of the node its machine runs, where a shared disk says which incarnations are to end.
/// </summary>
[Wire(15, 32), Since(2)]
public sealed partial record WatchedBoot([Max(255)] string Boot, ulong FirstLife) : Record;

/// <summary>The watchdog that was last armed on this machine. It runs on when its daemon ends.</summary>
/// <param name="File">Its parameter <c>device</c>; empty for the usual one.</param>
/// <param name="Disk">Its parameter <c>disk</c>; empty without a poison pill.</param>
[Wire(15, 33), Since(FeatureLevel.ArmedWatchdogs)]
internal sealed partial record ArmedBoot(
    [Max(255)] string Boot, WatchdogTerms Terms, [Max(4096)] string File, [Max(4096)] string Disk) : Record
{
    private const string FileParameter = "device";

    public static ArmedBoot Of(string boot, FencingDevice? device) =>
        new(boot, WatchdogTerms.Of(device), ParameterOf(device, FileParameter), ParameterOf(device, "disk"));

    /// <summary>As much of the device as it takes to stop it.</summary>
    public FencingDevice DeviceOf(NodeId node) => new(
        0, "watchdog", FencingDevice.WatchdogAgent, NodeSet.Of(node),
        File == "" ? [] : [KeyValuePair.Create(FileParameter, File)], Terms.Timeout, []);

    private static string ParameterOf(FencingDevice? device, string name) =>
        device?.Parameters.FirstOrDefault(each => each.Key == name).Value ?? "";
}

/// <summary>A watchdog of an earlier incarnation would have reset the node by now.</summary>
internal sealed record ResetOverdue : Alarm;

/// <summary>Time to stop a disarmed watchdog again.</summary>
internal sealed record DisarmDue : Alarm;

/// <summary>Time to ask again.</summary>
public sealed record LeaseDue(ulong Number) : Alarm;

/// <summary>Time to repeat that request to the members that have not answered it.</summary>
internal sealed record LeaseRepeatDue(ulong Number) : Alarm;

/// <summary>What a member has counted for a lost node. Sent in each view, and after writing a poison pill.</summary>
/// <param name="WithoutLease">The sender has granted the node no lease for at least this time.</param>
/// <param name="HasPill">A pill for the newest incarnation that the view knows is on the disk that it reads.</param>
/// <param name="PillAge">That pill is at least so old.</param>
[Wire(5, 5), Since(3)]
public sealed partial record AbsenceReport(
    ViewId View, NodeId Node, TimeSpan WithoutLease, bool HasPill, TimeSpan PillAge) : Message
{
    /// <summary>The protocol level since which members understand it.</summary>
    public const int Level = FeatureLevel.AbsenceReports;

    public override Channel Channel => Channel.Reliable;

    internal override bool IsPlausible => Math.Max(WithoutLease.Ticks, PillAge.Ticks) < long.MaxValue / 4
        && Math.Min(WithoutLease.Ticks, PillAge.Ticks) > long.MinValue / 4;
}

/// <summary>A lost node has been absent for another period.</summary>
public sealed record AbsenceDue(long Id) : Alarm;
