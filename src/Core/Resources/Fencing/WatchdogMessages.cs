using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>What one node (the observer) knows about a node's watchdog, possibly its own.</summary>
/// <remarks>
/// Waiting for a lost node's watchdog proves a reset only if the node had armed it. So each incarnation reports what it
/// has armed. An incarnation whose cluster file may have had a different watchdog is "in doubt" until it has reported.
/// </remarks>
/// <param name="Configured">The watchdog's settings in the observer's cluster file.</param>
/// <param name="Doubted">
/// The number of the last incarnation that may have run with a different watchdog, or with none.
/// </param>
/// <param name="Incarnation">The number of the last incarnation that has reported its watchdog; zero for none.</param>
/// <param name="Armed">
/// The settings that <paramref name="Incarnation"/> reported as armed; the default value if that incarnation could not
/// open the device.
/// </param>
/// <param name="Seen">For a remote node: the number of its last incarnation in a view of the observer.</param>
/// <param name="Compared">
/// For a remote node, whose heartbeats name its watchdog: the number of the last incarnation for which a member has
/// compared that watchdog with <paramref name="Configured"/>. An incarnation is in doubt until then.
/// </param>
[Wire]
internal readonly partial record struct WatchdogFact(
    NodeId Node, WatchdogTerms Configured, ulong Doubted, ulong Incarnation, WatchdogTerms Armed,
    [Since(FeatureLevel.RemoteWatchdogs)] ulong Seen = 0, [Since(FeatureLevel.RemoteWatchdogs)] ulong Compared = 0);

/// <summary>
/// Carries all that the sender knows about watchdogs. It is sent on three occasions: in each new view (before the
/// <see cref="OffNotice"/>), after the sender has armed its watchdog, and when a node comes back into contact. A
/// cluster that has never had a watchdog sends none.
/// </summary>
[Wire(5, 12), Since(FeatureLevel.ArmedWatchdogs)]
internal sealed partial record WatchdogNotice(
    ViewId View, [Max(NodeSet.Capacity)] IReadOnlyList<WatchdogFact> Facts) : Message
{
    public override Channel Channel => Channel.Reliable;

    // The bound keeps sums of timeouts from overflowing.
    internal override bool IsPlausible => Facts.All(each => each.Armed.Timeout.Ticks is >= 0 and < long.MaxValue / 4);
}

/// <summary>One record for each node that has, or has had, a watchdog.</summary>
[Wire(5, 41), Since(FeatureLevel.ArmedWatchdogs)]
internal sealed partial record WatchdogRecord(WatchdogFact Fact) : Record
{
    public override ulong Key => Fact.Node.Index;
}
