using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Makes a client a party (participant) of a barrier for as long as this request stays open. The first party creates
/// the barrier, and the others must specify the same rules. A barrier is reusable, and each round is a generation.
/// </summary>
/// <param name="Count">With <see cref="BarrierParties.Count"/>: how many parties a generation has.</param>
/// <param name="Nodes">
/// With <see cref="BarrierParties.Nodes"/>: the names of the nodes that must each have a party.
/// </param>
[Wire(25, 16), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record JoinBarrier(
    [Max(SessionLimits.Name)] string Barrier,
    BarrierParties Parties,
    int Count,
    [Max(NodeSet.Capacity, 255)] IReadOnlyList<string> Nodes,
    PartyLoss OnLoss) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>Which parties a generation waits for.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum BarrierParties
{
    /// <summary>A fixed number of parties, taken in the order in which they enter.</summary>
    Count,

    /// <summary>All parties that had joined when the first one entered.</summary>
    Joined,

    /// <summary>One party on each of the listed nodes.</summary>
    Nodes,
}

/// <summary>What happens when a party dies or loses its node, or a node of the barrier is no member.</summary>
public enum PartyLoss
{
    /// <summary>The barrier breaks for all parties.</summary>
    Break,

    /// <summary>The others go on without the party, until another one joins in its place.</summary>
    Shrink,

    /// <summary>The others wait for another party in its place.</summary>
    Wait,
}

/// <summary>A party has reached the barrier. The last answer says whether it may go on.</summary>
/// <param name="Party">Identifies the party, by the call number of its <see cref="JoinBarrier"/> request.</param>
[Wire(25, 17), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record EnterBarrier(ulong Party, BarrierArrival Arrival) : ClientRequest
{
    public override ClientAccess Needs =>
        Arrival.OnTimeout == BarrierTimeout.Fence ? ClientAccess.Administer : ClientAccess.Use;
}

/// <summary>
/// A party stops waiting. The last answer to its <see cref="EnterBarrier"/> request tells whether the party has
/// withdrawn, or had already been released. A client can also withdraw by cancelling that request, but then it never
/// learns whether it had been released.
/// </summary>
/// <param name="Entry">The call number of the party's <see cref="EnterBarrier"/> request.</param>
[Wire(25, 19), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record WithdrawFromBarrier(ulong Entry) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>
/// The node has accepted the withdrawal. The outcome comes as the last answer to the <see cref="EnterBarrier"/>.
/// </summary>
[Wire(25, 20), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record WithdrawalTaken : ClientAnswer;

/// <summary>What a party specifies when it enters a barrier.</summary>
/// <param name="Text">The text that the other parties receive with the release.</param>
/// <param name="Timeout">How long the party waits, at most a day; absent for no limit.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record BarrierArrival(
    [Max(SessionLimits.Text)] string Text, TimeSpan? Timeout = null, BarrierTimeout OnTimeout = default);

/// <summary>What happens when a party has waited for its whole timeout.</summary>
public enum BarrierTimeout
{
    /// <summary>The party is not counted any more. The others go on waiting.</summary>
    Withdraw,

    /// <summary>The barrier breaks for all parties.</summary>
    Break,

    /// <summary>
    /// The nodes of the stragglers (the parties that have not entered) are fenced. The others are released once those
    /// nodes are known to be off.
    /// </summary>
    Fence,
}

/// <summary>The answer that tells a party of its join, its release or another event at the barrier.</summary>
/// <param name="Barrier">The revision that created the barrier. It distinguishes barriers of the same name.</param>
/// <param name="Generation">Counts from one.</param>
/// <param name="Party">The id of the party that receives this answer.</param>
/// <param name="Parties">
/// For a release: the parties in the order in which they entered. The first is the serial party, which POSIX barriers
/// single out in each generation.
/// </param>
/// <param name="Nodes">The nodes of the lost parties, or of the stragglers as far as these are known.</param>
[Wire(25, 18), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record BarrierTold(
    BarrierOutcome Outcome,
    ulong Barrier,
    ulong Generation,
    ulong Party,
    [Max(SessionLimits.Programs)] IReadOnlyList<BarrierParty> Parties,
    [Max(NodeSet.Capacity, 255)] IReadOnlyList<string> Nodes) : ClientAnswer;

/// <summary>The event that a <see cref="BarrierTold"/> reports.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum BarrierOutcome
{
    Joined,
    Released,

    /// <summary>This party has timed out or withdrawn, and was not counted. It can enter again.</summary>
    Withdrawn,

    /// <summary>The client must request the fencing of the stragglers' nodes. Another answer follows.</summary>
    Fence,

    /// <summary>The barrier is broken and gone, because a party was lost.</summary>
    PartyLost,

    /// <summary>The barrier is broken and gone, because the timeout of a party was over.</summary>
    TimedOut,
}

/// <summary>One party of a released generation.</summary>
/// <param name="Id">The party's id, unique across all barriers.</param>
/// <param name="Text">The text that the party gave when it entered.</param>
[Wire]
public readonly partial record struct BarrierParty(
    ulong Id, [Max(255)] string Node, [Max(SessionLimits.Text)] string Text);
