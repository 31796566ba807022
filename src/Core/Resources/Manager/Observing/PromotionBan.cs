using Ocf.Groups;

namespace Ocf.Resources;

/// <summary>
/// A constraint that allows the promoted role of a clone only on the <c>Exempt</c> nodes. DRBD's fence-peer handler
/// sets one to keep outdated replicas from being promoted. It is stored as an attribute, so it needs no new revision of
/// the configuration, and like a promotion score it is up to date before anything is promoted.
/// </summary>
/// <param name="Source">The constraint's original text, which its author expects to read back unchanged.</param>
internal sealed record PromotionBan(string Group, string Id, IReadOnlyList<string> Exempt, string Source)
{
    public const string Scope = "promotion-ban";

    public AttributeName AttributeName => new(Scope, Group, Id);

    /// <summary>The attribute's value: the exempt nodes on the first line, followed by the original text.</summary>
    public string Value => $"{string.Join(' ', Exempt)}\n{Source}";

    /// <summary>Parses the attribute, or returns null if it is not a promotion ban.</summary>
    public static PromotionBan? Parse(AttributeName name, string? value) =>
        name.Scope == Scope && value?.Split('\n', 2) is [var exempt, var source]
            ? new PromotionBan(name.Owner, name.Name, exempt.Split(' '), source)
            : null;

    public bool BansNode(string node) => !Exempt.Contains(node, StringComparer.OrdinalIgnoreCase);
}
