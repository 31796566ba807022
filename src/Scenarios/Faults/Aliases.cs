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
internal static class Aliases
{
    public const string Replaced = "-replaced";

    private const string Renamed = "-renamed";
    private const string Regrouped = "-group";

    private static readonly string[] Endings = [Renamed, Regrouped, Replaced];

    /// <summary>Returns the scenario's original id for an id from any revision of the cluster file.</summary>
    public static string Original(string id, ClusterConfiguration cluster)
    {
        if (cluster.FindGroupWith(id) >= 0) return id;
        var ending = Array.Find(Endings, each => id.EndsWith(each, StringComparison.Ordinal));
        return ending is null ? id : id[..^ending.Length];
    }

    /// <summary>Returns the original agent of a resource that may have been replaced.</summary>
    public static string AgentOf(Resource resource) =>
        resource.Agent.EndsWith(Replaced, StringComparison.Ordinal)
            ? resource.Agent[..^Replaced.Length] : resource.Agent;

    /// <summary>Returns the id that a resource or group of the scenario has in that file.</summary>
    public static string In(ClusterConfiguration file, string id) => file.FindGroupWith(id) >= 0
        ? id
        : Endings.Select(each => id + each).FirstOrDefault(each => file.FindGroupWith(each) >= 0, id);

    /// <summary>
    /// Returns the id that a group of the scenario has in that file. For a primitive that has joined a new group, it is
    /// that group's id.
    /// </summary>
    public static string GroupIn(ClusterConfiguration file, string id)
    {
        var index = file.FindGroupWith(In(file, id));
        return index >= 0 ? file.Groups[index].Id : id;
    }

    /// <summary>Returns why this kind of change cannot be applied to the group; null if it can.</summary>
    public static string? Objection(AliasKind kind, ResourceGroup group, ClusterConfiguration cluster)
    {
        if (group.Instance is not null || group.Members.Any(CannotBeRenamed))
            return "takes no unique clone, no replicated database, and nothing that a 'watch' follows";
        if (kind == AliasKind.Replace && group.Id == group.Members[0].Id) return "needs a group";
        var usedId = IdsOf(kind, group).Values.FirstOrDefault(id => cluster.FindGroupWith(id) >= 0);
        return usedId is null ? null : $"needs the id '{usedId}', which the cluster has already";
    }

    private static bool CannotBeRenamed(Resource resource) =>
        resource.IsDatabase || resource.Watch.TakesReports || resource.Watch.IsPassive
        || resource.Parameters.Any(parameter => parameter.Key == "rep_mode");

    /// <summary>Returns the cluster file with the group's ids changed everywhere that they occur.</summary>
    public static ClusterConfiguration Apply(AliasKind kind, ResourceGroup group, ClusterConfiguration file)
    {
        var ids = IdsOf(kind, group);
        return file with
        {
            Groups = [.. file.Groups.Select(
                each => each with { Id = Of(each.Id), Members = [.. each.Members.Select(Member)] })],
            Locations = [.. file.Locations.Select(
                each => each with { Id = Text(each.Id), Resources = [.. each.Resources.Select(Of)] })],
            Tickets = [.. file.Tickets.Select(each => each with { Id = Text(each.Id), Resource = Of(each.Resource) })],
            Colocations = [.. file.Colocations.Select(
                each => each with { Id = Text(each.Id), Dependent = Of(each.Dependent), Primary = Of(each.Primary) })],
            Orders =
            [
                .. file.Orders.Select(each => each with
                {
                    Id = Text(each.Id), First = Of(each.First), Then = Of(each.Then),
                    Sets = [.. each.Sets.Select(set => set with { Resources = [.. set.Resources.Select(Of)] })],
                }),
            ],
            Fencing = [.. file.Fencing.Select(Device)],
            Topology = [.. file.Topology.Select(level => level with { Devices = [.. level.Devices.Select(Device)] })],
        };

        string Of(string id) => ids.GetValueOrDefault(id, id);

        // A constraint is written to the cluster file from its id. Rename only the words before any node, rule or
        // ticket.
        string Text(string constraint)
        {
            var words = constraint.Split(' ');
            var subjects = words.TakeWhile(word => word is not ("on" or "if" or "needs")).Select(Of).ToList();
            return string.Join(' ', subjects.Concat(words.Skip(subjects.Count)));
        }

        FencingDevice Device(FencingDevice device) =>
            kind == AliasKind.Regroup ? device : device with { Resources = [.. device.Resources.Select(Of)] };

        Resource Member(Resource member) => kind == AliasKind.Regroup || !ids.ContainsKey(member.Id)
            ? member
            : member with { Id = Of(member.Id), Agent = member.Agent + (kind == AliasKind.Replace ? Replaced : "") };
    }

    /// <summary>Returns the new id for each original id that this kind of change affects.</summary>
    private static Dictionary<string, string> IdsOf(AliasKind kind, ResourceGroup group) => kind switch
    {
        AliasKind.Rename =>
            group.Members.Select(each => each.Id).Append(group.Id).Distinct()
                .ToDictionary(id => id, id => id + Renamed),
        AliasKind.Regroup => new() { [group.Id] = group.Id + Regrouped },
        _ => new() { [group.Members[0].Id] = group.Members[0].Id + Replaced },
    };
}
