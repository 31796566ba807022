using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// A member's request for a watchdog lease, which asks the others whether they still count it as a member. A node may
/// feed its watchdog only while it has a lease. <c>Number</c> identifies the request, and the grant repeats it.
/// </summary>
[Wire(15, 0), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LeaseAsked(ViewId View, ulong Number) : Message
{
    /// <summary>The protocol level since which members understand it.</summary>
    public const int Level = FeatureLevel.WatchdogLeases;

    internal override bool MayOvertake => true;
}

/// <summary>Grants a requested lease. Only a member of the same view sends it.</summary>
[Wire(15, 1), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LeaseGranted(ViewId View, ulong Number) : Message
{
    internal override bool MayOvertake => true;
}

/// <summary>Asks a member to reset itself, when it must be fenced and its only device is its watchdog.</summary>
/// <param name="Life">The incarnation that is to be reset. Any other incarnation ignores the message.</param>
[Wire(15, 2), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ResetYourself(ViewId View, ulong Life) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// Records this node's first incarnation (<c>FirstLife</c>) in the machine's current boot. A poison pill names an
/// incarnation, so this record shows whether a pill applies to the current boot.
/// </summary>
[Wire(15, 32), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record WatchedBoot([Max(255)] string Boot, ulong FirstLife) : Record;

/// <summary>
/// Records the watchdog that was last armed on this machine. The watchdog keeps running when the daemon exits.
/// </summary>
/// <param name="Boot">The id of the machine's boot in which the watchdog was armed.</param>
/// <param name="Terms">The watchdog's timeout, and whether it has a poison pill.</param>
/// <param name="File">The watchdog's <c>device</c> parameter; empty for the default.</param>
/// <param name="Disk">The watchdog's <c>disk</c> parameter; empty without a poison pill.</param>
[Wire(15, 33), Since(FeatureLevel.ArmedWatchdogs)]
internal sealed partial record ArmedBoot(
    [Max(255)] string Boot, WatchdogTerms Terms, [Max(4096)] string File, [Max(4096)] string Disk) : Record
{
    private const string FileParameter = "device";

    /// <summary>
    /// Requests and grants of leases say nothing about this record, so they do not wait for it. A peer's watchdog is
    /// running meanwhile (scenario <c>slow-disks-do-not-reset-a-bare-majority-again-and-again</c>).
    /// </summary>
    internal override bool MayBeOvertaken => true;

    public static ArmedBoot Create(string boot, FencingDevice? device) =>
        new(boot, WatchdogTerms.FromDevice(device), GetParameter(device, FileParameter), GetParameter(device, "disk"));

    /// <summary>Reconstructs enough of the device to stop it.</summary>
    public FencingDevice ToDevice(NodeId node) => new(
        Index: 0, "watchdog", FencingDevice.WatchdogAgent, NodeSet.Of(node),
        File == "" ? [] : [KeyValuePair.Create(FileParameter, File)], Terms.Timeout, Delays: []);

    private static string GetParameter(FencingDevice? device, string name) =>
        device?.Parameters.FirstOrDefault(each => each.Key == name).Value ?? "";
}

/// <summary>The timeout by which an earlier incarnation's watchdog should have reset the node.</summary>
internal sealed record ResetOverdue : Alarm;

/// <summary>The timer for stopping the watchdog again, which is repeated as long as fencing is disarmed.</summary>
internal sealed record DisarmDue : Alarm;

/// <summary>The timer for the next lease request. <c>Number</c> is that of the previous request.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LeaseDue(ulong Number) : Alarm;

/// <summary>The timer for repeating a lease request to the members that have not answered it.</summary>
internal sealed record LeaseRepeatDue(ulong Number) : Alarm;

/// <summary>
/// A member's report on a lost node, from which the others judge when that node's watchdog must have reset it. The
/// member sends it in each view, and after writing a poison pill.
/// </summary>
/// <param name="WithoutLease">The sender has granted the node no lease for at least this time.</param>
/// <param name="HasPill">
/// A poison pill for the node's newest known incarnation is on the disk that the node reads.
/// </param>
/// <param name="PillAge">A lower bound for the age of that pill.</param>
[Wire(5, 5), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record AbsenceReport(
    ViewId View, NodeId Node, TimeSpan WithoutLease, bool HasPill, TimeSpan PillAge) : Message
{
    /// <summary>The protocol level since which members understand it.</summary>
    public const int Level = FeatureLevel.AbsenceReports;

    public override Channel Channel => Channel.Reliable;

    // The bounds keep sums of these times from overflowing.
    internal override bool IsPlausible => Math.Max(WithoutLease.Ticks, PillAge.Ticks) < long.MaxValue / 4
        && Math.Min(WithoutLease.Ticks, PillAge.Ticks) > long.MinValue / 4;
}

/// <summary>The timer that adds another period to the time for which a lost node has been absent.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AbsenceDue(long Id) : Alarm;
