namespace Ocf.Pacemaker;

/// <summary>Reports operations with on-fail=fence in a cluster that has fencing disabled.</summary>
internal static class FenceWithoutFencing
{
    public static Check Check { get; } = new("fence-without-fencing", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files) =>
        from resource in files.Primitives
        where !files.IsOptionTrue("stonith-enabled", defaultValue: true)
        from operation in files.GetOperations(resource)
        where ClusterFiles.GetAttribute(operation, "on-fail") == "fence"
        let action = ClusterFiles.GetAttribute(operation, "name")
        select Finding.Error(
            operation,
            $"a failed {action} of '{ClusterFiles.IdOf(resource)}' is to fence its node, but fencing is off",
            $"set {files.OptionNameInFile("stonith-enabled")}=true, or another on-fail");
}
