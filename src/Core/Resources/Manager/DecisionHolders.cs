using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>At protocol level 1 the coordinator has every member keep the newest operator state.</summary>
[Wire(7, 4)]
public sealed partial record OperatorStateChosen(ViewId View, OperatorState State) : Message
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>The sender holds the operator state of that number, durably.</summary>
[Wire(7, 8)]
public sealed partial record OperatorStateKept(ViewId View, ulong Epoch, ulong Change) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// Protocol level 1 has no replicated state. There a decision counts once every member of the view has it in an
/// <see cref="OperatorRecord"/>. This file goes with that level.
/// </summary>
internal sealed class LevelOneDecisions(ManagerView view)
{
    // On the coordinator: the number of the state that each member is known to hold.
    private readonly (ulong, ulong)?[] _held = new (ulong, ulong)?[view.Configuration.Nodes.Count];

    public bool IsInForce => view.Current is { Level: 1 };

    public void Begin() => Array.Clear(_held);

    public void OnHeld(NodeId node, (ulong Epoch, ulong Change) number)
    {
        Invariant.That(view.IsHead && view.Members.Contains(node));
        _held[node.Index] = number;
    }

    /// <summary>Members of the view that are not known to hold that state.</summary>
    public NodeSet Behind(OperatorState state)
    {
        var behind = NodeSet.Empty;
        foreach (var node in IsInForce ? view.Members - view.Self : NodeSet.Empty)
            if (_held[node.Index] != state.Number)
                behind += node;
        return behind;
    }
}
