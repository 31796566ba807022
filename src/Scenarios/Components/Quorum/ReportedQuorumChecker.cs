namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant S3 (single-dc: at most one partition has quorum) as far as the nodes' own reports of their views
/// allow. <see cref="SingleQuorumChecker"/> checks two more parts of S3, which need more than those reports. This
/// checker only records that those parts were not checked, in the runs to which they apply.
/// </summary>
internal sealed class ReportedQuorumChecker(ITruth truth) : IChecker
{
    private readonly DisjointPartitionsChecker _partitions = new(truth);

    public Aspect Judges => Aspect.Views;

    public bool IsExercised => _partitions.IsExercised;

    /// <summary>Returns the text of a violation, or null if there is none.</summary>
    public string? Look()
    {
        var usesWaitForAll = truth.Cluster.Quorum.Waits;
        if (usesWaitForAll) truth.RecordUnjudged("that a node which has started waits for all");
        var nodesWithoutQuorum = truth.Nodes.Where(node => truth.ViewOf(node) is not null && !truth.Quorate(node));
        if (!nodesWithoutQuorum.IsEmpty && truth.ResourceCount > 0)
            truth.RecordUnjudged("that a node without quorum starts nothing");
        return _partitions.Look();
    }
}
