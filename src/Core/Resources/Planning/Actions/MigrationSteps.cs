using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Replaces a planned stop and start with a live migration: <c>migrate_to</c> on the source, then <c>migrate_from</c>
/// on the target.
/// </summary>
internal sealed class MigrationSteps(ActionGraph graph)
{
    // By the index of the instance; null if nothing migrates.
    private SortedDictionary<int, Move>? _moves;

    /// <summary>Whether the instance is allowed and healthy enough to migrate from its node to its target.</summary>
    public static bool IsPossible(Instance instance)
    {
        Invariant.That(instance.IsPrimitive);
        // By default, only the connection to a remote node without a container migrates.
        var isAllowed = instance.Settings.AllowsMigration ?? instance is { RemoteNode: not null, Container: null };
        if (!isAllowed || instance.IsFailed || instance.IsOnlyInferred || instance.IsStarting) return false;
        if (instance.Target is not { } target) return false;
        if (instance.PartialMigration is { } half) return half.Target == target;
        return instance.RunningOn is [var source] && source != target && source is { IsOnline: true, IsUnclean: false };
    }

    /// <summary>Whether a migration takes the place of the planned stop and start.</summary>
    public static bool IsPlanned(ResourceSteps steps) =>
        steps.Start is { IsPlanned: true, IsMigration: true } && !IsAwaited(steps);

    /// <summary>Adds the steps of every planned migration, and orders them after their prerequisites.</summary>
    public void Add(List<ResourceSteps> all)
    {
        foreach (var steps in all)
        {
            Invariant.That(!steps.IsMigrating);
            if (IsPlanned(steps) && steps.Start is { } start) Add(steps, start);
        }

        if (_moves is null) return;
        foreach (var move in _moves.Values) Order(move);
    }

    /// <summary>
    /// Whether a planned demotion of another resource needs this resource to stop first, which rules out a migration.
    /// </summary>
    private static bool IsAwaited(ResourceSteps steps)
    {
        Invariant.That(steps.Start is not null);
        foreach (var stop in steps.Stops)
            foreach (var (then, link) in stop.After)
                if ((link & Link.NeedsFirst) != 0 && then is { IsPlanned: true, Action: AgentAction.Demote }
                    && then.Instance != steps.Instance)
                    return true;
        return false;
    }

    private void Add(ResourceSteps steps, ClusterAction start)
    {
        var instance = steps.Instance;
        var half = instance.PartialMigration;
        var source = half?.Source ?? instance.RunningOn[0];
        Invariant.That(source != start.Node);
        var arrive = graph.Add(AgentAction.MigrateFrom, instance, start.Node, isRequired: true, "moves alive");
        // A migration that is half done needs only its migrate_from.
        var first = half is null
            ? graph.Add(AgentAction.MigrateTo, instance, source, isRequired: true, "moves alive")
            : arrive;
        if (first != arrive) ClusterAction.Connect(first, arrive, Link.NeedsFirst);
        _moves ??= [];
        _moves.Add(instance.Index, new Move(steps, first, arrive));
        start.IsPseudo = true;
        foreach (var stop in steps.Stops)
        {
            if (stop.Node == source) ClusterAction.Connect(arrive, stop, Link.Order);
            // Stop the leftovers of an earlier migration first
            // (scenario a-resource-migrates-back-to-what-it-has-left-behind).
            else if (stop.Node is { } node && instance.Leftovers.Contains(node))
                ClusterAction.Connect(stop, first, Link.Order);
            else stop.IsRequired = false;
        }

        steps.IsMigrating = true;
    }

    /// <summary>
    /// Makes a migration wait for everything that its stop and its start wait for, so that the storage runs on the
    /// target and the dependents on the source have stopped. If that is another migration, it waits only for the
    /// arrival.
    /// </summary>
    private void Order(Move move)
    {
        Invariant.That(_moves is not null && move.Steps.Start is not null);
        if (move.First == move.Arrival) return;
        foreach (var own in move.Steps.Stops.Append(move.Steps.Start))
            foreach (var (before, _) in own.Before)
            {
                if (before.Instance == own.Instance) continue;
                var other = _moves.GetValueOrDefault(before.Instance?.Index ?? -1);
                if (other is not null && before.Action != AgentAction.Start) continue;
                var awaited = other?.Arrival ?? before;

                // Skip a link that would close a cycle.
                if (!move.First.Followers().Contains(awaited.Index))
                    ClusterAction.Connect(awaited, move.First, Link.Order);
            }
    }

    /// <summary>One migration. It begins with <c>migrate_to</c>, or with the arrival if it is half done.</summary>
    private sealed record Move(ResourceSteps Steps, ClusterAction First, ClusterAction Arrival);
}
