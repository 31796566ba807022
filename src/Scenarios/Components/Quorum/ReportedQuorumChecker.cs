namespace Ocf.Scenarios;

/// <summary>
/// Checks the part of S3 that can be judged from the nodes' reports alone. <see cref="SingleQuorumChecker"/> checks all
/// of S3.
/// </summary>
internal sealed class ReportedQuorumChecker(ITruth truth) : IChecker
{
    private readonly DisjointPartitionsChecker _partitions = new(truth);

    public Aspect Judges => Aspect.Views;

    public bool IsExercised => _partitions.IsExercised;

    public string? Look()
    {
        if (truth.Cluster.Quorum.Waits) truth.RecordUnjudged("that a node which has started waits for all");
        var nodesWithoutQuorum = truth.Nodes.Where(node => truth.ViewOf(node) is not null && !truth.Quorate(node));
        if (!nodesWithoutQuorum.IsEmpty && truth.ResourceCount > 0)
            truth.RecordUnjudged("that a node without quorum starts nothing");
        return _partitions.Look();
    }
}
