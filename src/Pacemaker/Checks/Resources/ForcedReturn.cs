using Ocf.Resources;

namespace Ocf.Pacemaker;

/// <summary>An infinite preference beats any stickiness: the resource goes back as soon as its node is there.</summary>
internal static class ForcedReturn
{
    public static Check Check { get; } = new("forced-return", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files) =>
        from constraint in files.Constraints
        where constraint.Name.LocalName == "rsc_location"
            && ClusterFiles.ScoreOf(constraint) == Score.Infinity
            && !ClusterFiles.IdOf(constraint).StartsWith("cli-", StringComparison.Ordinal)
            && ClusterFiles.Text(constraint, "role") == ""
        let resource = ClusterFiles.Text(constraint, "rsc")
        where files.Find(resource)?.Name.LocalName is "primitive" or "group" && files.Members.Count > 1
        select Finding.Warning(
            constraint,
            $"after a failover '{resource}' is stopped again to go back to '{ClusterFiles.Text(constraint, "node")}'",
            "use a score below its resource-stickiness, such as 50 and 100");
}
