using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Bundles the attributes that affect placement: promotion scores, node attributes, tickets, earlier failures,
/// placement locks and disk space. Agents and operators set them.
/// </summary>
/// <param name="previous">
/// The instance for the previous configuration in this incarnation; null if there was none.
/// </param>
internal sealed class PlacementAttributes(ClusterConfiguration configuration, PlacementAttributes? previous = null)
{
    public PromotionScores Scores { get; } = new(configuration);

    /// <summary>The node attributes that placement rules test.</summary>
    public RuleAttributes Facts { get; } = new(configuration);

    public TicketStates Tickets { get; } = previous?.Tickets.CreateFor(configuration) ?? new(configuration);

    public FailureBans Failures { get; } = new(configuration);

    public PlacementLocks Locks { get; } = new(configuration, previous?.Locks);

    public DiskShortageTracker Disks { get; } = new(configuration, previous?.Disks);

    /// <summary>Applies changed attributes. Returns true if anything that affects placement has changed.</summary>
    public bool Apply(AttributesChanged changed)
    {
        Invariant.That(changed.IsWhole || changed.Changes.Count > 0);
        // The | operator does not short-circuit. That is intended, because every part must see the change.
        return Scores.Apply(changed) | Facts.Apply(changed) | Tickets.Apply(changed) | Failures.Apply(changed)
            | Locks.Apply(changed) | Disks.Apply(changed);
    }
}
