namespace Ocf.Client;

/// <summary>The members of the cluster, as seen by one node.</summary>
/// <param name="Node">The reporting node, which is the one on this machine.</param>
/// <param name="View">
/// A number that grows with every change of the members, and is the same on all of them. With quorum it is a fencing
/// token: storage that has seen a greater number can refuse requests that carry this one.
/// </param>
/// <param name="IsQuorate">
/// Whether these members may act for the cluster. If not, another partition may be acting at this moment.
/// </param>
/// <param name="Members">The members, oldest first. The oldest member is the coordinator.</param>
public sealed record Membership(string Node, ulong View, bool IsQuorate, IReadOnlyList<Member> Members)
{
    /// <summary>The membership that is reported while no node answers on this machine.</summary>
    public static Membership Unknown { get; } = new(Node: "", View: 0, IsQuorate: false, Members: []);

    /// <summary>Lists the names of the members for display, oldest first.</summary>
    public override string ToString()
    {
        if (Members.Count == 0) return "no members";
        var names = string.Join(", ", Members.Select(member => member.Name));
        return $"{names}{(IsQuorate ? "" : ", without quorum")}";
    }
}

/// <summary>One incarnation of a node as a member.</summary>
/// <param name="Name">The node's name in the configuration.</param>
/// <param name="Incarnation">Grows with every start of the node, so that a restart can be detected.</param>
public sealed record Member(string Name, ulong Incarnation);
