using Ocf.Configuration;
using Ocf.Pacemaker;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Finds the place (line and column) in a <c>cluster.yaml</c> at which <c>ocf doctor</c> reports a mistake. The checks
/// find mistakes in the typed model, a parsed form of the resources and constraints that has no positions.
/// </summary>
internal sealed class ClusterFilePlaces(YamlMapping file, ClusterConfiguration cluster)
{
    /// <summary>The YAML definitions of the resources by id, including those of group members.</summary>
    private readonly ILookup<string, YamlMapping> _resources = file.ItemsOf("resources").OfType<YamlMapping>()
        .SelectMany(each => each.ItemsOf("group").OfType<YamlMapping>().Prepend(each))
        .ToLookup(each => each.TextOf("id"));

    /// <summary>
    /// The location and colocation constraints, indexed by their kind and by each word of their text, so that they can
    /// be found by a resource's id.
    /// </summary>
    private readonly ILookup<(string Kind, string Word), YamlMapping> _constraints = (
        from constraint in file.ItemsOf("constraints").OfType<YamlMapping>()
        from kind in (string[])["location", "colocation"]
        from word in constraint.TextOf(kind).Split(' ', StringSplitOptions.RemoveEmptyEntries)
        select (Key: (kind, word), constraint)).ToLookup(each => each.Key, each => each.constraint);

    /// <summary>Returns the position of a key in a mapping; null if the node is not a mapping with that key.</summary>
    public static Place? FindKeyPlace(YamlNode? node, string? key) =>
        (node as YamlMapping)?.Entries.FirstOrDefault(each => each.Key.Value == key)?.Key.Place;

    /// <summary>
    /// Returns the YAML definition of a resource, or null. An instance of a globally unique clone, or a replica of a
    /// bundle, is generated and has no definition of its own, so that of the clone or bundle (its owner) is returned.
    /// </summary>
    public YamlMapping? FindResource(string id)
    {
        if (_resources[id].FirstOrDefault() is { } definition) return definition;
        var groupIndex = cluster.FindGroupWith(id);
        if (groupIndex < 0 || cluster.Groups[groupIndex].Instance is not { } instance) return null;
        return _resources[instance.Owner.Id].FirstOrDefault();
    }

    /// <summary>
    /// Returns the most specific position for a mistake: its option, constraint, parameter or resource, or else the
    /// start of the file.
    /// </summary>
    public Place Locate(MistakeSite site)
    {
        // A mistake without a resource is about an option of the cluster.
        if (site.Resource is not { } resource) return FindKeyPlace(file.Find("properties"), site.Option) ?? file.Place;
        var resourceYaml = FindResource(resource.IdInClusterFile) ?? FindResource(resource.FirstMember.Id);
        return FindConstraint(site, resource.IdInClusterFile)?.Place
            ?? FindKeyPlace(resourceYaml?.Find("params"), site.Parameter) ?? resourceYaml?.Place ?? file.Place;
    }

    /// <summary>
    /// Returns the last location constraint of the resource if the mistake is about a location, or else the last
    /// colocation of the resource with the mistake's partner, which is the constraint's other resource. Null if none.
    /// </summary>
    private YamlMapping? FindConstraint(MistakeSite site, string id)
    {
        if (site.Constraint is LocationConstraint) return _constraints[("location", id)].LastOrDefault();
        if (site.Partner?.IdInClusterFile is not { } partner) return null;
        // Either resource's colocations contain the one that is sought. One of the two may have thousands, so search
        // the shorter list.
        var candidates = new[] { id, partner }.Select(each => _constraints[("colocation", each)])
            .MinBy(found => found.Count());
        return candidates?.LastOrDefault(constraint =>
        {
            var words = constraint.TextOf("colocation").Split(' ');
            return words.Contains(id) && words.Contains(partner);
        });
    }
}
