using Ocf.Changes;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Recognises each <see cref="Transition"/> from the events of a node. A transition is a short moment in a protocol,
/// such as a vote or a commit. A scenario's condition can name one, to inject a fault at exactly that moment.
/// </summary>
/// <remarks>
/// Only the kinds that a condition has asked for are reported. A run has thousands of commits, and each report makes
/// the simulator evaluate the conditions again, which costs time and keeps the run from ending.
/// </remarks>
internal sealed class TransitionDetector(World world)
{
    // By kind of transition: the nodes on which it is occurring in this instant.
    private readonly NodeSet[] _nodesByKind = new NodeSet[Transition.All.Count];

    // One bit for each kind of transition that a condition has asked for since that kind last occurred.
    private int _requestedKinds;

    /// <summary>Returns the nodes that are in this transition now, and asks for its next occurrence.</summary>
    public NodeSet NodesAt(Transition transition)
    {
        _requestedKinds |= 1 << transition.Index;
        return _nodesByKind[transition.Index];
    }

    /// <summary>Records an event that a component of the node receives or raises.</summary>
    public void OnEvent(NodeId node, Event @event)
    {
        if (_requestedKinds == 0 || Classify(@event) is not { Index: var index }) return;
        var kindBit = 1 << index;
        if ((_requestedKinds & kindBit) == 0) return;
        _requestedKinds &= ~kindBit;
        _nodesByKind[index] += node;
        // Make the simulator evaluate the scenario's conditions again.
        world.Truth.ChangedAspects |= Aspect.Scenario;
    }

    /// <summary>
    /// Clears the recorded transitions once the conditions have been evaluated, because a transition lasts only an
    /// instant.
    /// </summary>
    public void Clear() => Array.Clear(_nodesByKind);

    private static Transition? Classify(Event @event) => @event switch
    {
        ViewInstalled => Transition.View,
        Propose or Accept or VoteWanted or VoteGranted => Transition.Vote,
        StateApplied => Transition.Commit,
        RevisionPrepared or RevisionInstalled => Transition.Change,
        RunAction { Action: AgentAction.Promote or AgentAction.Demote } => Transition.Promotion,
        LocksDecided or LeaseChanged or TicketLeasesChanged => Transition.Grant,
        NodeLeaving or LeftCluster or ResourcesLeftRunning { Instances: not null } => Transition.Detach,
        FenceBegun or PowerReply { Outcome: PowerOutcome.Off } => Transition.Fencing,
        _ => null,
    };
}
