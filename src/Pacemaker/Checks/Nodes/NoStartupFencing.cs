namespace Ocf.Pacemaker;

/// <summary>
/// Warns if startup fencing is disabled. A node that has not been seen is then assumed to be off, although it may run
/// resources.
/// </summary>
internal static class NoStartupFencing
{
    public static Check Check { get; } = new("no-startup-fencing", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files)
    {
        if (!files.IsOptionTrue("stonith-enabled", defaultValue: true)
            || files.IsOptionTrue("startup-fencing", defaultValue: true))
            yield break;
        yield return Finding.Warning(
            files.FindOption("startup-fencing") ?? files.Configuration,
            "a node that is not seen after a boot counts as off, although it may run the resources",
            "set startup-fencing=true");
    }
}
