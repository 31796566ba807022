using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>What all parties of a barrier must name alike (<see cref="JoinBarrier"/>).</summary>
[Wire]
public readonly partial record struct BarrierRules(BarrierParties Parties, int Count, NodeSet Nodes, PartyLoss OnLoss);

/// <summary>What the replicated state keeps of a barrier.</summary>
/// <param name="Count">That of the rules, less the parties that the barrier has shrunk by.</param>
/// <param name="Nodes">Those of the rules, less the nodes that the barrier has shrunk by.</param>
/// <param name="Begun">The revision at which the first party entered this generation; zero before that.</param>
/// <param name="Condemned">The nodes of stragglers. No party is released before they are off.</param>
/// <param name="Accuser">The party that has them fenced.</param>
[Wire]
public sealed partial record BarrierHead(
    BarrierRules Rules,
    ulong Created,
    ulong Generation,
    int Count,
    NodeSet Nodes,
    ulong Begun = 0,
    NodeSet Condemned = default,
    ulong Accuser = 0);

/// <summary>What the replicated state keeps of a party.</summary>
/// <param name="Arrival">Absent while the party does not wait.</param>
/// <param name="Request">The request by which it has entered.</param>
/// <param name="Entered">The revision of that request.</param>
[Wire]
public sealed partial record PartyEntry(
    BarrierArrival? Arrival = null, ProgramCall Request = default, ulong Entered = 0);
