namespace Ocf.Pacemaker;

/// <summary>
/// Finds the constraints that <c>crm_resource --move</c> and <c>--ban</c> leave behind, which later prevent a failover.
/// </summary>
internal static class LeftoverMove
{
    public static Check Check { get; } = new("leftover-move", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files) =>
        from constraint in files.Constraints
        let id = ClusterFiles.IdOf(constraint)
        where id.StartsWith("cli-ban-", StringComparison.Ordinal)
            || id.StartsWith("cli-prefer-", StringComparison.Ordinal)
        let resource = ClusterFiles.GetAttribute(constraint, "rsc")
        select Finding.Warning(
            constraint,
            $"'{resource}' was moved by hand, and the constraint that did it is still in force",
            $"crm_resource --clear --resource {resource}");
}
