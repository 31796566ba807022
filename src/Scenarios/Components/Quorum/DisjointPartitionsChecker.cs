using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Checks for split brain: any two views that their nodes consider quorate must share at least one member. Any two
/// majorities overlap, so the views need not be observed at the same instant.
/// </summary>
/// <remarks>
/// Two disjoint quorate views are allowed in these cases:
/// <list type="number">
/// <item>
/// The views are the halves of a pair, that is, of a two-node cluster. Each half has quorum by design, and fencing
/// decides which one acts. The check is then that the nodes do not both consider the other off.
/// </item>
/// <item>
/// A quorum rule, such as a witness, has passed quorum on from one view to the other. If
/// <see cref="QuorumSuccessionChecker"/> finds a chain of overlapping quorate views between the two, the earlier view
/// is merely outdated.
/// </item>
/// </list>
/// </remarks>
internal sealed class DisjointPartitionsChecker(ITruth truth) : IChecker
{
    private readonly QuorumSuccessionChecker _succession = new(truth);

    public Aspect Judges => Aspect.Views;

    public bool IsExercised { get; private set; }

    /// <summary>Returns a description of a violation, or null if the invariant holds.</summary>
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

    /// <summary>
    /// Judges two nodes that both have quorum, in views without a common member. Returns a description of the split
    /// brain, or null if the case is allowed.
    /// </summary>
    private string? CheckDisjointViews(NodeId left, View leftView, NodeId right, View rightView)
    {
        var isPair = AreHalvesOfPair(leftView, rightView) || AreHalvesOfPair(rightView, leftView);
        var isFencedPair = isPair && truth.Cluster.Properties is { FencingEnabled: true, StartupFencing: true };
        // Only the simulator knows whom a node considers off. In the lab the call returns null, and notes the skip.
        if (isFencedPair
            && truth.GetSimulatorTruthOrSkip("that only one half of a pair takes the other for off") is { } simulator)
        {
            if (!MayActAlone(simulator, left, right) || !MayActAlone(simulator, right, left)) return null;
            return $"{truth.Cluster.NamesOf(NodeSet.Of(left) + right)} both have quorum, and each takes the "
                + "other for off";
        }

        // A pair that could not be judged by its fencing above may be exempt from the invariant.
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
    /// Returns whether the views are the two halves of a two-node cluster, according to the revision of the cluster
    /// file by which <paramref name="view"/> counts its votes. That revision may be outdated. For example, the pair n1
    /// and n2 has grown by n3, but n1 is still quorate alone by the old revision. The view of n2 and n3 is then not the
    /// other half of a pair.
    /// </summary>
    private bool AreHalvesOfPair(View view, View other)
    {
        var cluster =
            truth.GetSimulatorTruthOrSkip("the votes by which each view counts")?.VotesOf(view) ?? truth.Cluster;
        // The predictor models the quorum rules, and knows whether two-node may be in effect. It exists only if the
        // cluster has had zones or quorum rules. Without it, the configured two-node option decides.
        var predictor = truth.Exemptions.Quorums.ExpectedWinners;
        var mayBePair = predictor?.MayBeTwoNode ?? (cluster.Quorum.TwoNode || truth.Cluster.Quorum.TwoNode);
        if (!mayBePair) return false;
        var isOtherViewConfigured = cluster.MemberNodes.Contains(other.Nodes - truth.RemoteNodes);
        var membersOfBothViews = (view.Nodes | other.Nodes) - truth.RemoteNodes;
        return isOtherViewConfigured && membersOfBothViews.Count == 2;
    }
}
