namespace Ocf.Pacemaker;

/// <summary>
/// Reports a resource that lacks a parameter which its agent requires, and so cannot start on any node.
/// </summary>
internal static class MissingParameter
{
    public static Check Check { get; } = new("missing-parameter", Find);

    private static IEnumerable<Mistake> Find(ClusterModel model) =>
        from resource in model.Primitives
        from name in model.MetadataOf(resource)?.RequiredParameters ?? []
        where resource.Parameter(name) is null
        select Mistake.Error(
                new(resource),
                $"the agent {resource.Type} needs the parameter '{name}', which '{resource.Id}' does not have",
                $"add <nvpair name=\"{name}\" value=\"...\"/> to its instance_attributes")
            .WithClusterFileRemedy("add it under 'params'");
}
