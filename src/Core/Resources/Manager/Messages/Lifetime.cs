using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>Records when an operator's move or ban expires. It is stored in the <see cref="OperatorState"/>.</summary>
/// <param name="Banned">The banned node; null if this is the lifetime of the group's move.</param>
/// <param name="Until">The expiry in seconds since 1970, by the clock of the node that received the command.</param>
/// <param name="Left">
/// The remaining seconds when this value was last written. Zero means that the expiry date applies instead of a
/// countdown, as it does before protocol level 4.
/// </param>
/// <param name="Epoch">The epoch part of the version of the operator state in which the countdown began.</param>
/// <param name="Change">The change counter of that version.</param>
[Wire, ReleasedAt(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct Lifetime(
    [Max(WireBounds.Id)] string Group, NodeId? Banned, [Max(Lifetime.LastDate)] long Until,
    [Since(FeatureLevel.Countdowns), Max(Lifetime.MaxSeconds)] long Left,
    [Since(FeatureLevel.Countdowns)] ulong Epoch, [Since(FeatureLevel.Countdowns)] ulong Change)
{
    /// <summary>The last second of the year 9999, after which no status could show the date.</summary>
    internal const long LastDate = 253_402_300_799;

    /// <summary>The longest lifetime: 1000 days.</summary>
    internal const long MaxSeconds = 1000 * TimeSpan.SecondsPerDay;

    /// <summary>
    /// Whether a later command replaces the move or ban that has this lifetime. The command may have another lifetime,
    /// or none.
    /// </summary>
    internal bool IsReplacedBy(OperatorAction action, NodeId node, string group) => Group == group && action switch
    {
        OperatorAction.Move => Banned is null,
        OperatorAction.Ban => Banned == node,
        _ => action == OperatorAction.Unmove,
    };

    /// <summary>Returns the group's overrides without the move or ban that has this lifetime.</summary>
    internal GroupOverride RemoveFrom(GroupOverride overrides)
    {
        var remaining = Banned is { } node
            ? overrides with { Banned = overrides.Banned - node }
            : overrides with { Preferred = null };
        // overrides.Moving is the node of a move or ban whose outcome is still being checked. If that is the expiring
        // move or ban, stop checking it.
        var nodeOfMoveOrBan = Banned ?? overrides.Preferred;
        var endsMoveInProgress = overrides.Moving == nodeOfMoveOrBan;
        return endsMoveInProgress ? remaining with { Moving = null } : remaining;
    }
}
