using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>Looks up how a resource's operations are configured, taking the operation defaults into account.</summary>
internal static class Operations
{
    /// <summary>
    /// Whether an operation is an enabled recurring monitor. Nodes identify monitors by their interval, so two with the
    /// same interval are a mistake, and neither is used.
    /// </summary>
    public static bool IsRecurring(Instance instance, OperationDefinition operation)
    {
        Invariant.That(instance.IsPrimitive);
        if (operation is not { Name: "monitor", IntervalMs: > 0, Enabled: true }) return false;
        var operations = instance.Definition.Operations;
        for (var index = 0; index < operations.Count; index++)
            if (!ReferenceEquals(operations[index], operation) && operations[index].Name == "monitor"
                && operations[index].IntervalMs == operation.IntervalMs)
                return false;
        return true;
    }

    /// <summary>Returns an operation's <c>on-fail</c> policy; null if none is configured.</summary>
    public static string? GetOnFailPolicy(ClusterState state, Instance instance, string operationName, long intervalMs)
    {
        Invariant.That(instance.IsPrimitive);
        var operation = Find(instance, operationName, intervalMs);
        var policy = operation?.OnFail;
        policy ??= EvaluateMetaAttributes(state, instance, operation, operationName, intervalMs)["on-fail"];
        if (policy is not null) return policy;

        // A quirk is a peculiarity of Pacemaker, which the scheduler imitates for input that comes from Pacemaker.
        var inheritsPolicy = operationName == "demote" && state.HasQuirk(Quirk.DemotionInheritsOnFail);
        return inheritsPolicy ? GetPromotedMonitorPolicy(instance) : null;
    }

    /// <summary>
    /// Returns the <c>on-fail</c> policy of the promoted role's monitor, which a demotion inherits if it has none of
    /// its own.
    /// </summary>
    private static string? GetPromotedMonitorPolicy(Instance instance) => instance.Definition.Operations.LastOrDefault(
        each => each is { Name: "monitor", Role: Role.Promoted, Enabled: true, OnFail: not (null or "demote") })
        ?.OnFail;

    /// <summary>Returns the enabled operation with that name and interval; null if there is none.</summary>
    public static OperationDefinition? Find(Instance instance, string operationName, long intervalMs)
    {
        Invariant.That(instance.IsPrimitive);
        // An orphan is not configured, and so has no operations. An example is a clone instance beyond clone-max.
        if (instance.IsOrphan) return null;
        var operations = instance.Definition.Operations;
        for (var index = 0; index < operations.Count; index++)
            if (operations[index].IntervalMs == intervalMs && operations[index].Enabled
                && operations[index].Name == operationName)
                return operations[index];
        return null;
    }

    /// <summary>Returns an operation's meta attributes, combined with the operation defaults.</summary>
    public static Values EvaluateMetaAttributes(
        ClusterState state, Instance instance, OperationDefinition? operation, string operationName, long intervalMs)
    {
        Invariant.That(instance.IsPrimitive);
        var rules = state.Rules with
        {
            Resource = instance.Definition,
            Operation = operationName,
            OperationIntervalMs = intervalMs,
        };
        return rules.MergeBlocks(state.Input.OperationDefaults, rules.MergeBlocks(operation?.Meta ?? []));
    }
}
