using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Exempts a client that is still waiting because its node cannot be expected to answer.</summary>
internal static class ClientOfDegradedNodeExemption
{
    public static Exemption Definition { get; } = new(
        "client-of-degraded-node",
        "A client may still wait when the run ends, if its node is degraded or lacks good links to a majority. A "
        + "reader of a topic or queue may also wait while its node lacks quorum; L1 (`converges`) judges that lack.");

    /// <summary>Excuses a client that still waits for an answer from that node when the run ends.</summary>
    /// <param name="needsQuorum">Whether the awaited answer comes only through the replicated state.</param>
    public static bool Excuses(IProgramTruth truth, NodeId node, bool needsQuorum)
    {
        var isExpectedToAnswer = truth.OwesAnswers(node) && (!needsQuorum || truth.Quorate(node));
        return !isExpectedToAnswer && truth.Exempts(Definition);
    }

    /// <summary>
    /// Excuses, for invariant L3 (operators-answered), a vacant election if some member cannot be expected to answer,
    /// because an election needs every member of the view.
    /// </summary>
    public static bool ExcusesVacancy(IProgramTruth truth, NodeSet members)
    {
        var membersExpectedToAnswer = members.Where(truth.OwesAnswers);
        return membersExpectedToAnswer != members && truth.Exempts(Definition);
    }
}
