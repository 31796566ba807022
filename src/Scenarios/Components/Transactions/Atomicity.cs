namespace Ocf.Scenarios;

/// <summary>
/// S8: a transaction commits in all stores or in none, and ends in all of them. Without quorum nothing is decided, nor
/// by one of two nodes that may lack what the other one knows: then a store has to wait. Transactions over the stores
/// of nodes are serialisable too.
/// </summary>
internal sealed class Atomicity(IExactTruth truth) : IChecker
{
    public static Exemption NoDecider { get; } = new(
        "no-decider",
        "A branch may stay prepared while no healthy node has quorum, or only one node of a pair.");

    public Aspect Judges => Aspect.Operators;

    public bool IsExercised => truth.Transactions.IsUsed;

    public string? Look() => truth.Transactions.Offence;

    public string? Missing()
    {
        if (truth.Transactions.InDoubt is not { } doubt) return null;
        var deciding = 0;
        foreach (var node in truth.Cluster.AllNodes)
            if (truth.IsWell(node) && truth.Quorate(node))
                deciding++;
        return deciding < (truth.Cluster.Quorum.TwoNode ? 2 : 1) && truth.Exemptions.Grant(NoDecider) ? null : doubt;
    }
}
