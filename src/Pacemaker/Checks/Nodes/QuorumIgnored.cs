namespace Ocf.Pacemaker;

/// <summary>Warns of no-quorum-policy=ignore, with which every partition runs all resources.</summary>
internal static class QuorumIgnored
{
    public const string Problem =
        "a partition without quorum goes on, so two partitions fence each other or run everything twice";

    public static Check Check { get; } = new("quorum-ignored", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files)
    {
        if (files.FindOption("no-quorum-policy") is not { } policy
            || ClusterFiles.GetAttribute(policy, "value") != "ignore")
            yield break;
        var needsTwoNode = files.Members.Count == 2
            && files.Corosync?.FindSection("quorum")?["two_node"] != "1"
            && files.Corosync?.FindSection("device") is null;
        var remedy = needsTwoNode
            ? "set two_node: 1 in corosync.conf, and no-quorum-policy=stop"
            : "set no-quorum-policy=stop";
        yield return Finding.Warning(policy, Problem, remedy);
    }
}
