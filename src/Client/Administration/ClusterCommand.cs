using Ocf.Resources;

namespace Ocf.Client;

/// <summary>A command of <c>ocf node</c> or <c>ocf resource</c>, with all its options.</summary>
/// <param name="Action">What is to be done.</param>
/// <param name="Resource">The id of a resource, group, clone or bundle, for the actions that apply to one.</param>
/// <param name="Node">The node, for the actions that apply to one. Null means the node on this machine.</param>
public sealed record ClusterCommand(OperatorAction Action, string? Resource = null, string? Node = null)
{
    /// <summary>The time within which the cluster answers: at most an hour.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Whether to return as soon as the command is committed, before it is carried out.</summary>
    public bool NoWait { get; init; }

    /// <summary>The time after which a move or ban expires, or zero for never.</summary>
    public TimeSpan Lifetime { get; init; }

    /// <summary>
    /// If true, no client can veto a node's leave, and a move stays in force even if it cannot be carried out.
    /// </summary>
    public bool Force { get; init; }

    /// <summary>
    /// For a ban: whether the command fails as a move does, unless another node then runs the group. See
    /// <see cref="OrderGiven"/>.
    /// </summary>
    internal bool IsMove { get; init; }

    /// <summary>Returns the command as it is written on the command line, such as <c>move vip bob</c>.</summary>
    public override string ToString() =>
        string.Join(' ', new[] { OperatorActionKind.Of(Action).Word, Resource, Node }.OfType<string>());

    internal OrderGiven ToRequest() => new(
        Action,
        CheckName(Node, Nodes.MemberTold.MaxName),
        CheckName(Resource, OrderGiven.MaxSubject),
        Timeout,
        !NoWait,
        Lifetime: Lifetime,
        IsForced: Force,
        // The request names no incarnation, so a leave applies to whichever incarnation the cluster finds first.
        IsForAnyLife: true,
        IsMove: IsMove);

    /// <summary>
    /// Returns the name, or an empty string for null. Throws if the name is empty or too long, because the encoder
    /// would truncate a long name, which could then refer to something else.
    /// </summary>
    private static string CheckName(string? name, int maxBytes)
    {
        if (name is null) return "";
        if (name == "" || System.Text.Encoding.UTF8.GetByteCount(name) > maxBytes)
            throw new RequestRefusedException($"nothing in the cluster is called '{name}'") { IsNotFound = true };
        return name;
    }
}

/// <summary>The result of a completed command.</summary>
/// <param name="HasChanged">False if the cluster was already in the requested state.</param>
/// <param name="Status">
/// The status right after the command. Null if the command did not wait or was a leave, or if the node has ended.
/// </param>
/// <param name="Shortfall">
/// What the command did not achieve although the cluster has done all that it can, or null.
/// </param>
public sealed record CommandOutcome(bool HasChanged, ClusterStatus? Status, string? Shortfall);
