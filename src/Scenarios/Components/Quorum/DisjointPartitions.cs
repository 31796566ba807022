using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Checks that any two views that their nodes consider quorate share at least one member. Any two majorities overlap,
/// so the views need not be observed at the same instant. A two-node cluster cannot guarantee this and relies on
/// fencing instead, so there at most one node may consider the other off. Where a rule moves quorum,
/// <see cref="QuorumSuccession"/> decides which view is outdated.
/// </summary>
internal sealed class DisjointPartitions(ITruth truth) : IChecker
{
    private readonly QuorumSuccession _succession = new(truth);

    public Aspect Judges => Aspect.Views;

    public bool IsExercised { get; private set; }

    public string? Look()
    {
        if (_succession.Check() is { } offence) return offence;
        foreach (var left in truth.Cluster.AllNodes)
        {
            if (!truth.Quorate(left) || truth.ViewOf(left) is not { } one) continue;
            IsExercised = true;
            foreach (var right in truth.Cluster.AllNodes)
            {
                if (right.Index <= left.Index || !truth.Quorate(right)) continue;
                if (truth.ViewOf(right) is not { } other || one.Nodes.Overlaps(other.Nodes)) continue;
                var isPair = SplitsPair(one, other) || SplitsPair(other, one);
                if (isPair && truth.Cluster.Properties is { FencingEnabled: true, StartupFencing: true }
                    && truth.ExactFor("that only one half of a pair takes the other for off") is { } exact)
                {
                    if (!HasMandate(exact, left, right) || !HasMandate(exact, right, left)) continue;
                    return $"{truth.Cluster.NamesOf(NodeSet.Of(left) + right)} both have quorum, and each takes the "
                        + "other for off";
                }

                if (SplitPairExemption.Excuses(truth, isPair)) continue;
                if (_succession.Connects(one, other)) continue;
                return $"{truth.Cluster.NameOf(left)} is quorate with {truth.Cluster.NamesOf(one.Nodes)}, and "
                    + $"{truth.Cluster.NameOf(right)} with {truth.Cluster.NamesOf(other.Nodes)}";
            }
        }

        return null;
    }

    /// <summary>
    /// Returns whether one node of a pair may act for the cluster: it considers its peer off, and is not fenced itself.
    /// </summary>
    private static bool HasMandate(IServiceTruth exact, NodeId node, NodeId peer) =>
        exact.KnownOffOn(node).Contains(peer) && !exact.Fenced(node) && exact.HasStorage(node) && !exact.IsLetGo(node);

    /// <summary>
    /// Returns whether the views are the two halves of a two-node cluster. A view may count votes by an earlier cluster
    /// file. One node of a pair that is quorate beside a majority does not qualify, and is never exempt.
    /// </summary>
    private bool SplitsPair(View one, View other)
    {
        var cluster = truth.ExactFor("the votes by which each view counts")?.VotesOf(one) ?? truth.Cluster;
        var mayBePair =
            truth.Exemptions.Quorums.Winners?.MayBePair ?? (cluster.Quorum.TwoNode || truth.Cluster.Quorum.TwoNode);
        return mayBePair
            && cluster.MemberNodes.Contains(other.Nodes - truth.RemoteNodes)
            && ((one.Nodes | other.Nodes) - truth.RemoteNodes).Count == 2;
    }
}
