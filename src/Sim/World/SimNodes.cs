using System.Collections;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>The machines of a world, indexed by node number. Enumeration skips unused numbers.</summary>
internal sealed class SimNodes : IEnumerable<SimNode>
{
    private readonly SimNode[] _all;
    private readonly SimNode?[] _byNumber;

    public SimNodes(NodeSet nodes, Func<NodeId, SimNode> create)
    {
        _byNumber = new SimNode?[nodes.IndexLimit];
        _all = new SimNode[nodes.Count];
        var count = 0;
        foreach (var node in nodes)
        {
            var machine = create(node);
            _byNumber[node.Index] = machine;
            _all[count] = machine;
            count++;
        }
    }

    /// <summary>The highest node number plus one, which is the length of an array indexed by number.</summary>
    public int Length => _byNumber.Length;

    public SimNode this[int number] =>
        _byNumber[number] ?? throw new InvariantViolation($"no node has the number {number}");

    /// <summary>Returns a random member whose daemon runs; null if there is none.</summary>
    public SimNode? PickRunningMember(RandomSource random)
    {
        var runningCount = _all.Count(IsRunningMember);
        return runningCount == 0 ? null : _all.Where(IsRunningMember).ElementAt((int)random.Below(runningCount));
    }

    public ReadOnlySpan<SimNode>.Enumerator GetEnumerator() => ((ReadOnlySpan<SimNode>)_all).GetEnumerator();

    IEnumerator<SimNode> IEnumerable<SimNode>.GetEnumerator() => ((IEnumerable<SimNode>)_all).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => _all.GetEnumerator();

    private static bool IsRunningMember(SimNode node) => node.Stack is { Context.IsRemote: false };
}
