using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>Exempts a process group that starts afresh, because the only node that knew its primary is gone.</summary>
internal static class RemovedPrimaryExemption
{
    public static Exemption Definition { get; } = new(
        "removed-primary",
        "A single node was the primary of a process group, and has since left and been removed from the cluster. "
        + "The other nodes never heard of that primary, and form a first one again.");

    public static bool Covers(ITruth truth, GroupPrimary primary) =>
        primary.Nodes.Count == 1 && truth.RemovedNodes.Contains(primary.Nodes) && !truth.Quorate(primary.Nodes.Lowest);

    public static bool Excuses(ITruth truth, GroupPrimary primary) =>
        Covers(truth, primary) && truth.Exempts(Definition);
}
