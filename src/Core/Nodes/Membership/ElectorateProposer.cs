using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>The coordinator's part of an <see cref="ElectorateChange"/>: one attempt at a time, in one view.</summary>
internal sealed class ElectorateProposer(View view)
{
    private readonly VoterReady?[] _reports = new VoterReady?[view.Nodes.IndexLimit];
    private NodeSet _awaited = view.Nodes;
    private NodeSet _reaching;
    private uint _attempt;
    private bool _isUnderWay;
    private bool _mayShrink;

    public void OnReady(NodeId from, VoterReady ready, Effects effects)
    {
        Invariant.That(view.Contains(from), view, from);
        _reports[from.Index] = ready;
        if (ready.Attempt != _attempt || !_awaited.Contains(from)) return;
        _awaited -= from;
        if (_awaited.IsEmpty && _isUnderWay) effects.Send(view.Nodes, new ElectorateCommitted(view.Id, _attempt));
    }

    public void OnShrinkDue() => _mayShrink = true;

    public void OnEstablished() => _isUnderWay = false;

    public void ReportReach(ulong enrolled, Effects effects)
    {
        var reaching = NodeSet.Empty;
        foreach (var node in view.Nodes)
            if (enrolled != 0 && _reports[node.Index] is { } report
                && (report.Identity == enrolled || report.IsDegraded))
                reaching += node;
        if (reaching != _reaching) effects.Raise(new WitnessReached(view.Id, _reaching = reaching));
    }

    public void Advance(ViewQuorum quorum, ElectorateHistory history, ClusterConfiguration cluster, Effects effects)
    {
        if (_isUnderWay || !_awaited.IsEmpty || quorum.Target is not { } wanted) return;
        if (_mayShrink) wanted = wanted.ShrunkTo(view.Nodes);

        // Members that reach different stores would enrol them by turns.
        var seen = _reports.Select(report => report?.Identity ?? 0).Where(each => each != 0).Distinct().ToArray();
        if (wanted.Witness != WitnessScope.None && seen is [var identity]) wanted = wanted with { Identity = identity };
        if (wanted.Decide(view.Nodes, cluster).IsLost || history.NextTowards(wanted) is not { } next) return;
        (_isUnderWay, _awaited) = (true, view.Nodes);
        effects.Send(view.Nodes, new ElectorateProposed(view.Id, ++_attempt, next));
    }
}
