using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Monitoring;

/// <summary>
/// Subscribes to the changes that this node observes. The node answers at once from its history, then with each change,
/// and at least every second. It needs neither quorum nor a disk. If a node already has 64 subscriptions, a further one
/// gets the history and then ends.
/// </summary>
/// <param name="Incarnation">
/// The node's incarnation that <c>After</c> refers to. If the node is in another, it sends its whole history.
/// </param>
/// <param name="After">The sequence number of the last change that the client has.</param>
[Wire(44, 0), Since(3)]
internal sealed partial record WatchChanges(ulong Incarnation, long After) : ClientRequest
{
    internal override bool IsUnrestrictedForMonitor => true;

    public static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(1);
}

/// <summary>One answer to <see cref="WatchChanges"/>: the next changes, or none if it is only a heartbeat.</summary>
/// <param name="PreviousIncarnation">Zero if the node has started on an empty store.</param>
/// <param name="Missed">The number of changes before these that are no longer kept.</param>
/// <param name="Last">
/// The sequence number after which to resume. It also counts changes that the user may not see.
/// </param>
[Wire(44, 1), Since(3)]
internal sealed partial record ChangeBatch(
    [Max(MemberTold.MaxName)] string Node, int NodeNumber, ulong Incarnation, ulong PreviousIncarnation, long Missed,
    long Last, [Max(ChangeBatch.MaxChanges)] IReadOnlyList<Change> Changes) : ClientAnswer
{
    /// <summary>The number of changes of maximum size that fit in a frame.</summary>
    public const int MaxChanges = 100;

    internal override bool IsObservation => true;
}

/// <summary>Asks for the <see cref="Inventory"/>. Answered at once, by this node alone.</summary>
/// <param name="Known">
/// The version from an earlier answer. The actions are omitted if they have not changed since.
/// </param>
[Wire(44, 2), Since(3)]
internal sealed partial record GetInventory([Since(5)] ActionsVersion? Known = null) : HostedRequest;

/// <summary>
/// The version of a node's list of actions. It differs whenever the actions of an <see cref="InventoryPart"/> do, so a
/// client can avoid fetching them again.
/// </summary>
[Wire, Since(5)]
internal sealed partial record ActionsVersion(ulong Incarnation, long Changes);

/// <summary>One of the answers to a <see cref="GetInventory"/>.</summary>
/// <param name="Inventory">Set only in the first part.</param>
/// <param name="Actions">Oldest first: the last 1,000, and the last start or promotion of each resource.</param>
/// <param name="Preferences">The positive scores of the configuration that name a node; bans are in the status.</param>
/// <param name="Version">The version of the actions. Set only in the first part.</param>
[Wire(44, 3), Since(3)]
internal sealed partial record InventoryPart(
    Inventory? Inventory, [Max(InventoryPart.MaxActions)] IReadOnlyList<ActionSummary> Actions,
    [Max(InventoryPart.MaxPreferences)] IReadOnlyList<Resources.LocationSummary> Preferences,
    [Since(5)] ActionsVersion? Version = null) : ClientAnswer
{
    public const int MaxActions = 200;
    public const int MaxPreferences = 400;

    internal override bool IsObservation => true;
}

/// <summary>
/// Asks for the IP addresses that this node uses for the node with the given number. Answered at once, by this node
/// alone.
/// </summary>
[Wire(44, 4), Since(FeatureLevel.Addresses)]
internal sealed partial record GetAddresses([Max(NodeSet.Capacity - 1)] int Number) : HostedRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;
}

/// <summary>The answer to a <see cref="GetAddresses"/>.</summary>
/// <param name="Addresses">
/// One address for each network, ending at the first network in which the node's host name has not resolved.
/// </param>
[Wire(44, 5), Since(FeatureLevel.Addresses)]
internal sealed partial record AddressesTold(
    [Max(Configuration.ClusterConfiguration.MaxNetworks, 64)] IReadOnlyList<string> Addresses) : ClientAnswer
{
    internal override bool IsObservation => true;
}

/// <summary>Posted through the host when there are changes that the watching clients have not been sent.</summary>
/// <remarks>
/// This folder holds the data and the requests of monitoring. A monitor follows each <c>Change</c> with
/// <c>WatchChanges</c>, and reads the <c>Inventory</c> with <c>GetInventory</c>. In the subfolders,
/// <c>ChangeRecorder</c> records the changes and <c>MonitoringService</c> serves them.
/// </remarks>
internal sealed record ChangesRecorded : Event;
