using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Which nodes <c>action: reboot</c> leaves off (paper 4.4.3). A fault that outlasts a reboot, such as a bad cable,
/// would have its node join and be fenced without end, and each round holds up the others. So a node that is fenced
/// soon after its return from a fencing does not get its power back (a-node-with-lossy-links-is-rebooted-only-once).
/// </summary>
/// <remarks>
/// Every member keeps count, because any may execute the next order. One that has forgotten reboots the node once more.
/// </remarks>
internal sealed class RebootLimit
{
    private const int ProbationMinutes = 10;

    /// <summary>For the fencing history.</summary>
    public static readonly string Explanation =
        $"off, and not rebooted: it was fenced again within {ProbationMinutes} minutes of its return";

    // By node. It counts from the return, because a server may take as long to boot.
    private Instant?[] _probationUntil = [];
    private NodeSet _fenced;
    private NodeSet _leftOff;

    public IEnumerable<string> WarningsIn(ClusterConfiguration configuration)
    {
        foreach (var node in _leftOff & configuration.AllNodes)
            yield return $"has left {configuration.NameOf(node)} off, which was fenced again within "
                + $"{ProbationMinutes} minutes of its return; fix the cause that 'ocf fence history' shows, "
                + "and switch it on";
    }

    /// <param name="view">It has quorum.</param>
    public void Check(Instant now, View view, NodeSet fenced)
    {
        Invariant.That(!fenced.Overlaps(view.Nodes), fenced, view.Nodes);
        var returned = _fenced & view.Nodes;
        returned.MakeRoomIn(ref _probationUntil);
        foreach (var node in returned) _probationUntil[node.Index] = now + TimeSpan.FromMinutes(ProbationMinutes);
        (_fenced, _leftOff) = ((_fenced - returned) | fenced, _leftOff - returned);
    }

    /// <summary>It has left cleanly, perhaps to be repaired.</summary>
    public void Forgive(NodeId node)
    {
        if (node.Index < _probationUntil.Length) _probationUntil[node.Index] = null;
    }

    /// <summary>True if the target is to stay off. An operator who orders the fencing gets the reboot.</summary>
    public bool TryLeaveOff(Instant now, FenceExecute order)
    {
        if (order.Why.StartsWith(FenceAttempts.OrderedBy, StringComparison.Ordinal)) return false;
        if (_probationUntil.ElementAtOrDefault(order.Target.Index) is not { } until || now > until) return false;
        _leftOff += order.Target;
        return true;
    }
}
