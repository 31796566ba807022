using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>The expiry of an operator's move or ban.</summary>
/// <param name="Banned">The node of a ban; null for the move of the group.</param>
/// <param name="Until">In seconds since 1970, by the clock of the node that got the command.</param>
/// <param name="Left">
/// The seconds that were left when it was last written. Zero if the date counts instead, as before protocol level 4.
/// </param>
/// <param name="Epoch">With <paramref name="Change"/>, the number of the state in which the countdown began.</param>
[Wire, ReleasedAt(3)]
public readonly partial record struct Lifetime(
    [Max(WireBounds.Id)] string Group, NodeId? Banned, [Max(Lifetime.LastDate)] long Until,
    [Since(FeatureLevel.Countdowns), Max(Lifetime.MaxSeconds)] long Left,
    [Since(FeatureLevel.Countdowns)] ulong Epoch, [Since(FeatureLevel.Countdowns)] ulong Change)
{
    /// <summary>The last second of the year 9999, after which no status could show the date.</summary>
    internal const long LastDate = 253_402_300_799;

    internal const long MaxSeconds = 1000 * TimeSpan.SecondsPerDay;

    /// <summary>
    /// Whether a later command about the same move or ban replaces this lifetime, with its own or with none.
    /// </summary>
    internal bool IsReplacedBy(OperatorAction action, NodeId node, string group) => Group == group && action switch
    {
        OperatorAction.Move => Banned is null,
        OperatorAction.Ban => Banned == node,
        _ => action == OperatorAction.Unmove,
    };

    /// <summary>Returns the group's overrides without the move or ban that has this lifetime.</summary>
    internal GroupOverride End(GroupOverride word)
    {
        var remaining = Banned is { } node ? word with { Banned = word.Banned - node } : word with { Preferred = null };
        var endsOpenMove = word.Moving == (Banned ?? word.Preferred);
        return endsOpenMove ? remaining with { Moving = null } : remaining;
    }
}
