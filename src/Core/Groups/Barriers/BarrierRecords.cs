using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The rules of a barrier, at which clients (its "parties") wait for each other. All parties must specify the same
/// rules. <see cref="JoinBarrier"/> explains the fields.
/// </summary>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct BarrierRules(BarrierParties Parties, int Count, NodeSet Nodes, PartyLoss OnLoss);

/// <summary>The state of a barrier, as stored in the replicated state.</summary>
/// <param name="Created">The revision of the replicated state that created the barrier.</param>
/// <param name="Generation">The number of the current round of waiting, from one. A barrier is reusable.</param>
/// <param name="Rules">The rules that the first party specified.</param>
/// <param name="Count">
/// How many parties to wait for: the count in the rules, minus the lost parties that the barrier no longer waits for.
/// </param>
/// <param name="Nodes">
/// The nodes to wait for: the nodes in the rules, minus the lost nodes that the barrier no longer waits for.
/// </param>
/// <param name="Begun">The revision at which the first party entered this round; zero before that.</param>
/// <param name="Condemned">
/// The nodes that are being fenced because their parties did not arrive in time. No party is released before they are
/// off.
/// </param>
/// <param name="Accuser">The id of the party whose timeout requested that fencing; zero for none.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record BarrierHead(
    BarrierRules Rules,
    ulong Created,
    ulong Generation,
    int Count,
    NodeSet Nodes,
    ulong Begun = 0,
    NodeSet Condemned = default,
    ulong Accuser = 0);

/// <summary>The state of one party of a barrier, as stored in the replicated state.</summary>
/// <param name="Arrival">What the party specified when it entered; null while it is not waiting.</param>
/// <param name="Request">The request by which the party has entered.</param>
/// <param name="Entered">The revision of that request.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record PartyEntry(
    BarrierArrival? Arrival = null, ProgramCall Request = default, ulong Entered = 0);
