using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Checks that any two views that their nodes consider quorate share at least one member. Any two majorities overlap,
/// so the views need not be observed at the same instant. A two-node cluster cannot guarantee this and relies on
/// fencing instead, so there at most one node may consider the other off. Some quorum rules, such as a witness, can
/// pass quorum on to a disjoint view. That is allowed if <see cref="QuorumSuccessionChecker"/> finds a chain of
/// overlapping quorate views between the two, because the earlier one is then merely outdated.
/// </summary>
internal sealed class DisjointPartitionsChecker(ITruth truth) : IChecker
{
    private readonly QuorumSuccessionChecker _succession = new(truth);

    public Aspect Judges => Aspect.Views;

    public bool IsExercised { get; private set; }

    public string? Look()
    {
        if (_succession.Check() is { } violation) return violation;
        foreach (var left in truth.Cluster.AllNodes)
        {
            if (!truth.Quorate(left) || truth.ViewOf(left) is not { } leftView) continue;
            IsExercised = true;
            foreach (var right in truth.Cluster.AllNodes)
            {
                // Compare each two nodes only once.
                if (right.Index <= left.Index || !truth.Quorate(right)) continue;
                if (truth.ViewOf(right) is not { } rightView || leftView.Nodes.Overlaps(rightView.Nodes)) continue;
                if (CheckDisjointViews(left, leftView, right, rightView) is { } splitBrain) return splitBrain;
            }
        }

        return null;
    }

    /// <summary>Judges two nodes that both have quorum, in views without a common member.</summary>
    private string? CheckDisjointViews(NodeId left, View leftView, NodeId right, View rightView)
    {
        var isPair = AreHalvesOfPair(leftView, rightView) || AreHalvesOfPair(rightView, leftView);
        var isFencedPair = isPair && truth.Cluster.Properties is { FencingEnabled: true, StartupFencing: true };
        if (isFencedPair
            && truth.GetSimulatorTruthOrSkip("that only one half of a pair takes the other for off") is { } simulator)
        {
            if (!MayActAlone(simulator, left, right) || !MayActAlone(simulator, right, left)) return null;
            return $"{truth.Cluster.NamesOf(NodeSet.Of(left) + right)} both have quorum, and each takes the "
                + "other for off";
        }

        if (SplitPairExemption.Excuses(truth, isPair)) return null;
        if (_succession.AreConnected(leftView, rightView)) return null;
        return $"{truth.Cluster.NameOf(left)} is quorate with {truth.Cluster.NamesOf(leftView.Nodes)}, and "
            + $"{truth.Cluster.NameOf(right)} with {truth.Cluster.NamesOf(rightView.Nodes)}";
    }

    /// <summary>
    /// Returns whether one node of a pair may act for the cluster: it considers its peer off, and has itself neither
    /// been fenced, nor lost its storage, nor left.
    /// </summary>
    private static bool MayActAlone(IServiceTruth simulator, NodeId node, NodeId peer) =>
        simulator.KnownOffOn(node).Contains(peer) && !simulator.Fenced(node) && simulator.HasStorage(node)
            && !simulator.IsLetGo(node);

    /// <summary>
    /// Returns whether the views are the two halves of a two-node cluster. This is judged by the revision of the
    /// cluster file with which <paramref name="view"/> counts its votes, which may be outdated. Suppose that a pair has
    /// grown, and that one of its nodes is still quorate alone. A majority of the larger cluster is not its other half.
    /// </summary>
    private bool AreHalvesOfPair(View view, View other)
    {
        var cluster =
            truth.GetSimulatorTruthOrSkip("the votes by which each view counts")?.VotesOf(view) ?? truth.Cluster;
        // ExpectedWinners predicts which nodes get quorum. It is null unless the cluster has had zones or quorum rules.
        var predictor = truth.Exemptions.Quorums.ExpectedWinners;
        var mayBePair = predictor?.MayBeTwoNode ?? (cluster.Quorum.TwoNode || truth.Cluster.Quorum.TwoNode);
        if (!mayBePair) return false;
        var isOtherViewConfigured = cluster.MemberNodes.Contains(other.Nodes - truth.RemoteNodes);
        var membersOfBothViews = (view.Nodes | other.Nodes) - truth.RemoteNodes;
        return isOtherViewConfigured && membersOfBothViews.Count == 2;
    }
}
