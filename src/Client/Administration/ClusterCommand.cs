using Ocf.Resources;

namespace Ocf.Client;

/// <summary>A command of <c>ocf node</c> or <c>ocf resource</c>, with all its options.</summary>
/// <param name="Action">What is to be done.</param>
/// <param name="Resource">The id of a resource, group, clone or bundle, for the actions that have one.</param>
/// <param name="Node">For the actions that have one; the node on this machine if it is null.</param>
public sealed record ClusterCommand(OperatorAction Action, string? Resource = null, string? Node = null)
{
    /// <summary>The time within which the cluster answers: at most an hour.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Ends when no crash can undo the command, before it is carried out.</summary>
    public bool NoWait { get; init; }

    /// <summary>After which a move or ban ends by itself; zero for never.</summary>
    public TimeSpan Lifetime { get; init; }

    /// <summary>No client can veto that the node leaves. A move stays in force even if it cannot happen.</summary>
    public bool Force { get; init; }

    /// <summary>See <see cref="OrderGiven"/>.</summary>
    internal bool IsMove { get; init; }

    /// <summary>As on the command line, such as <c>move vip bob</c>.</summary>
    public override string ToString() =>
        string.Join(' ', new[] { OperatorActionKind.Of(Action).Word, Resource, Node }.OfType<string>());

    internal OrderGiven ToRequest() => new(
        Action, Whole(Node, Nodes.MemberTold.MaxName), Whole(Resource, OrderGiven.MaxSubject), Timeout, !NoWait,
        Lifetime: Lifetime, IsForced: Force, IsForAnyLife: true, IsMove: IsMove);

    /// <summary>The encoder would cut a longer name, which could then mean something else.</summary>
    private static string Whole(string? name, int maxBytes) =>
        name == "" || System.Text.Encoding.UTF8.GetByteCount(name ?? "") > maxBytes
            ? throw new RequestRefusedException($"nothing in the cluster is called '{name}'") { IsNotFound = true }
            : name ?? "";
}

/// <summary>The result of a command that is done.</summary>
/// <param name="HasChanged">False if it was so already.</param>
/// <param name="Status">Just after it. Null if it did not wait, or was to leave, or the node has ended.</param>
/// <param name="Shortfall">What is not as commanded although the cluster has done all that it can; else null.</param>
public sealed record CommandOutcome(bool HasChanged, ClusterStatus? Status, string? Shortfall);
