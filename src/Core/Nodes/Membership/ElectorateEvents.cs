using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The base of the messages by which the members of one view replace their electorate (the voters and quorum rules).
/// </summary>
/// <remarks>
/// An "attempt" is one proposed electorate, and is numbered within its view. The protocol, which
/// <see cref="ElectorateParticipant"/> implements, has these steps:
/// <list type="number">
/// <item>Each member sends <see cref="VoterReady"/> once its log has caught up.</item>
/// <item>The coordinator sends <see cref="ElectorateProposed"/>. Each member stores that attempt, and confirms it with
/// another <see cref="VoterReady"/>.</item>
/// <item>The coordinator sends <see cref="ElectorateCommitted"/>. The attempt is then "established": it is the only
/// electorate in force.</item>
/// </list>
/// </remarks>
internal abstract record ElectorateMessage : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>To the coordinator: the sender's log has caught up. Sent again whenever a field changes.</summary>
/// <param name="Attempt">The number of the last attempt in this view that the sender has stored.</param>
/// <param name="Identity">The identity of the witness store that the sender reaches, or zero for none.</param>
/// <param name="IsDegraded">
/// True if the sender reaches only a majority of the quorum disks. The identity then packs the tags (short ids) of the
/// disks that it reaches.
/// </param>
/// <param name="Address">See <see cref="Electorate.Address"/>.</param>
[Wire(3, 6), Since(FeatureLevel.Electorates)]
internal sealed partial record VoterReady(
    ViewId View, uint Attempt, ulong Identity, bool IsDegraded,
    [Since(FeatureLevel.WitnessAddress), Max(WitnessAddress.MaxBytes)] string Address = "") : ElectorateMessage;

/// <summary>The coordinator asks all members to store an attempt.</summary>
[Wire(3, 7), Since(FeatureLevel.Electorates)]
internal sealed partial record ElectorateProposed(ViewId View, uint Attempt, Electorate Electorate) : ElectorateMessage;

/// <summary>The coordinator announces that all members have stored the attempt, so that it is established.</summary>
[Wire(3, 8), Since(FeatureLevel.Electorates)]
internal sealed partial record ElectorateCommitted(ViewId View, uint Attempt) : ElectorateMessage;

/// <summary>
/// Tells the coordinator that the sender has stored this attempt as established. It is sent only if the attempt is a
/// handover (see <see cref="HandoverWanted"/>).
/// </summary>
[Wire(3, 9), Since(FeatureLevel.Handovers)]
internal sealed partial record HandoverStored(ViewId View, uint Attempt) : ElectorateMessage;

/// <summary>
/// Requests a handover: the members that are about to leave give the deciding vote to those that stay, so that these
/// keep quorum. Raised on the coordinator by the layer above.
/// </summary>
/// <param name="Heirs">The members that stay.</param>
internal sealed record HandoverWanted(ViewId View, NodeSet Heirs) : Event;

/// <summary>
/// Raised on the coordinator when a handover is complete: the members that stay have persisted what they need to have
/// quorum in the next view.
/// </summary>
internal sealed record HandoverDone(ViewId View) : Event;

/// <summary>
/// A node's persisted electorates. Absent in a cluster that has never had a quorum rule other than the majority or
/// <c>two-node</c>.
/// </summary>
/// <param name="Generation">The generation in which the record was written. It is void in any other.</param>
/// <param name="Known">The newest view in which the log of this node has caught up.</param>
[Wire(3, 35), Since(FeatureLevel.Electorates)]
internal sealed partial record ElectorateRecord(ulong Generation, ElectorateHistory History, ViewId Known) : Record;

/// <summary>
/// Raised on each member when the given electorate has become the only one in force; see
/// <see cref="ViewQuorum.WithEstablished"/>.
/// </summary>
internal sealed record ElectorateEstablished(ViewId View, Electorate Electorate) : Event;

/// <summary>
/// Reports that this node's log has everything that was committed before the given view. Raised only for a view with
/// electorates or required nodes, and on a node with a new disk.
/// </summary>
internal sealed record LogCaughtUp(ViewId View) : Event;

/// <summary>Raised on the coordinator when the members that could ask the witness for its vote change.</summary>
/// <param name="By">The members that have caught up in the view, and reach the enrolled witness.</param>
internal sealed record WitnessReached(ViewId View, NodeSet By) : Event;

/// <summary>
/// The timer that fires when a view has had quorum for the <c>last-man-standing-window</c>. The electorate may then
/// shrink to the members of that view.
/// </summary>
internal sealed record ShrinkDue(ViewId View) : Alarm;
