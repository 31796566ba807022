namespace Ocf.Pacemaker;

/// <summary>
/// Reports on-fail=ignore on a stop. A failed stop may leave the resource running, and another node would start it
/// anyway.
/// </summary>
internal static class IgnoredStopFailure
{
    public static Check Check { get; } = new("ignored-stop-failure", Find);

    private static IEnumerable<Mistake> Find(ClusterModel model) =>
        from resource in model.Primitives
        from operation in resource.Definition.Operations
        where operation is { Name: "stop", OnFail: "ignore" }
        select Mistake.Error(
                new(resource) { Operation = operation },
                $"if '{resource.Id}' cannot be stopped, it is started a second time on another node",
                "set on-fail=\"fence\", or leave it out")
            .WithClusterFileRemedy("remove 'stop' from its 'on-fail'");
}
