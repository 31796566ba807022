using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Compares the parameters of an operation with those with which it last ran. Nodes record only a checksum of them.
/// </summary>
/// <remarks>
/// An operation's record has up to three checksums. <c>Digest</c> covers all parameters, <c>RestartDigest</c> those
/// whose change requires a restart, and <c>SecureDigest</c> those that are not secret. <c>state.Input.Digest</c> is the
/// function that computes them; if it is null, no change is detected. An orphan is a resource that is no longer
/// configured, and an implied resource is one that the scheduler adds, such as the container of a bundle.
/// </remarks>
internal sealed class ParameterChangeDetector(ClusterState state)
{
    private const long DefaultTimeoutMs = 20_000;

    /// <summary>
    /// Returns whether a running resource needs a reload or a restart because its configured parameters have changed.
    /// </summary>
    public Change GetRequiredChange(Instance instance, Node node)
    {
        Invariant.That(instance.IsPrimitive);
        if (state.Input.Digest is null || instance.IsOrphan || instance.Definition.IsImplied) return Change.None;
        var baseline = (instance.Records[node.Index]?.Operations ?? [])
            .Where(IsBaselineOperation)
            .MaxBy(operation => operation.Call);
        if (baseline is not { Digest: not null }) return Change.None;

        // Apart from a start, an operation's checksum is used only if the agent ran to its end.
        var isComparable = baseline.Status == OperationStatus.Done || baseline.Task == "start";
        return isComparable ? CompareWithOperation(baseline, instance, node) : Change.None;
    }

    /// <summary>
    /// Whether an operation's record shows the parameters with which the resource runs: it is a probe, or a one-time
    /// operation that has succeeded and left the resource active.
    /// </summary>
    private static bool IsBaselineOperation(OperationRecord operation)
    {
        if (operation.IntervalMs != 0) return false;
        if (operation.Task == "monitor") return true;
        return !OperationReplay.HasFailed(operation)
            && operation.Task is "start" or "migrate_from" or "promote" or "demote";
    }

    /// <summary>
    /// Compares the current parameters with those of the given operation. A reload suffices if the parameters that
    /// require a restart are unchanged.
    /// </summary>
    private Change CompareWithOperation(OperationRecord baseline, Instance instance, Node node)
    {
        Invariant.That(baseline.Digest is not null);
        var parameters = EvaluateParameters(instance, node, baseline);
        if (MatchesDigest(parameters, baseline.Digest) || MatchesSecureDigest(parameters, baseline)) return Change.None;
        // Parameters that are set on the operation itself rule out a reload.
        var hasOwnParameters = Operations.Find(instance, baseline.Task, intervalMs: 0) is { Parameters.Count: > 0 };
        if (hasOwnParameters || baseline.RestartDigest is null) return Change.Restart;

        // If the record does not name the parameters that require a restart, all of them do.
        var restartParameterNames = baseline.RestartParameters?.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var restartParameters =
            parameters.Where(pair => restartParameterNames is null || restartParameterNames.Contains(pair.Key));
        return MatchesDigest(restartParameters, baseline.RestartDigest) ? Change.Reload : Change.Restart;
    }

    /// <summary>Whether an operation ran with different parameters than it would have now.</summary>
    public bool HasChanged(Instance instance, Node node, OperationRecord operation)
    {
        Invariant.That(instance.IsPrimitive);
        if (state.Input.Digest is null || operation.Digest is null) return false;
        if (instance.IsOrphan || instance.Definition.IsImplied) return false;
        var parameters = EvaluateParameters(instance, node, operation);
        // If secrets are masked, the full checksum cannot match, so a match of the other parameters is enough.
        if (MatchesSecureDigest(parameters, operation)) return false;
        if (operation.IntervalMs == 0) return !MatchesDigest(parameters, operation.Digest);

        // The checksum of a recurring operation includes its timeout.
        var timeout = GetTimeoutMs(instance, operation).ToString(CultureInfo.InvariantCulture);
        return !MatchesDigest(parameters.Append(KeyValuePair.Create("CRM_meta_timeout", timeout)), operation.Digest);
    }

