namespace Ocf.Pacemaker;

/// <summary>
/// Finds a two-node cluster with <c>wait_for_all</c> turned off. A node then has quorum without seeing its peer, and
/// fences that peer after each boot.
/// </summary>
internal static class FenceLoop
{
    public static Check Check { get; } = new("fence-loop", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files)
    {
        if (files.Corosync is not { } corosync || corosync.FindSection("quorum") is not { } quorum) yield break;
        if (quorum["two_node"] != "1" || quorum["wait_for_all"] != "0") yield break;
        // With auto_tie_breaker only one fixed node has quorum alone, and without fencing there is no loop either.
        if (quorum["auto_tie_breaker"] == "1" || !files.IsOptionTrue("stonith-enabled", defaultValue: true))
            yield break;
        yield return corosync.CreateWarning(
            quorum.Lines["wait_for_all"],
            "a fenced node that starts the cluster during a split has quorum, and fences its peer",
            "remove wait_for_all, or replace two_node by a quorum device");
    }
}
