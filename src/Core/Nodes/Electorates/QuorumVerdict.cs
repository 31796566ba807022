namespace Ocf.Nodes;

/// <summary>Whether a set of nodes has quorum, and which rule has decided that.</summary>
/// <remarks>
/// <c>Electorate.Decide</c> returns this verdict. It tries the rules in the order of <see cref="DecidingRule"/>: more
/// than half of the votes win, and the later rules break a tie. As an exception, a witness can be configured to decide
/// whenever some voters are absent.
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
    /// <summary>The nodes have quorum only if the witness votes for them.</summary>
    NeedsWitness,
    Won,
}

/// <summary>The quorum rules, in the order in which they are tried.</summary>
internal enum DecidingRule
{
    Majority,
    PlugIn,
    AutoTieBreaker,
    Witness,
}
