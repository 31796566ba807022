using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The name of an attribute (paper 4.4.5): a value that agents and operators set for a node or for the cluster, and
/// that is replicated to all nodes.
/// </summary>
/// <param name="Scope">
/// The kind of attribute: <see cref="Transient"/> or <see cref="Permanent"/> for a node's attribute, or another word,
/// such as "ticket", for an attribute of the cluster.
/// </param>
/// <param name="Owner">What the attribute belongs to: the name of a node, of a ticket or of a set of options.</param>
[Wire]
public readonly partial record struct AttributeName(
    [Max(AttributeName.MaxPartLength)] string Scope,
    [Max(AttributeName.MaxPartLength)] string Owner,
    [Max(AttributeName.MaxPartLength)] string Name)
{
    /// <summary>
    /// The scope of node attributes that last until the machine reboots, or the node leaves the cluster.
    /// </summary>
    public const string Transient = "reboot";

    /// <summary>The scope of node attributes that last until they are removed.</summary>
    public const string Permanent = "forever";

    /// <summary>What the keys of attributes begin with.</summary>
    public const string Prefix = ClusterEntry.Prefix + "attributes/";

    /// <summary>The state of a ticket that the cluster holds.</summary>
    public const string Granted = "granted";

    /// <summary>Begins the name of a transient attribute that reports a call which Ocf does not support.</summary>
    internal const string UnsupportedCallPrefix = "unsupported-call";

    /// <summary>The values of <see cref="DiskStatus"/>.</summary>
    internal const string DiskIsLow = "low", DiskIsFull = "full";

    /// <summary>The scope in which the agent of a database keeps its state, by compare-and-set.</summary>
    internal const string DatabaseScope = "database";

    internal const int MaxPartLength = 128;
    private const string PromotionScorePrefix = "master-";

    /// <summary>
    /// Returns the name of the attribute that says how strongly a node is preferred for the promoted instance of a
    /// resource.
    /// </summary>
    public static AttributeName PromotionScore(string node, string resource) =>
        new(Transient, node, PromotionScorePrefix + resource);

    /// <summary>The attribute that names the agent of a resource whose promoted instance is on that node.</summary>
    public static AttributeName Promoted(string node, string resource) => new(Transient, node, "promoted-" + resource);

    /// <summary>The attribute by which a node reports that its disk is filling up; absent while it has room.</summary>
    internal static AttributeName DiskStatus(string node) => new(Transient, node, "ocf-disk");

    /// <summary>
    /// The attribute for the state of a ticket in this cluster: <see cref="Granted"/>, in standby, or not held.
    /// </summary>
    public static AttributeName Ticket(string ticket) => new("ticket", ticket, "state");

    /// <summary>If this attribute is a promotion score, the resource that it is for; else null.</summary>
    public string? PromotedResource =>
        Name.StartsWith(PromotionScorePrefix, StringComparison.Ordinal) ? Name[PromotionScorePrefix.Length..] : null;

    /// <summary>The key under which the replicated state has the attribute.</summary>
    public string Key => $"{Prefix}{Scope}/{Owner}/{Name}";

    /// <summary>Whether the key is unambiguous and not too long.</summary>
    public bool IsValid => IsValidPart(Scope) && IsValidPart(Owner) && IsValidPart(Name)
        && System.Text.Encoding.UTF8.GetByteCount(Key) <= StateLimits.Key;

    /// <summary>Parses a key of the replicated state; null if the key is not that of an attribute.</summary>
    public static AttributeName? Of(string key)
    {
        if (!key.StartsWith(Prefix, StringComparison.Ordinal)) return null;
        // StateLimits.Below is the '/' between a key's parts. Counting first saves splitting keys of another shape.
        if (key.AsSpan(Prefix.Length).Count(StateLimits.Below) != 2) return null;
        if (key[Prefix.Length..].Split(StateLimits.Below) is not [var scope, var owner, var name]) return null;
        return IsValidPart(scope) && IsValidPart(owner) && IsValidPart(name)
            ? new AttributeName(scope, owner, name)
            : null;
    }

    /// <summary>
    /// Returns the key of the parent entry of a node's transient attributes, which records the boot of the machine in
    /// which they were set.
    /// </summary>
    internal static string BootKeyOf(string node) => $"{Prefix}{Transient}/{node}";

    /// <summary>
    /// Returns the key of the parent entry of a node's permanent attributes. An overlong node name is cut to one
    /// character more than a valid owner may have, so the key stays short and matches no attribute.
    /// </summary>
    internal static string PermanentKeyOf(string node) =>
        $"{Prefix}{Permanent}/{node[..Math.Min(node.Length, MaxPartLength + 1)]}";

    private static bool IsValidPart(string part) => part != "" && !part.Contains(StateLimits.Below);
}
