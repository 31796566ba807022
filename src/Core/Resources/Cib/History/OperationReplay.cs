using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Replays the recorded operations of one resource on one node, in the order in which they were called, to derive the
/// resource's current role and failures there. <see cref="HistoryReader"/> applies the result.
/// </summary>
/// <remarks>
/// The constructor does the whole replay, and the properties hold the result. A probe is a monitor with interval zero.
/// <para>
/// Roles are compared by their order: <c>Stopped</c>, <c>Started</c>, <c>Unpromoted</c>, <c>Promoted</c>. An instance's
/// <c>ActiveRole</c> is the role in which it starts.
/// </para>
/// <para>
/// Responses to failures are compared by severity: <c>Ignore</c>, <c>Demote</c>, <c>Restart</c>,
/// <c>RestartContainer</c>, <c>ResetRemote</c>, <c>Block</c>, <c>Stop</c>, <c>Standby</c>, <c>Fence</c>.
/// </para>
/// <para>
/// A "connection" is the resource that connects a remote node. Its <c>ReconnectMs</c> is how long it stays down after a
/// failure.
/// </para>
/// </remarks>
internal sealed class OperationReplay
{
    // Statuses of Pacemaker that the enum does not name: an error that rules out this node, and one that rules out all.
    private const OperationStatus HardError = (OperationStatus)5;
    private const OperationStatus FatalError = (OperationStatus)6;

    // OCF exit codes.
    private const int Success = 0;
    private const int InvalidArguments = 2;
    private const int Unimplemented = 3;
    private const int NoPermission = 4;
    private const int NotInstalled = 5;
    private const int NotConfigured = 6;
    private const int NotRunning = 7;
    private const int RunningPromoted = 8;
    private const int FailedPromoted = 9;
    private const int Degraded = 190;
    private const int DegradedPromoted = 191;

    private readonly ClusterState _state;
    private readonly Instance _instance;
    private readonly Node _node;

    public OperationReplay(ClusterState state, Instance instance, Node node, ResourceRecord record)
    {
        Invariant.That(instance.IsPrimitive);
        _state = state;
        _instance = instance;
        _node = node;
        var operations = SortByCall(record);
        for (var index = 0; index < operations.Count; index++)
        {
            var operation = operations[index];
            var isSupersededMonitor = operation.Task == "monitor" && IsSuperseded(operation, operations);
            if (!isSupersededMonitor) Apply(operation);
        }
    }

    public Role Role { get; private set; } = Role.Stopped;

    /// <summary>The most severe <c>on-fail</c> response that is still in force.</summary>
    public FailureResponse Response { get; private set; } = FailureResponse.Ignore;

    /// <summary>Whether the agent cannot work on this node.</summary>
    public bool IsUnusableOnNode { get; private set; }

    /// <summary>Whether the agent cannot work on any node.</summary>
    public bool IsUnusableEverywhere { get; private set; }

    /// <summary>Whether an operation has failed whose failure needs no recovery.</summary>
    public bool IsFailureIgnored { get; private set; }

    /// <summary>False if all operations are pending, or are failures that have expired.</summary>
    public bool HasKnownState { get; private set; }

    public bool HasFailedToPromote { get; private set; }

    /// <summary>Whether a stop has failed on this node, to which the resource then does not return.</summary>
    public bool HasFailedToStop { get; private set; }

    /// <summary>Whether a start is still pending.</summary>
    public bool IsStarting { get; private set; }

    /// <summary>The last migration away from this node, unless a later operation has superseded it.</summary>
    public OperationRecord? OutgoingMigration { get; private set; }

    /// <summary>Returns the operations by call number. Those without a number yet come last.</summary>
    public static IReadOnlyList<OperationRecord> SortByCall(ResourceRecord record)
    {
        var operations = record.Operations;
        for (var index = 1; index < operations.Count; index++)
            if (GetCallOrder(operations[index]) < GetCallOrder(operations[index - 1]))
                return [.. operations.OrderBy(GetCallOrder)];
        return operations;
    }

    private static int GetCallOrder(OperationRecord operation) => operation.Call < 0 ? int.MaxValue : operation.Call;

    /// <summary>
    /// Returns an operation's exit code, with the "degraded" codes mapped to their healthy equivalents, because they
    /// are not failures.
    /// </summary>
    public static int NormalizeExitCode(OperationRecord operation) => operation.ExitCode switch
    {
        Degraded => Success,
        DegradedPromoted => RunningPromoted,
        var code => code,
    };

    /// <summary>
    /// Whether an operation has ended with an unexpected result. A probe that finds the resource running, stopped or
    /// unusable on its node has not failed.
    /// </summary>
    public static bool HasFailed(OperationRecord operation)
    {
        if (operation.Status is OperationStatus.Pending or OperationStatus.Cancelled) return false;
        var code = NormalizeExitCode(operation);
        var isProbe = operation is { Task: "monitor", IntervalMs: 0 };
        var isValidProbeResult =
            isProbe && code is Success or NotRunning or RunningPromoted or InvalidArguments or NotInstalled;
        return code != operation.Expected && !isValidProbeResult;
    }

