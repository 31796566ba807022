using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Applies the commands that edit a cluster file to the cluster of a scenario.</summary>
/// <param name="file">The cluster's YAML tree.</param>
internal sealed class ClusterEdits(ClusterConfiguration cluster, YamlMapping file)
{
    private const string Usage = "an edit is 'property set NAME=VALUE', 'constraint add CONSTRAINT', "
        + "'constraint remove CONSTRAINT' or 'resource update ID SETTING'; 'reconfigure' deletes and creates resources";

    /// <summary>The edits that <see cref="Check"/> has found to be valid in sequence.</summary>
    private readonly List<string> _validEdits = [];

    /// <summary>
    /// Checks an edit, and returns its error or null. The edit is accepted if it is valid after the edits checked
    /// before, or if it is valid on the original file. Only in the first case do later checks build on it.
    /// </summary>
    public string? Check(string command)
    {
        var afterEarlierEdits = Apply([.. _validEdits, command], out var error);
        if (afterEarlierEdits is null) Apply([command], out error);
        else _validEdits.Add(command);
        return error;
    }

    /// <summary>
    /// Returns the edited cluster, or null with the reason in <paramref name="error"/>. Nodes, resources and devices
    /// keep their indexes.
    /// </summary>
    /// <param name="commands">The edits, each written as the arguments of <c>ocf</c>.</param>
    public ClusterConfiguration? Apply(IReadOnlyList<string> commands, out string? error)
    {
        // Remove the plugins and components, so that they are not read again. They are copied from the original cluster
        // at the end.
        var edited = file.Put("plugins", null).Put("components", null);
        foreach (var command in commands)
        {
            if (Parse(command) is { } edit) error = edit.Change(ref edited)?.Text;
            else error = Usage;
            if (error is not null) return null;
        }

        // Write the edited tree as text and read it back, which validates it like any cluster file.
        var result = FileReader.Read(YamlWriter.Write(edited), fileName: "", (root, values) =>
        {
            if (values.Mapping(root, "the cluster") is not { } mapping) return null;
            var reader = new ClusterReader(values, extraComponents: []);
            return reader.Read(mapping, cluster.Name, isRealCluster: false)?.Configuration;
        });
        if (result.Value is not { } next)
        {
            error = result.Diagnostics.First(each => each.Severity == Severity.Error).Message;
            return null;
        }

        error = FindForbiddenChange(cluster, next);
        return error is null ? next with { Plugins = cluster.Plugins, Components = cluster.Components } : null;
    }

    /// <summary>Parses a command. Returns null if it is unknown or lacks its arguments.</summary>
    private static FileEdit? Parse(string command) => command.Split(' ', StringSplitOptions.RemoveEmptyEntries) switch
    {
        // The pattern ".. [_, ..] words" captures the remaining words, of which there must be at least one.
        ["property", "set", .. [_, ..] words] => new SetProperties(words),
        ["constraint", "add", .. [_, ..] words] => new AddConstraint(words),
        ["constraint", "remove", .. [_, ..] words] => new RemoveConstraint(words),
        ["resource", "update", var id, .. [_, ..] words] => new UpdateResource(id, words),
        _ => null,
    };

    /// <summary>
    /// Returns why a change is not allowed in a scenario, or null. The checkers could not follow such a change while
    /// some nodes have applied it and others have not.
    /// </summary>
    private static string? FindForbiddenChange(ClusterConfiguration current, ClusterConfiguration next)
    {
        if (!current.Resources.Select(IdentityOf).SequenceEqual(next.Resources.Select(IdentityOf)))
            return "clone options, and the parameters of a globally unique clone, cannot change within a scenario";
        return current.Groups.Select(ManagementStateOf).SequenceEqual(next.Groups.Select(ManagementStateOf))
            ? null
            : "use 'config: {disable}' or 'unmanage' instead of 'target-role', 'is-managed' and 'maintenance'";
    }

    /// <summary>
    /// Returns the properties of a resource that must not change within a scenario: its id, its clone options, and its
    /// parameters if it is an instance of a globally unique clone.
    /// </summary>
    private static (string, CloneOptions?, string) IdentityOf(Resource resource) =>
        (resource.Id, resource.CloneOptions, resource.Instance is null ? "" : string.Join(' ', resource.Parameters));

    /// <summary>Returns whether the file wants the group to run, and whether the cluster may manage it.</summary>
    private static (bool, bool) ManagementStateOf(ResourceGroup group) => (group.Started, group.IsLookedAfter);
}
