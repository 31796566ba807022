using Ocf.Configuration;

namespace Ocf.Resources;

/// <summary>Resolves the subject of a client's command: the id of the resource or group to which it applies.</summary>
internal static class CommandSubjectResolver
{
    /// <summary>
    /// Returns the index of the resource or group; -1 if the id names no subject of the required kind. A command about
    /// a node has no such id, so its index is always zero.
    /// </summary>
    public static int FindIndex(OperatorActionKind kind, string id, ClusterConfiguration cluster) => kind.Subject switch
    {
        OperatorSubject.Node => 0,
        OperatorSubject.Resource => cluster.FindResource(id),
        _ => cluster.FindGroup(id),
    };

    /// <summary>
    /// Whether the id names a subject of the required kind, or another kind of subject that this command also accepts.
    /// </summary>
    public static bool IsValidSubject(OperatorActionKind kind, string id, ClusterConfiguration cluster) =>
        FindIndex(kind, id, cluster) >= 0 || kind.AcceptsAsOtherSubject(id, cluster);

    /// <summary>Expands the id of a globally unique clone or a bundle to the ids of its instances.</summary>
    public static IEnumerable<string> ExpandInstances(
        OperatorActionKind kind, string id, ClusterConfiguration cluster) =>
        cluster.InstancesOf(id).SelectMany(
            group => kind.Subject == OperatorSubject.Resource ? group.Members.Select(each => each.Id) : [group.Id]);

    /// <summary>Returns the error message for an id that the command does not accept.</summary>
    public static string DescribeNotFound(OperatorActionKind kind, string id, ClusterConfiguration cluster)
    {
        if (cluster.InstancesOf(id) is [var first, ..])
            return $"'{id}' has several instances; name one, such as '{first.Id}'";
        var groupIndex = cluster.FindGroupWith(id);
        var expected = kind.Subject == OperatorSubject.Resource ? "resource" : "resource or group";
        if (groupIndex < 0) return $"there is no {expected} '{id}'";
        var group = cluster.Groups[groupIndex];
        return kind.Subject == OperatorSubject.Resource
            ? $"'{kind.Word}' takes no group; name a member, such as '{group.Members[0].Id}'"
            : $"'{kind.Word}' takes no member of a group; name the group '{group.Id}'";
    }
}
