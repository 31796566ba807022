using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Derives the state of live migrations from the operation history in Pacemaker's CIB. A migration has two halves: the
/// departure (<c>migrate_to</c> on the source) and then the arrival (<c>migrate_from</c> on the target). If the arrival
/// is missing or has failed, the resource may be active on either node.
/// </summary>
internal sealed class MigrationReader(ClusterState state)
{
    /// <summary>Applies each departure whose target is a known node other than its source.</summary>
    public void Read(List<(Instance Instance, Node Source, OperationRecord Departure)> departures)
    {
        foreach (var (instance, source, departure) in departures)
            if (departure.MigrateTarget is { } name && state.FindNodeByName(name) is { } target && target != source)
                Read(instance, source, departure, target);
    }

    /// <summary>
    /// Corrects where the instance runs, according to how far one migration got. The cases are, in order: the departure
    /// has failed, the arrival has succeeded, the arrival has failed, and the arrival is pending or not recorded.
    /// </summary>
    private static void Read(Instance instance, Node source, OperationRecord departure, Node target)
    {
        Invariant.That(source != target);
        var arrival = instance.Records[target.Index] is { } targetRecord
            ? OperationReplay.SortByCall(targetRecord).LastOrDefault(
                operation => operation.Task == "migrate_from" && operation.MigrateSource == source.Name)
            : null;
        var isActiveOnTarget = instance.RunningOn.Contains(target);
        if (OperationReplay.HasFailed(departure))
        {
            // It is not known how far the migration got, so assume that the resource is active on the target too.
            if (!isActiveOnTarget && target.IsOnline && !HasStoppedSince(instance, target, departure))
                instance.RunningOn = [target, .. instance.RunningOn];
            return;
        }

        var hasArrivalEnded = arrival is not null && arrival.Status != OperationStatus.Pending;
        if (arrival is not null && hasArrivalEnded && !OperationReplay.HasFailed(arrival))
        {
            // The resource has arrived, and what is left on the source only needs to be stopped.
            var sourceIndex = Array.IndexOf(instance.RunningOn, source);
            if (!isActiveOnTarget || sourceIndex < 0) return;
            instance.RunningOn = [.. instance.RunningOn[..sourceIndex], .. instance.RunningOn[(sourceIndex + 1)..]];
            instance.LeftoverNodes = [.. instance.LeftoverNodes, source];
            return;
        }

        if (hasArrivalEnded)
        {
            // The arrival has failed on the target.
            instance.IsFailed |= instance.IsActive;
            // Among nodes with equal scores, recovery prefers the first in RunningOn. That list is in the order in
            // which the nodes' histories were read, so reversing it prefers the node that was read last.
            Array.Reverse(instance.RunningOn);
            return;
        }

        // The migration cannot finish without its target, so what is left on the source needs recovery.
        if (!target.IsOnline)
        {
            instance.IsFailed |= instance.RunningOn.Contains(source);
            return;
        }

        // The arrival has not finished, so assume that the resource is active on the target. That is unnecessary if it
        // is known to be active there, and wrong if the target has no record of it or has stopped it since.
        if (isActiveOnTarget || instance.Records[target.Index] is null || HasStoppedSince(instance, target, departure))
            return;
        instance.RunningOn = [target, .. instance.RunningOn];
        if (instance.Role < Role.Started) instance.Role = Role.Started;

        // If the source still runs the resource, the migration is half done. Otherwise the resource is active only by
        // the assumption above.
        if (instance.RunningOn.Contains(source)) instance.PartialMigration = (source, target);
        else instance.IsOnlyInferred = true;
    }

    private static bool HasStoppedSince(Instance instance, Node node, OperationRecord departure) =>
        instance.Records[node.Index] is { } record && record.Operations.Any(
            operation => operation.Task == "stop" && operation.ChangedAt > departure.ChangedAt);
}
