using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// What agents and operators say of nodes and of this cluster, as far as it decides where resources run.
/// </summary>
/// <param name="former">That of the configuration before in this incarnation; null if there was none.</param>
internal sealed class WhatIsSaid(ClusterConfiguration configuration, WhatIsSaid? former = null)
{
    public PromotionScores Scores { get; } = new(configuration);

    public NodeFacts Facts { get; } = new(configuration);

    public TicketStates Tickets { get; } = former?.Tickets.For(configuration) ?? new(configuration);

    public EarlierFailures Failures { get; } = new(configuration);

    public PlacementLocks Locks { get; } = new(configuration, former?.Locks);

    public ShortDisks Disks { get; } = new(configuration, former?.Disks);

    /// <returns>False if nothing of this has changed.</returns>
    public bool Take(AttributesChanged changed)
    {
        Invariant.That(changed.IsWhole || changed.Changes.Count > 0);
        return Scores.Take(changed) | Facts.Take(changed) | Tickets.Take(changed) | Failures.Take(changed)
            | Locks.Take(changed) | Disks.Take(changed);
    }
}
