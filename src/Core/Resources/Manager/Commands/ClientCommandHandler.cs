using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Validates the operator commands that clients send, and resolves the node and resource names in them. A command about
/// all instances of a unique clone or a bundle becomes a "batch" with one command for each instance. The client gets
/// one answer for the whole batch.
/// </summary>
/// <remarks>
/// In requests and commands, the subject is the id of the resource or group, <c>Patience</c> is the timeout,
/// <c>Once</c> is the idempotency key (empty for none), and <c>Life</c> is the incarnation that is to leave.
/// </remarks>
/// <param name="submit">Passes one command on; <see cref="OnAnswered"/> follows once for each.</param>
internal sealed class ClientCommandHandler(ManagerView view, Action<OperatorCommand, Effects> submit)
{
    /// <summary>The limit on a batch's concurrent commands, which leaves room for those of other clients.</summary>
    private const int MaxConcurrentPerBatch = OperatorCommand.MaxWaiting / 2;

    private const string InvalidTimeoutMessage = "no answer can take so long";

    // Each batch has at least one unanswered command, so there are at most OperatorCommand.MaxWaiting batches.
    private readonly List<Batch> _batches = [];

    /// <summary>Validates a client's command, and submits it, begins a batch for it, or refuses it.</summary>
    public void OnClientCommand(Instant now, OrderGiven request, Effects effects)
    {
        var kind = OperatorActionKind.Of(request.Action);
        var cluster = view.Configuration;
        var node = request.Node == "" ? view.Self : cluster.FindNode(request.Node);
        var subject = CommandSubjectResolver.FindIndex(kind, request.Subject, cluster);
        var isValidSubject = CommandSubjectResolver.IsValidSubject(kind, request.Subject, cluster);
        // An id that names no resource or group may name a unique clone or a bundle, and is then expanded to its
        // instances. That is impossible with an idempotency key, which cannot cover several commands. It is also
        // impossible for a move or a switchover, since no single node can run all instances.
        var mayBeExpanded = request.Once == "" && request.Action != OperatorAction.Move;
        var isBatch = !isValidSubject && mayBeExpanded && !kind.IsSwitchover;
        var instances =
            new Queue<string>(isBatch ? CommandSubjectResolver.ExpandInstances(kind, request.Subject, cluster) : []);

        string? notFoundReason = null;
        if (node is null) notFoundReason = $"there is no node '{request.Node}'";
        else if (!isValidSubject && instances.Count == 0)
            notFoundReason = CommandSubjectResolver.DescribeNotFound(kind, request.Subject, cluster);
        var refusal = notFoundReason ?? FindValidationError(request, kind);
        if (refusal is not null)
        {
            effects.Answer(
                request.Call,
                new OrderAnswered(OperatorOutcome.Refused, refusal, WasSoAlready: false, notFoundReason is not null));
            return;
        }

        // The lifetime of a move or ban in seconds, rounded up; zero for none.
        var lifetimeSeconds = (request.Lifetime.Ticks + TimeSpan.TicksPerSecond - 1) / TimeSpan.TicksPerSecond;

        // A "checked" move is refused or withdrawn unless the group then runs as intended. Every move is checked unless
        // it is forced. A move away from a node arrives as a ban with IsMove set, and is checked as well.
        var isUnforcedMove = request is { Action: OperatorAction.Move, IsForced: false };
        var isMoveAway = request.IsMove && !isBatch;
        var isCheckedMove = isUnforcedMove || isMoveAway;
        var command = new OperatorCommand(request.Action, node ?? view.Self, subject)
        {
            Subject = request.Subject,
            Patience = request.Patience,
            IsToBeCarriedOut = request.IsToBeCarriedOut,
            Once = request.Once,
            IsRetry = request.IsRetry,
            Life = request.Life,
            IsForced = request.IsForced,
            Until = lifetimeSeconds == 0 ? 0 : request.Host.Date + lifetimeSeconds,
            Lifetime = lifetimeSeconds,
            IsMove = isCheckedMove,
            Call = request.Call,
        };
        if (isBatch) _batches.Add(new Batch(request.Call, command, instances, now + request.Patience));
        else submit(command, effects);
    }

    /// <summary>Submits a command without an action, which only waits until the cluster has settled.</summary>
    public void OnAwaitSettled(AwaitSettled request, Effects effects)
    {
        var waitCommand = new OperatorCommand(Action: default, view.Self, Resource: 0)
        {
            IsWaitOnly = true, Patience = request.Timeout, Call = request.Call,
        };
        if (IsValidTimeout(request.Timeout)) submit(waitCommand, effects);
        else effects.Answer(request.Call, new OrderAnswered(OperatorOutcome.Refused, InvalidTimeoutMessage));
    }

