namespace Ocf.Client;

/// <summary>Which nodes are members of the cluster, as one of them knows it.</summary>
/// <param name="Node">The reporting node, which is the one on this machine.</param>
/// <param name="View">
/// A number that grows with every change of the members; the same on all of them. With quorum it is a fencing token:
/// storage that has seen a greater number can refuse what comes with this one.
/// </param>
/// <param name="IsQuorate">
/// Whether these members may act for the cluster. Without quorum others may be acting at this moment.
/// </param>
/// <param name="Members">Oldest first. The oldest coordinates.</param>
public sealed record Membership(string Node, ulong View, bool IsQuorate, IReadOnlyList<Member> Members)
{
    /// <summary>The membership that is reported while no node answers on this machine.</summary>
    public static Membership Unknown { get; } = new(Node: "", View: 0, IsQuorate: false, Members: []);

    /// <summary>The names of the members, oldest first, for people.</summary>
    public override string ToString() => Members.Count == 0
        ? "no members"
        : $"{string.Join(", ", Members.Select(member => member.Name))}{(IsQuorate ? "" : ", without quorum")}";
}

/// <summary>One incarnation of a node as a member.</summary>
/// <param name="Name">As the configuration names the node.</param>
/// <param name="Incarnation">Grows with every start of the node, so that a node that started again is noticed.</param>
public sealed record Member(string Name, ulong Incarnation);
