using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Checks that any two views that their nodes consider quorate share at least one member. Any two majorities overlap,
/// so the views need not be observed at the same instant. A two-node cluster cannot guarantee this and relies on
/// fencing instead, so there at most one node may consider the other off. Where a rule moves quorum,
/// <see cref="QuorumSuccessionChecker"/> decides which view is outdated.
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
                if (right.Index <= left.Index || !truth.Quorate(right)) continue;
                if (truth.ViewOf(right) is not { } rightView || leftView.Nodes.Overlaps(rightView.Nodes)) continue;
                var isPair = AreHalvesOfPair(leftView, rightView) || AreHalvesOfPair(rightView, leftView);
                if (isPair && truth.Cluster.Properties is { FencingEnabled: true, StartupFencing: true }
                    && truth.GetSimulatorTruthOrSkip("that only one half of a pair takes the other for off")
                        is { } exact)
                {
                    if (!MayActAlone(exact, left, right) || !MayActAlone(exact, right, left)) continue;
                    return $"{truth.Cluster.NamesOf(NodeSet.Of(left) + right)} both have quorum, and each takes the "
                        + "other for off";
                }

                if (SplitPairExemption.Excuses(truth, isPair)) continue;
                if (_succession.AreConnected(leftView, rightView)) continue;
                return $"{truth.Cluster.NameOf(left)} is quorate with {truth.Cluster.NamesOf(leftView.Nodes)}, and "
                    + $"{truth.Cluster.NameOf(right)} with {truth.Cluster.NamesOf(rightView.Nodes)}";
            }
        }

        return null;
    }

    /// <summary>
    /// Returns whether one node of a pair may act for the cluster: it considers its peer off, and is not fenced itself.
    /// </summary>
    private static bool MayActAlone(IServiceTruth exact, NodeId node, NodeId peer) =>
        exact.KnownOffOn(node).Contains(peer) && !exact.Fenced(node) && exact.HasStorage(node) && !exact.IsLetGo(node);

    /// <summary>
    /// Returns whether the views are the two halves of a two-node cluster. A view may count votes by an earlier cluster
    /// file. One node of a pair that is quorate beside a majority does not qualify, and is never exempt.
    /// </summary>
    private bool AreHalvesOfPair(View view, View other)
    {
        var cluster =
            truth.GetSimulatorTruthOrSkip("the votes by which each view counts")?.VotesOf(view) ?? truth.Cluster;
        var mayBePair =
            truth.Exemptions.Quorums.ExpectedWinners?.MayBeTwoNode
                ?? (cluster.Quorum.TwoNode || truth.Cluster.Quorum.TwoNode);
        return mayBePair
            && cluster.MemberNodes.Contains(other.Nodes - truth.RemoteNodes)
            && ((view.Nodes | other.Nodes) - truth.RemoteNodes).Count == 2;
    }
}