    /// <summary>
    /// Sends a leave command to all nodes at once, so that no resource moves from one node to the next.
    /// </summary>
    public void OnStopCluster(Instant now, StopCluster request, Effects effects)
    {
        var refusal = FindStopRefusal(request);
        if (refusal is not null)
        {
            effects.Answer(request.Call, new OrderAnswered(OperatorOutcome.Refused, refusal));
            return;
        }

        var leave = new OperatorCommand(OperatorAction.Leave, view.Self, Resource: 0)
        {
            StopsCluster = true, IsForced = true, Patience = request.Timeout, Call = request.Call,
        };
        _batches.Add(
            new Batch(request.Call, leave, RemainingSubjects: [],
                now + request.Timeout) { SubmittedCount = view.Members.Count });
        foreach (var node in view.Members) submit(leave with { Node = node }, effects);
    }

    /// <summary>Returns why this node cannot stop the cluster; null if it can.</summary>
    private string? FindStopRefusal(StopCluster request)
    {
        if (!IsValidTimeout(request.Timeout)) return InvalidTimeoutMessage;
        if (view.Configuration.RemoteNodes.Contains(view.Self))
            return "this is a remote node; give the command on a member";
        return view.Current is null ? "this node has just started and knows no members yet; try again" : null;
    }

    /// <summary>Passes a command's answer to its client, or collects it if the command is part of a batch.</summary>
    public void OnAnswered(ClientCall call, OrderAnswered answer, Effects effects)
    {
        if (_batches.Find(each => each.Call == call) is not { } batch) effects.Answer(call, answer);
        else batch.Answers.Add(answer);
    }

    /// <summary>After each step: submits the next commands of each batch, and answers those that have ended.</summary>
    public void Advance(Instant now, Effects effects)
    {
        for (var i = _batches.Count - 1; i >= 0; i--)
        {
            var batch = _batches[i];
            while (now < batch.Deadline && batch.SubmittedCount - batch.Answers.Count < MaxConcurrentPerBatch
                && batch.RemainingSubjects.TryDequeue(out var subject))
            {
                batch.SubmittedCount++;
                submit(batch.Command with { Subject = subject, Patience = batch.Deadline - now }, effects);
            }

            if (batch.Answers.Count < batch.SubmittedCount) continue;
            // Every submitted command is answered. Subjects remain only if the deadline passed before their turn.
            if (batch.RemainingSubjects.Count > 0)
                batch.Answers
                    .Add(new(OperatorOutcome.Refused, $"the time was over before '{batch.RemainingSubjects.Peek()}'"));
            _batches.RemoveAt(i);
            effects.Answer(batch.Call, CombineAnswers(batch.Answers));
        }
    }

    private static OrderAnswered CombineAnswers(List<OrderAnswered> answers)
    {
        if (answers.Find(each => each.Outcome != OperatorOutcome.Done) is not { } failed)
            return new OrderAnswered(OperatorOutcome.Done, Why: "", answers.TrueForAll(each => each.WasSoAlready));
        // With mixed outcomes report Unknown, because Refused would imply that nothing has changed.
        return answers.TrueForAll(each => each.Outcome == failed.Outcome)
            ? failed
            : failed with { Outcome = OperatorOutcome.Unknown };
    }

    /// <summary>Returns why the command's options are invalid; null if they are valid.</summary>
    private static string? FindValidationError(OrderGiven request, OperatorActionKind kind)
    {
        // A leave is the only command without an idempotency key. Instead it must name the incarnation that is to
        // leave, or state that any incarnation will do.
        var lacksIncarnation = request is { Life: 0, IsForAnyLife: false };
        if (!kind.TakesKey && (request.Once != "" || lacksIncarnation))
            return $"'{kind.Word}' takes no key, but the incarnation of the node";
        if (request.IsRetry && request.Once == "") return "a retry needs the key of the first attempt";
        if (kind.IsSwitchover && request.Node == "") return "name the node that is to be promoted";
        if (!IsValidTimeout(request.Patience)) return InvalidTimeoutMessage;
        if (request is { IsForced: true, Action: not (OperatorAction.Leave or OperatorAction.Move) })
            return "only 'leave' and 'move' can be forced";
        if (request is { IsMove: true, Action: not OperatorAction.Ban }) return "only a ban can stand for a move";
        if (request.Lifetime != TimeSpan.Zero && !(kind.HasLifetime && IsValidLifetime(request.Lifetime)))
            return "only a move or a ban has a lifetime, and that is from a second to 1000 days";
        return null;
    }

    private static bool IsValidTimeout(TimeSpan time) => time > TimeSpan.Zero && time <= OrderGiven.MaxPatience;

    private static bool IsValidLifetime(TimeSpan time) =>
        time >= TimeSpan.FromSeconds(1) && time <= TimeSpan.FromSeconds(Lifetime.MaxSeconds);

    /// <summary>
    /// The commands that one client call has become. <paramref name="Command"/> is their template, and
    /// <paramref name="RemainingSubjects"/> holds the subjects for which it has not been submitted yet.
    /// </summary>
    private sealed record Batch(
        ClientCall Call, OperatorCommand Command, Queue<string> RemainingSubjects, Instant Deadline)
    {
        public int SubmittedCount { get; set; }

        public List<OrderAnswered> Answers { get; } = [];
    }
}
