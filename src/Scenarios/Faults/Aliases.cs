using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

internal enum AliasKind
{
    /// <summary>A group and its members, or a primitive, get other ids.</summary>
    Rename,

    /// <summary>A group gets another id and keeps its members. A primitive joins a new group.</summary>
    Regroup,

    /// <summary>The first member of a group gets another id and another agent, for the same thing.</summary>
    Replace,
}

/// <summary>
/// The other ids that a scenario can give its resources. Two ids then name one thing, and the checkers go on judging
/// by that of the scenario.
/// </summary>
internal static class Aliases
{
    public const string Replaced = "-replaced";

    private const string Renamed = "-renamed";
    private const string Regrouped = "-group";

    private static readonly string[] Endings = [Renamed, Regrouped, Replaced];

    /// <summary>The id in the scenario's cluster of what some file has under that id.</summary>
    public static string Original(string id, ClusterConfiguration cluster) =>
        cluster.FindGroupWith(id) < 0
        && Array.Find(Endings, each => id.EndsWith(each, StringComparison.Ordinal)) is { } ending
            ? id[..^ending.Length]
            : id;

    /// <summary>The agent that one of a replaced resource stands for.</summary>
    public static string AgentOf(Resource resource) =>
        resource.Agent.EndsWith(Replaced, StringComparison.Ordinal)
            ? resource.Agent[..^Replaced.Length] : resource.Agent;

    /// <summary>The id in that file of a resource or group of the scenario.</summary>
    public static string In(ClusterConfiguration file, string id) => file.FindGroupWith(id) >= 0
        ? id
        : Endings.Select(each => id + each).FirstOrDefault(each => file.FindGroupWith(each) >= 0, id);

    /// <summary>The same for the group, which a primitive may have joined.</summary>
    public static string GroupIn(ClusterConfiguration file, string id) =>
        file.FindGroupWith(In(file, id)) is >= 0 and var index ? file.Groups[index].Id : id;

    /// <summary>Why a scenario cannot do that with the group; null if it can.</summary>
    public static string? Objection(AliasKind kind, ResourceGroup group, ClusterConfiguration cluster) =>
        group.Instance is not null || group.Members.Any(each => each.IsDatabase || each.Watch.TakesReports
            || each.Watch.IsPassive || each.Parameters.Any(parameter => parameter.Key == "rep_mode"))
            ? "takes no unique clone, no replicated database, and nothing that a 'watch' follows"
        : kind == AliasKind.Replace && group.Id == group.Members[0].Id ? "needs a group"
        : IdsOf(kind, group).Values.FirstOrDefault(id => cluster.FindGroupWith(id) >= 0) is { } taken
            ? $"needs the id '{taken}', which the cluster has already"
        : null;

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

        // A cluster file is written from the id of a constraint, in which a node, rule or ticket may follow.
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

    private static Dictionary<string, string> IdsOf(AliasKind kind, ResourceGroup group) => kind switch
    {
        AliasKind.Rename =>
            group.Members.Select(each => each.Id).Append(group.Id).Distinct()
                .ToDictionary(id => id, id => id + Renamed),
        AliasKind.Regroup => new() { [group.Id] = group.Id + Regrouped },
        _ => new() { [group.Members[0].Id] = group.Members[0].Id + Replaced },
    };
}
