using Ocf.Configuration;

namespace Ocf.Resources;

/// <summary>Resolves the id in a client's command.</summary>
internal static class CommandSubjects
{
    /// <summary>The index of the resource or group; -1 if the id is none that the command takes.</summary>
    public static int IndexOf(OperatorActionKind kind, string id, ClusterConfiguration cluster) => kind.Subject switch
    {
        OperatorSubject.Node => 0,
        OperatorSubject.Resource => cluster.FindResource(id),
        _ => cluster.FindGroup(id),
    };

    /// <summary>The subjects for which the id of a globally unique clone or a bundle stands.</summary>
    public static IEnumerable<string> InstancesOf(OperatorActionKind kind, string id, ClusterConfiguration cluster) =>
        cluster.InstancesOf(id).SelectMany(
            group => kind.Subject == OperatorSubject.Resource ? group.Members.Select(each => each.Id) : [group.Id]);

    public static string WhyNotFound(OperatorActionKind kind, string id, ClusterConfiguration cluster) =>
        cluster.InstancesOf(id) is [var first, ..]
            ? $"'{id}' has several instances; name one, such as '{first.Id}'"
            : $"there is no {(kind.Subject == OperatorSubject.Resource ? "resource" : "resource or group")} '{id}'";
}