    /// <summary>
    /// Whether the recorded failure is obsolete, because the resource's parameters have changed since.
    /// </summary>
    public bool HasOutdatedFailure(Instance instance, Node node)
    {
        Invariant.That(instance.IsPrimitive);
        if (state.Input.Digest is null || instance.Definition.IsImplied) return false;
        if (FindLastFailure(instance, node) is not { } failure) return false;

        // Normally GetRequiredChange tells whether the parameters have changed, but it ignores orphans and failed
        // starts. For a top-level orphan or a failed start, compare with the checksum in the failure's own record.
        var usesFailureDigest = instance.IsOrphan ? instance.Parent is null : failure.Task == "start";
        if (failure.Digest is { } digest && usesFailureDigest)
            return !MatchesDigest(EvaluateParameters(instance, node, failure), digest);
        return GetRequiredChange(instance, node) != Change.None;
    }

    /// <summary>Whether the node has a record of the resource's last failure.</summary>
    public static bool HasFailureRecord(Instance instance, Node node) => FindLastFailure(instance, node) is not null;

    /// <summary>Whether a parameter's value was replaced by asterisks to hide a secret.</summary>
    public static bool IsMasked(KeyValuePair<string, string> parameter) =>
        parameter.Value.Length > 0 && parameter.Value.All(letter => letter == '*');

    /// <summary>
    /// Returns the extra record that Pacemaker keeps of the last failure, if that was a start or a monitor; else null.
    /// </summary>
    private static OperationRecord? FindLastFailure(Instance instance, Node node)
    {
        if (instance.Records[node.Index] is not { } record) return null;
        for (var index = 0; index < record.Operations.Count; index++)
            if (record.Operations[index] is { Task: "start" or "monitor" or "asyncmon" } operation
                && operation.ExitCode != operation.Expected
                && operation.Id.Contains("_last_failure_", StringComparison.Ordinal))
                return operation;
        return null;
    }

    private bool MatchesDigest(IEnumerable<KeyValuePair<string, string>> parameters, string digest) =>
        state.Input.Digest is { } compute && compute([.. parameters]) == digest;

    /// <summary>
    /// Compares only the parameters that are not secret. This applies if secrets are masked, as they are when a
    /// cluster's state is shared.
    /// </summary>
    private bool MatchesSecureDigest(List<KeyValuePair<string, string>> parameters, OperationRecord operation)
    {
        Invariant.That(operation.Digest is not null);
        if (operation.SecureDigest is not { } digest) return false;
        if (!parameters.Exists(IsMasked)) return false;
        var secretNames = (operation.SecureParameters ?? "").Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return MatchesDigest(parameters.Where(
            pair => !secretNames.Contains(pair.Key) && !pair.Key.StartsWith("pcmk_", StringComparison.Ordinal)),
            digest);
    }

    /// <summary>Returns a recurring operation's timeout: its own, the operation default, or else 20 seconds.</summary>
    private long GetTimeoutMs(Instance instance, OperationRecord operation)
    {
        Invariant.That(operation.IntervalMs > 0);
        var definition = Operations.Find(instance, operation.Task, operation.IntervalMs);
        var text = definition?.Timeout
            ?? Operations.EvaluateMetaAttributes(
                state, instance, definition, operation.Task, operation.IntervalMs)["timeout"];
        return text is null ? DefaultTimeoutMs : Written.Milliseconds(text);
    }

    /// <summary>
    /// Evaluates the current parameters for an operation: those of the resource, of its parents, and of the operation.
    /// </summary>
    private List<KeyValuePair<string, string>> EvaluateParameters(
        Instance instance, Node node, OperationRecord operation)
    {
        Invariant.That(instance.IsPrimitive);
        var rules = state.Rules with
        {
            NodeAttributes = node.Attributes,
            Resource = instance.Definition,
            Meta = instance.Meta,
        };
        var values = rules.MergeBlocks(instance.Definition.Parameters);
        for (var outer = instance.Parent; outer is not null; outer = outer.Parent)
            values = rules.MergeBlocks(outer.Definition.Parameters, values);
        if (Operations.Find(instance, operation.Task, operation.IntervalMs) is { } definition)
            values = rules.MergeBlocks(definition.Parameters, values);
        return values.All.ToList();
    }
}