    /// <summary>Whether a failed monitor or probe has succeeded since, so that the failure no longer counts.</summary>
    private static bool IsSuperseded(OperationRecord failure, IReadOnlyList<OperationRecord> operations) =>
        HasFailed(failure)
            && operations.Any(later => later.Task == failure.Task && later.IntervalMs == failure.IntervalMs
            && later.Call >= failure.Call && later.ChangedAt > failure.ChangedAt && !HasFailed(later));

    private void Apply(OperationRecord operation)
    {
        Invariant.That(Role != Role.Unknown);
        var affectsState = operation.Task
            is "monitor" or "start" or "stop" or "promote" or "demote" or "migrate_to" or "migrate_from" or "asyncmon";
        if (!affectsState) return;
        if (operation.Status == OperationStatus.Cancelled) return;
        if (operation.Status == OperationStatus.Pending) ApplyPending(operation);
        else if (HasFailed(operation)) ApplyFailure(operation);
        else ApplySuccess(operation);
    }

    private void ApplyPending(OperationRecord operation)
    {
        Invariant.That(operation.Status == OperationStatus.Pending);
        IsStarting = operation.Task == "start";
        if (operation.Task is "start" or "migrate_from") Role = _instance.ActiveRole;
        if (operation.Task == "promote") Role = Role.Promoted;
        if (operation.Task == "migrate_to") OutgoingMigration = operation;
    }

    private void ApplySuccess(OperationRecord operation)
    {
        Invariant.That(!HasFailed(operation));
        HasKnownState = true;
        switch (operation.Task)
        {
            // A start that was expected to report "not running", and did, has changed nothing.
            case "start" when NormalizeExitCode(operation) == NotRunning:
                break;
            case "start" or "migrate_from":
                Role = _instance.ActiveRole;
                ClearFailure();
                break;
            case "stop":
                Role = Role.Stopped;

                // A successful migration ends with a stop on its source, so its record must outlast this stop.
                var successfulMigration =
                    OutgoingMigration is { } migration && !HasFailed(migration) ? migration : null;
                ClearFailure();
                OutgoingMigration = successfulMigration;
                break;
            case "promote":
                Role = Role.Promoted;
                ClearFailure();
                break;
            case "demote":
                Role = Role.Unpromoted;
                // A demotion is a recovery only for a failure that demanded no more than that.
                if (Response <= FailureResponse.Demote) ClearFailure();
                break;
            case "migrate_to":
                Role = _instance.ActiveRole;
                OutgoingMigration = operation;
                break;
            case "monitor":
                ApplyMonitor(operation);
                break;
        }
    }

    private void ApplyMonitor(OperationRecord operation)
    {
        Invariant.That(operation.Task == "monitor");
        var code = NormalizeExitCode(operation);
        if (operation.IntervalMs == 0 && code is InvalidArguments or NotInstalled) IsUnusableOnNode = true;
        if (code is NotRunning or InvalidArguments or NotInstalled) Role = Role.Stopped;
        else if (code == RunningPromoted) Role = Role.Promoted;
        else if (Role < _instance.ActiveRole) Role = _instance.ActiveRole;
    }

    /// <summary>
    /// Clears the failure after a recovery. The responses <c>Stop</c>, <c>Standby</c> and <c>Fence</c>, and the reset
    /// of a connection with a reconnect interval, stay in force until the failure is cleaned up or expires.
    /// </summary>
    private void ClearFailure()
    {
        var endsWithRecovery = Response == FailureResponse.ResetRemote
            ? _instance.ReconnectMs == 0
            : Response <= FailureResponse.Block;
        if (endsWithRecovery)
        {
            Response = FailureResponse.Ignore;
            HasFailedToPromote = false;
        }
        IsStarting = false;
        OutgoingMigration = null;
    }

