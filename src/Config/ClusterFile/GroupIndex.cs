using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Looks up resource groups by id while a file is being read. It tolerates duplicate ids, because the file may have
/// errors.
/// </summary>
internal sealed class GroupIndex(IReadOnlyList<ResourceGroup> groups)
{
    private readonly ILookup<string, ResourceGroup> _byId = groups
        .SelectMany(group => IdsOf(group).Select(id => (id, group))).ToLookup(each => each.id, each => each.group);

    private readonly ILookup<string?, string> _instancesByOwner =
        groups.ToLookup(group => group.Instance?.Owner.Id, group => group.Id);

    private readonly HashSet<string> _criticalIds =
    [
        .. groups.SelectMany(
            group => group.Members.Where(each => each.IsCritical).SelectMany(each => new[] { each.Id, group.Id })),
    ];

    public IEnumerable<string> Ids { get; } = groups.Select(group => group.Id);

    public ResourceGroup? Find(string id) => _byId[id].FirstOrDefault(group => group.Id == id);

    /// <summary>Returns the groups that have this id or a member with it, in the order of the file.</summary>
    public IEnumerable<ResourceGroup> FindContaining(string id) => _byId[id];

    /// <summary>Returns the ids of the instances of a globally unique clone or bundle, or else the id itself.</summary>
    public IEnumerable<string> ExpandInstances(string id) => _instancesByOwner[id].DefaultIfEmpty(id);

    /// <summary>
    /// Whether the group or member influences the placement of the resources that it is colocated with.
    /// </summary>
    public bool IsCritical(string id) => _criticalIds.Contains(id);

    private static IEnumerable<string> IdsOf(ResourceGroup group) =>
        group.Members.Select(member => member.Id).Where(id => id != group.Id).Append(group.Id);
}
