using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Replaces a planned stop and start with a live migration: <c>migrate_to</c> on the source, then <c>migrate_from</c>
/// on the target.
/// </summary>
/// <remarks>
/// The graph gets the chain <c>migrate_to</c>, <c>migrate_from</c> (the arrival), and a stop that cleans up the source.
/// The start stays in the graph as a pseudo-action, which no node executes.
/// </remarks>
internal sealed class MigrationSteps(ActionGraph graph)
{
    // The planned migrations by the index of their instance; null if nothing migrates.
    private SortedDictionary<int, Move>? _migrations;

    /// <summary>Whether the instance is allowed and healthy enough to migrate from its node to its target.</summary>
    public static bool CanMigrate(Instance instance)
    {
        Invariant.That(instance.IsPrimitive);
        // By default, only the connection to a remote node without a container migrates.
        var isAllowed = instance.Settings.AllowsMigration ?? instance is { RemoteNode: not null, Container: null };
        if (!isAllowed || instance.IsFailed || instance.IsOnlyInferred || instance.IsStarting) return false;
        if (instance.Target is not { } target) return false;
        // A migration that is half done can only be completed on the node to which it was heading.
        if (instance.PartialMigration is { } partialMigration) return partialMigration.Target == target;
        // Otherwise the instance must run on exactly one healthy node, other than its target.
        return instance.RunningOn is [var source] && source != target && source is { IsOnline: true, IsUnclean: false };
    }

    /// <summary>Whether a migration takes the place of the planned stop and start.</summary>
    public static bool IsMigrationPlanned(ResourceSteps steps) =>
        steps.Start is { IsPlanned: true, IsMigration: true } && !IsStopNeededByDemotion(steps);

    /// <summary>Adds the steps of every planned migration, and orders them after their prerequisites.</summary>
    public void Add(List<ResourceSteps> allSteps)
    {
        foreach (var steps in allSteps)
        {
            Invariant.That(!steps.IsMigrating);
            if (IsMigrationPlanned(steps) && steps.Start is { } start) Add(steps, start);
        }

        if (_migrations is null) return;
        foreach (var migration in _migrations.Values) OrderAfterPrerequisites(migration);
    }

    /// <summary>
    /// Whether a planned demotion of another resource needs this resource to stop first, which rules out a migration.
    /// </summary>
    private static bool IsStopNeededByDemotion(ResourceSteps steps)
    {
        Invariant.That(steps.Start is not null);
        foreach (var stop in steps.Stops)
            // NeedsFirst marks a link whose later action cannot run without the earlier one, which is the stop.
            foreach (var (successor, link) in stop.Successors)
                if ((link & Link.NeedsFirst) != 0 && successor is { IsPlanned: true, Action: AgentAction.Demote }
                    && successor.Instance != steps.Instance)
                    return true;
        return false;
    }

    private void Add(ResourceSteps steps, ClusterAction start)
    {
        var instance = steps.Instance;
        var partialMigration = instance.PartialMigration;
        var source = partialMigration?.Source ?? instance.RunningOn[0];
        Invariant.That(source != start.Node);
        var migrateFrom = graph.Add(AgentAction.MigrateFrom, instance, start.Node, isRequired: true, "moves alive");
        // A migration that is half done needs only its migrate_from.
        var firstStep = partialMigration is null
            ? graph.Add(AgentAction.MigrateTo, instance, source, isRequired: true, "moves alive")
            : migrateFrom;
        if (firstStep != migrateFrom) ClusterAction.Connect(firstStep, migrateFrom, Link.NeedsFirst);
        _migrations ??= [];
        _migrations.Add(instance.Index, new Move(steps, firstStep, migrateFrom));
        start.IsPseudo = true;
        foreach (var stop in steps.Stops)
        {
            if (stop.Node == source)
            {
                // The stop on the source only cleans up, after the resource has arrived.
                ClusterAction.Connect(migrateFrom, stop, Link.Order);
            }
            else if (stop.Node is { } node && instance.LeftoverNodes.Contains(node))
            {
                // Stop the leftovers of an earlier migration first
                // (scenario a-resource-migrates-back-to-what-it-has-left-behind).
                ClusterAction.Connect(stop, firstStep, Link.Order);
            }
            else
            {
                // A stop on any other node is not needed for the migration.
                stop.IsRequired = false;
            }
        }

        steps.IsMigrating = true;
    }

    /// <summary>
    /// Makes a migration wait for the steps of other resources that its stop and its start wait for. For example, a
    /// virtual machine migrates only once its storage runs on the target, and its dependents on the source have
    /// stopped.
    /// </summary>
    private void OrderAfterPrerequisites(Move migration)
    {
        Invariant.That(_migrations is not null && migration.Steps.Start is not null);
        var isHalfDone = migration.FirstStep == migration.Arrival;
        if (isHalfDone) return;
        foreach (var replacedStep in migration.Steps.Stops.Append(migration.Steps.Start))
            foreach (var (predecessor, _) in replacedStep.Predecessors)
            {
                if (predecessor.Instance == replacedStep.Instance) continue;
                // A step that belongs to no instance is looked up as -1, which finds no migration.
                var otherMigration = _migrations.GetValueOrDefault(predecessor.Instance?.Index ?? -1);

                // If the other resource migrates too, wait for its arrival instead of its start, and ignore its other
                // steps.
                if (otherMigration is not null && predecessor.Action != AgentAction.Start) continue;
                var prerequisite = otherMigration?.Arrival ?? predecessor;

                // Skip a link that would close a cycle.
                if (!migration.FirstStep.FindTransitiveSuccessors().Contains(prerequisite.Index))
                    ClusterAction.Connect(prerequisite, migration.FirstStep, Link.Order);
            }
    }

    /// <summary>One migration. It begins with <c>migrate_to</c>, or with the arrival if it is half done.</summary>
    private sealed record Move(ResourceSteps Steps, ClusterAction FirstStep, ClusterAction Arrival);
}