    /// <summary>
    /// Records what a failed operation means: the response that it demands, where the resource can no longer run, and
    /// the role in which it has presumably left the resource.
    /// </summary>
    private void ApplyFailure(OperationRecord operation)
    {
        Invariant.That(HasFailed(operation));
        var response = ChooseResponse(operation);
        IsFailureIgnored |= response == FailureResponse.Ignore;
        var code = NormalizeExitCode(operation);
        var isFoundStopped = code == NotRunning && operation.Task == "monitor";
        var isUnmanaged = _instance is { IsManaged: false, IsBlocked: false };
        if (isFoundStopped && isUnmanaged && !_state.LacksFencing)
        {
            // Someone else has stopped the unmanaged resource, which is allowed.
            Role = Role.Stopped;
            HasKnownState = true;
            return;
        }

        if (IsExpired(operation)) return;
        HasKnownState = true;
        var needsRecovery = response != FailureResponse.Ignore;
        IsUnusableOnNode |= needsRecovery && IsHardError(operation);

        // A fatal error rules out all nodes even if failures are ignored, except when it comes from a stop.
        var isFatal = code == NotConfigured || operation.Status == FatalError;
        var isIgnoredStop = !needsRecovery && operation.Task == "stop";
        IsUnusableEverywhere |= isFatal && !isIgnoredStop;
        HasFailedToPromote |= needsRecovery && operation.Task == "promote";
        if (operation.Task == "migrate_to") OutgoingMigration = operation;
        if (response > Response) Response = response;

        // Assume that the failed operation has left the resource active, so that it is recovered. The exception is a
        // failed stop that is ignored, or that the restart of the resource's container makes up for.
        Role = operation.Task switch
        {
            "stop" when response is FailureResponse.RestartContainer or FailureResponse.Ignore => Role.Stopped,
            "promote" => Role.Promoted,
            "demote" when response == FailureResponse.Block => Role.Promoted,
            "demote" => _instance.ActiveRole,
            _ when code is RunningPromoted or FailedPromoted => Role.Promoted,
            _ => Role < _instance.ActiveRole ? _instance.ActiveRole : Role,
        };

        // A failed stop is either treated as a success, or keeps the resource from returning to this node.
        if (operation.Task != "stop") return;
        var isTreatedAsStopped = Role == Role.Stopped;
        if (isTreatedAsStopped) IsFailureIgnored = true;
        else HasFailedToStop = true;
    }

    /// <summary>Whether the agent's result means that another attempt on this node is useless.</summary>
    private static bool IsHardError(OperationRecord operation) =>
        operation is { ExitCode: InvalidArguments or NoPermission or NotInstalled or NotConfigured }
            or { ExitCode: Unimplemented, IntervalMs: 0 }
            or { Status: HardError or OperationStatus.NotInstalled };

    /// <summary>
    /// Whether a failure has expired. All failures of a resource expire together. One that is configured to block stays
    /// until an administrator cleans it up, and a connection's failure stays until its node is fenced.
    /// </summary>
    private bool IsExpired(OperationRecord operation)
    {
        Invariant.That(HasFailed(operation));
        var isConnectionToUnfencedNode = _instance is { ReconnectMs: > 0, RemoteNode.Record: not { Fenced: true } };
        if (isConnectionToUnfencedNode && operation.IntervalMs > 0 && _state.Options.FencingEnabled) return false;
        var timeoutSeconds = _instance.FailureTimeoutMs / 1000;
        var isOldEnough =
            timeoutSeconds > 0 && operation.ChangedAt > 0 && operation.ChangedAt + timeoutSeconds <= _state.Input.Now;
        if (!isOldEnough) return false;
        var failures = new FailCount(_state, _instance, _node);
        return (failures.Count == 0 || failures.HasExpired) && GetOnFailPolicy(operation) != "block";
    }

    private string? GetOnFailPolicy(OperationRecord operation) =>
        operation.OnFail ?? Operations.GetOnFailPolicy(_state, _instance, operation.Task, operation.IntervalMs);

    /// <summary>
    /// Returns the response to a failed operation: its <c>on-fail</c> policy, or a default if that is null. The first
    /// arm that matches decides.
    /// </summary>
    private FailureResponse ChooseResponse(OperationRecord operation)
    {
        Invariant.That(HasFailed(operation));
        var canFence = _state.Options.FencingEnabled;
        return GetOnFailPolicy(operation) switch
        {
            "ignore" when operation.Status != OperationStatus.NotInstalled => FailureResponse.Ignore,
            // A stop that cannot work on this node blocks the resource if there is no fencing to end it.
            _ when operation is { Task: "stop", ExitCode: InvalidArguments or NoPermission or NotInstalled }
                && !canFence => FailureResponse.Block,
            "demote" => FailureResponse.Demote,
            "block" => FailureResponse.Block,
            "stop" => FailureResponse.Stop,
            "standby" => FailureResponse.Standby,
            "fence" => canFence ? FailureResponse.Fence : FailureResponse.Stop,
            "restart-container" => FailureResponse.RestartContainer,
            null when _instance.Container is not null => FailureResponse.RestartContainer,
            null when ResetsRemoteNode(operation, canFence) => FailureResponse.ResetRemote,
            _ when operation.Task == "stop" => canFence ? FailureResponse.Fence : FailureResponse.Block,
            _ => FailureResponse.Restart,
        };
    }

    /// <summary>
    /// Whether this failure of a connection resets its remote node by default. A failed start or probe does not, and a
    /// failed stop does only with fencing.
    /// </summary>
    private bool ResetsRemoteNode(OperationRecord operation, bool canFence)
    {
        if (_instance is not { RemoteNode: not null, IsManaged: true }) return false;
        if (operation is { Task: "start" } or { Task: "monitor", IntervalMs: 0 }) return false;
        return canFence || operation.Task != "stop";
    }
}
