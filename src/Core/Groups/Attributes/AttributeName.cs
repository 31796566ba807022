using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// What an attribute is called (paper 4.4.5): something that agents and operators say of a node, or of the cluster, and
/// that all nodes know.
/// </summary>
/// <param name="Scope">
/// <see cref="Transient"/>, <see cref="Permanent"/>, or what else resource agents distinguish, such as options.
/// </param>
/// <param name="Owner">The node, or the set of options.</param>
[Wire]
public readonly partial record struct AttributeName(
    [Max(AttributeName.Longest)] string Scope,
    [Max(AttributeName.Longest)] string Owner,
    [Max(AttributeName.Longest)] string Name)
{
    /// <summary>Such an attribute of a node lasts until the machine boots, or the node leaves the cluster.</summary>
    public const string Transient = "reboot";

    /// <summary>Such an attribute of a node lasts until it is removed.</summary>
    public const string Permanent = "forever";

    /// <summary>What the keys of attributes begin with.</summary>
    public const string Prefix = ClusterEntry.Prefix + "attributes/";

    /// <summary>The state of a ticket that the cluster holds.</summary>
    public const string Granted = "granted";

    /// <summary>Begins the name of a transient attribute that reports a call which Ocf does not support.</summary>
    internal const string UnsupportedCall = "unsupported-call";

    /// <summary>The values of <see cref="Disk"/>.</summary>
    internal const string DiskIsLow = "low", DiskIsFull = "full";

    /// <summary>The scope in which the agent of a database keeps its state, by compare-and-set.</summary>
    internal const string Database = "database";

    internal const int Longest = 128;
    private const string Promotion = "master-";

    /// <summary>The score with which that node wants the promoted instance of a resource.</summary>
    public static AttributeName PromotionScore(string node, string resource) =>
        new(Transient, node, Promotion + resource);

    /// <summary>The agent of a resource whose promoted instance is on that node.</summary>
    public static AttributeName Promoted(string node, string resource) => new(Transient, node, "promoted-" + resource);

    /// <summary>That node's report of a disk that fills; absent while it has room.</summary>
    internal static AttributeName Disk(string node) => new(Transient, node, "ocf-disk");

    /// <summary>Whether this cluster holds a ticket: <see cref="Granted"/>, in standby, or not at all.</summary>
    public static AttributeName Ticket(string ticket) => new("ticket", ticket, "state");

    /// <summary>The resource whose promotion score it is; null if it is none.</summary>
    public string? PromotedResource =>
        Name.StartsWith(Promotion, StringComparison.Ordinal) ? Name[Promotion.Length..] : null;

    /// <summary>The key under which the replicated state has the attribute.</summary>
    public string Key => $"{Prefix}{Scope}/{Owner}/{Name}";

    /// <summary>Whether its key tells it from every other attribute, and is not too long.</summary>
    public bool IsValid => IsPlain(Scope) && IsPlain(Owner) && IsPlain(Name)
        && System.Text.Encoding.UTF8.GetByteCount(Key) <= StateLimits.Key;

    /// <summary>The attribute of that key; null if it is that of something else.</summary>
    public static AttributeName? Of(string key) =>
        key.StartsWith(Prefix, StringComparison.Ordinal) && key.AsSpan(Prefix.Length).Count(StateLimits.Below) == 2
        && key[Prefix.Length..].Split(StateLimits.Below) is [var scope, var owner, var name]
        && IsPlain(scope) && IsPlain(owner) && IsPlain(name)
            ? new AttributeName(scope, owner, name)
            : null;

    /// <summary>
    /// The entry above the transient attributes of a node: it says in which boot of the machine they were said.
    /// </summary>
    internal static string BootKeyOf(string node) => $"{Prefix}{Transient}/{node}";

    /// <summary>The entry above the permanent attributes of a node. A name that is too long has none below.</summary>
    internal static string PermanentKeyOf(string node) =>
        $"{Prefix}{Permanent}/{node[..Math.Min(node.Length, Longest + 1)]}";

    private static bool IsPlain(string part) => part != "" && !part.Contains(StateLimits.Below);
}
