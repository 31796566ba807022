namespace Ocf.Nodes;

/// <summary>The result of the quorum chain for a set of nodes, and the rule that ended the chain.</summary>
/// <remarks>
/// This folder holds the values from which quorum is decided. An <c>Electorate</c> has the voters and the rules, and
/// gives a <see cref="QuorumVerdict"/> for a set of nodes. <c>ElectorateHistory</c> lists the electorates under which a
/// view must win, and <c>ViewElectorates</c> combines the members' reports. <c>DiskTags</c> and <c>WitnessAddress</c>
/// encode the witness.
/// </remarks>
internal readonly record struct QuorumVerdict(QuorumOutcome Outcome, DecidingRule Rule)
{
    public bool IsLost => Outcome == QuorumOutcome.Lost;

    public static QuorumVerdict FromResult(bool isWon, DecidingRule rule) =>
        new(isWon ? QuorumOutcome.Won : QuorumOutcome.Lost, rule);
}

/// <summary>The result of the quorum rules for a set of nodes, ordered from worst to best.</summary>
internal enum QuorumOutcome
{
    Lost,
    NeedsWitness,
    Won,
}

/// <summary>The quorum rules, in the order of the chain.</summary>
internal enum DecidingRule
{
    Majority,
    PlugIn,
    AutoTieBreaker,
    Witness,
}
