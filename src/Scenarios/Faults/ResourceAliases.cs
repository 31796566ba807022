using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>The ways in which a scenario can change the id of a resource.</summary>
internal enum AliasKind
{
    /// <summary>A group and its members, or a primitive, get other ids.</summary>
    Rename,

    /// <summary>A group gets another id and keeps its members. A primitive joins a new group.</summary>
    Regroup,

    /// <summary>The first member of a group gets another id and another agent, but controls the same service.</summary>
    Replace,
}

/// <summary>
/// Renames resources in a scenario's cluster file, and maps between their original and new ids. The checkers keep using
/// the original ids.
/// </summary>
internal static class ResourceAliases
{
    public const string ReplacedSuffix = "-replaced";

    private const string RenamedSuffix = "-renamed";
    private const string RegroupedSuffix = "-group";

    private static readonly string[] Suffixes = [RenamedSuffix, RegroupedSuffix, ReplacedSuffix];

    /// <summary>
    /// Returns the scenario's original id for an id from any revision of the cluster file, such as <c>web</c> for
    /// <c>web-renamed</c>. An id that exists in <paramref name="cluster"/> is returned unchanged.
    /// </summary>
    public static string GetOriginalId(string id, ClusterConfiguration cluster)
    {
        if (cluster.FindGroupWith(id) >= 0) return id;
        var suffix = Array.Find(Suffixes, each => id.EndsWith(each, StringComparison.Ordinal));
        return suffix is null ? id : id[..^suffix.Length];
    }

    /// <summary>Returns the original agent of a resource that may have been replaced.</summary>
    public static string GetOriginalAgent(Resource resource) =>
        resource.Agent.EndsWith(ReplacedSuffix, StringComparison.Ordinal)
            ? resource.Agent[..^ReplacedSuffix.Length] : resource.Agent;

    /// <summary>Returns the id that a resource or group of the scenario has in <paramref name="file"/>.</summary>
    public static string FindCurrentId(ClusterConfiguration file, string id) => file.FindGroupWith(id) >= 0
        ? id
        : Suffixes.Select(each => id + each).FirstOrDefault(each => file.FindGroupWith(each) >= 0, id);

    /// <summary>
    /// Returns the id that a group of the scenario has in <paramref name="file"/>. For a primitive that has joined a
    /// new group, returns the id of the new group.
    /// </summary>
    public static string FindCurrentGroupId(ClusterConfiguration file, string id)
    {
        var index = file.FindGroupWith(FindCurrentId(file, id));
        return index >= 0 ? file.Groups[index].Id : id;
    }

    /// <summary>Returns why this kind of change cannot be applied to the group; null if it can.</summary>
    public static string? FindRejectionReason(AliasKind kind, ResourceGroup group, ClusterConfiguration cluster)
    {
        if (group.Instance is not null || group.Members.Any(CannotBeRenamed))
            return "takes no unique clone, no replicated database, and nothing that a 'watch' follows";
        // A primitive is represented as a group that has the id of its only member.
        if (kind == AliasKind.Replace && group.Id == group.Members[0].Id) return "needs a group";
        var usedId = MapToNewIds(kind, group).Values.FirstOrDefault(id => cluster.FindGroupWith(id) >= 0);
        return usedId is null ? null : $"needs the id '{usedId}', which the cluster has already";
    }

    /// <summary>
    /// Returns whether the resource is a replicated database (Ocf's own, or an agent with <c>rep_mode</c>), or has a
    /// <c>watch</c> that takes health reports from clients or is passive.
    /// </summary>
    private static bool CannotBeRenamed(Resource resource) =>
        resource.IsDatabase || resource.Watch.TakesReports || resource.Watch.IsPassive
        || resource.Parameters.Any(parameter => parameter.Key == "rep_mode");

    /// <summary>Returns the cluster file with the group's ids changed everywhere that they occur.</summary>
    public static ClusterConfiguration Apply(AliasKind kind, ResourceGroup group, ClusterConfiguration file)
    {
        var newIds = MapToNewIds(kind, group);
        return file with
        {
            Groups = [.. file.Groups.Select(
                each => each with { Id = MapId(each.Id), Members = [.. each.Members.Select(MapMember)] })],
            Locations = [.. file.Locations.Select(
                each => each with { Id = MapConstraintId(each.Id), Resources = [.. each.Resources.Select(MapId)] })],
            Tickets = [.. file.Tickets
                .Select(each => each with { Id = MapConstraintId(each.Id), Resource = MapId(each.Resource) })],
            Colocations = [.. file.Colocations.Select(
                each => each with { Id = MapConstraintId(each.Id), Dependent = MapId(each.Dependent),
                    Primary = MapId(each.Primary) })],
            Orders =
            [
                .. file.Orders.Select(each => each with
                {
                    Id = MapConstraintId(each.Id), First = MapId(each.First), Then = MapId(each.Then),
                    Sets = [.. each.Sets.Select(set => set with { Resources = [.. set.Resources.Select(MapId)] })],
                }),
            ],
            Fencing = [.. file.Fencing.Select(MapDevice)],
            Topology =
                [.. file.Topology.Select(level => level with { Devices = [.. level.Devices.Select(MapDevice)] })],
        };

        string MapId(string id) => newIds.GetValueOrDefault(id, id);

        // The id of a constraint is its text in the cluster file, such as "web on n1". Only the words before "on", "if"
        // or "needs" are resource ids. The rest names a node, a rule or a ticket, and must not be renamed.
        string MapConstraintId(string constraint)
        {
            var words = constraint.Split(' ');
            var subjects = words.TakeWhile(word => word is not ("on" or "if" or "needs")).Select(MapId).ToList();
            return string.Join(' ', subjects.Concat(words.Skip(subjects.Count)));
        }

        // Regrouping changes only the group's id. A primitive keeps its own id, in devices and as a member.
        FencingDevice MapDevice(FencingDevice device) =>
            kind == AliasKind.Regroup ? device : device with { Resources = [.. device.Resources.Select(MapId)] };

        Resource MapMember(Resource member)
        {
            if (kind == AliasKind.Regroup || !newIds.ContainsKey(member.Id)) return member;
            var agentSuffix = kind == AliasKind.Replace ? ReplacedSuffix : "";
            return member with { Id = MapId(member.Id), Agent = member.Agent + agentSuffix };
        }
    }

    /// <summary>Returns the new id for each original id that this kind of change affects.</summary>
    private static Dictionary<string, string> MapToNewIds(AliasKind kind, ResourceGroup group) => kind switch
    {
        AliasKind.Rename =>
            group.Members.Select(each => each.Id).Append(group.Id).Distinct()
                .ToDictionary(id => id, id => id + RenamedSuffix),
        AliasKind.Regroup => new() { [group.Id] = group.Id + RegroupedSuffix },
        _ => new() { [group.Members[0].Id] = group.Members[0].Id + ReplacedSuffix },
    };
}
