namespace Ocf.Pacemaker;

/// <summary>An agent ignores a parameter that it does not know, and works with its default.</summary>
internal static class UnknownParameter
{
    public static Check Check { get; } = new("unknown-parameter", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files) =>
        from resource in files.Primitives
        let agent = files.MetadataOf(resource)
        where agent is not null
        from pair in files.Pairs(resource, "instance_attributes")
        let name = ClusterFiles.Text(pair, "name")
        where !agent.Parameters.Contains(name) && !name.StartsWith("CRM_meta_", StringComparison.Ordinal)
            // The shell library of the agents reads these.
            && name is not ("trace_ra" or "trace_dir")
        select Finding.Error(
            pair,
            $"the agent {files.TypeOf(resource)} has no parameter '{name}', and ignores it",
            files.Meant(name, agent.Parameters) ?? "delete it");
}
