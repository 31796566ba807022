using Ocf.Configuration;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a quorum or a vote that is counted by the previous votes while a change has not reached all members.
/// </summary>
internal static class VotesInTransitionExemption
{
    public static Exemption Definition { get; } = new(
        "votes-in-transition",
        "A change of nodes, votes or quorum rules has not reached all members, and some count a quorum or a vote by "
        + "the former ones.");

    /// <summary>
    /// Excuses, for invariant S3 (single-dc), a quorum that is valid by a cluster file still in use. A file is in use
    /// until a view with a later one has settled, and for as long as a member still has it.
    /// </summary>
    public static bool ExcusesQuorum(IServiceTruth truth, View view, Func<ClusterConfiguration, bool> givesQuorum) =>
        view.Members.Select(each => truth.FileOn(each.Node))
            .Concat(truth.Exemptions.Quorums.ExpectedWinners?.Files ?? [])
            .Any(givesQuorum)
        && truth.Exempts(Definition);

    /// <summary>
    /// Excuses, for invariant S10 (vote-agreement), a count of votes that is correct by another configuration of the
    /// run.
    /// </summary>
    public static bool ExcusesCount(ITruth truth, Func<ClusterConfiguration, bool> isRight) =>
        truth is IServiceTruth exact && exact.Configurations.Any(isRight) && truth.Exempts(Definition);
}
