using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Plugins;

namespace Ocf.Scenarios;

/// <summary>
/// Reads <c>components</c>: the implementations that a cluster runs instead of the default ones (paper 4.1).
/// </summary>
/// <param name="extraComponents">
/// Components that the caller supplies. Every cluster runs them unless its file names others.
/// </param>
/// <param name="mayLoadPlugins">Whether the file's plug-in settings are valid, so that plug-in code may run.</param>
internal sealed class ComponentsReader(
    ValueReader values, ClusterConfiguration configuration, IReadOnlyList<ComponentKind> extraComponents,
    bool mayLoadPlugins)
{
    private readonly List<(IPlugin, ComponentKind)> _plugins = [];
    private readonly SortedDictionary<string, ComponentName> _componentsByRole = new(StringComparer.Ordinal);

    public IReadOnlyList<(IPlugin Plugin, ComponentKind Kind)> Plugins => _plugins;

    /// <summary>
    /// Returns the components sorted by role, so that two nodes agree even if their files list them in another order.
    /// </summary>
    public IReadOnlyList<ComponentName> Read(YamlNode? node)
    {
        foreach (var kind in extraComponents) _componentsByRole.Add(kind.Role, kind);
        if (values.Mapping(node, "'components'") is not { } mapping) return [.. _componentsByRole.Values];
        var defaultComponents = Composition.For(configuration);
        // A default component is left out of the result, even if the file names it.
        foreach (var (role, name) in mapping.Mapping.Entries)
            if (ResolveComponent(role, name) is { } kind && !defaultComponents.Contains(kind))
                _componentsByRole[kind.Role] = kind;
        return [.. _componentsByRole.Values];
    }

    /// <summary>
    /// Resolves the component that the file names for a role. A name that is not built in is loaded as a plug-in, if
    /// plug-ins are configured. Returns null if there is no such component.
    /// </summary>
    private ComponentKind? ResolveComponent(YamlScalar role, YamlNode node)
    {
        var kinds = Composition.Kinds.Concat(extraComponents).Where(kind => kind.Role == role.Value).ToList();
        if (configuration.Plugins is { } plugins
            && node is YamlScalar name
            && !kinds.Exists(kind => kind.Name == name.Value))
        {
            if (!mayLoadPlugins) return null;
            return LoadPlugin(new PluginUniverse(plugins.Folder, plugins.Licenses), role.Value, name);
        }

        if (kinds.Count == 0)
        {
            var roles = Composition.Kinds.Concat(extraComponents).Select(kind => kind.Role).Distinct().ToList();
            values.Diagnostics.Error(
                role.Place,
                Codes.UnknownKey,
                $"'{role.Value}' is not a component; the components are {string.Join(", ", roles)}."
                + Suggestion.For(role.Value, roles));
            return null;
        }

        // Word picks the kind with the given name, and reports an error if there is none.
        var kind = values.Word(node, $"'{role.Value}'", null, [.. kinds.Select(each => (each.Name, each))]);
        if (kind?.Refuses(configuration) is { } reason)
            values.Diagnostics.Error(node.Place, Codes.BadCluster, $"this cluster cannot run '{kind}': {reason}");
        return kind;
    }

    private ComponentKind? LoadPlugin(PluginUniverse universe, string role, YamlScalar name)
    {
        try
        {
            var plugin = universe.Load(role, name.Value);
            var kind = plugin.Kind;
            if (kind.Refuses(configuration) is { } reason)
                throw new PluginRefused($"this cluster cannot run '{kind}': {reason}");
            // Reject a plug-in that does not fit the other components now, with a line number, and not when a node
            // starts.
            var cluster = configuration with { Components = [.. _componentsByRole.Values, kind] };
            Composition.Check(cluster);
            _plugins.Add((plugin, kind));
            return kind;
        }
        catch (Exception fault)
        {
            // Plug-in code may throw anything, but reading a file must still end with diagnostics.
            values.Diagnostics.Error(name.Place, Codes.BadCluster, fault.Message);
            return null;
        }
    }
}
