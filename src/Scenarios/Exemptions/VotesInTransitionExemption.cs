using Ocf.Configuration;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a cluster from the quorum invariants while a change of its votes has not reached all members. Meanwhile some
/// members rightly count by the previous cluster file, so their result may be wrong by the newest file.
/// </summary>
internal static class VotesInTransitionExemption
{
    public static Exemption Definition { get; } = new(
        "votes-in-transition",
        "A change of nodes, votes or quorum rules has not reached all members, and some count a quorum or a vote by "
        + "the former ones.");

    /// <summary>
    /// Returns whether a view's quorum is exempt from invariant S3 (single-dc), because it is valid by a cluster file
    /// that is still in use. A file is in use while a member of the view has it. It is also in use until a view with a
    /// later file has settled; <c>ExpectedWinners.Files</c> holds those files.
    /// </summary>
    public static bool ExcusesQuorum(IServiceTruth truth, View view, Func<ClusterConfiguration, bool> givesQuorum) =>
        view.Members.Select(each => truth.FileOn(each.Node))
            .Concat(truth.Exemptions.Quorums.ExpectedWinners?.Files ?? [])
            .Any(givesQuorum)
        && truth.Exempts(Definition);

    /// <summary>
    /// Returns whether a count of votes is exempt from invariant S10 (vote-agreement), because it is correct by some
    /// configuration that the run has had.
    /// </summary>
    public static bool ExcusesCount(ITruth truth, Func<ClusterConfiguration, bool> isCountCorrect) =>
        truth is IServiceTruth serviceTruth && serviceTruth.Configurations.Any(isCountCorrect)
            && truth.Exempts(Definition);
}
