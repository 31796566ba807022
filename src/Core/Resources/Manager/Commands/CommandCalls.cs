using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Validates the commands of clients, and resolves their names. A command about all instances of a unique clone or a
/// bundle becomes a batch with one command for each, and has one answer.
/// </summary>
/// <param name="submit">Passes one command on; <see cref="OnAnswered"/> follows once for each.</param>
internal sealed class CommandCalls(ManagerView view, Action<OperatorCommand, Effects> submit)
{
    /// <summary>The limit on a batch's concurrent commands, which leaves room for those of other clients.</summary>
    private const int MaxAtOnce = OperatorCommand.MaxWaiting / 2;

    private const string BadTimeout = "no answer can take so long";

    // Each batch has a waiting command, so there are at most OperatorCommand.MaxWaiting batches.
    private readonly List<Batch> _batches = [];

    /// <summary>Validates a client's command, and submits it, begins a batch for it, or refuses it.</summary>
    public void OnOrder(Instant now, OrderGiven order, Effects effects)
    {
        var kind = OperatorActionKind.Of(order.Action);
        var cluster = view.Configuration;
        var node = order.Node == "" ? view.Self : cluster.FindNode(order.Node);
        var subject = CommandSubjects.IndexOf(kind, order.Subject, cluster);
        var isKnown = CommandSubjects.Accepts(kind, order.Subject, cluster);
        // An id that is no subject itself may name a unique clone or a bundle. That makes no batch if the command has
        // an idempotency key (Once), which cannot cover several commands, or is a move, since no node can run all
        // instances.
        var isBatch = !isKnown && order.Once == "" && order.Action != OperatorAction.Move && !kind.IsSwitchover;
        var instances = new Queue<string>(isBatch ? CommandSubjects.InstancesOf(kind, order.Subject, cluster) : []);
        string? notFound = null;
        if (node is null) notFound = $"there is no node '{order.Node}'";
        else if (!isKnown && instances.Count == 0) notFound = CommandSubjects.WhyNotFound(kind, order.Subject, cluster);
        if ((notFound ?? ObjectionTo(order, kind)) is { } why)
        {
            effects.Answer(
                order.Call, new OrderAnswered(OperatorOutcome.Refused, why, WasSoAlready: false, notFound is not null));
            return;
        }

        // The lifetime of a move or ban in seconds, rounded up; zero for none.
        var seconds = (order.Lifetime.Ticks + TimeSpan.TicksPerSecond - 1) / TimeSpan.TicksPerSecond;
        var command = new OperatorCommand(order.Action, node ?? view.Self, subject)
        {
            Subject = order.Subject,
            Patience = order.Patience,
            IsToBeCarriedOut = order.IsToBeCarriedOut,
            Once = order.Once,
            IsRetry = order.IsRetry,
            Life = order.Life,
            IsForced = order.IsForced,
            Until = seconds == 0 ? 0 : order.Host.Date + seconds,
            Lifetime = seconds,
            IsMove = order is { Action: OperatorAction.Move, IsForced: false } || (order.IsMove && !isBatch),
            Call = order.Call,
        };
        if (isBatch) _batches.Add(new Batch(order.Call, command, instances, now + order.Patience));
        else submit(command, effects);
    }

    public void OnAwaitSettled(AwaitSettled request, Effects effects)
    {
        var wait = new OperatorCommand(Action: default, view.Self, Resource: 0)
        {
            OnlyWaits = true, Patience = request.Timeout, Call = request.Call,
        };
        if (IsTimeout(request.Timeout)) submit(wait, effects);
        else effects.Answer(request.Call, new OrderAnswered(OperatorOutcome.Refused, BadTimeout));
    }

    /// <summary>
    /// Sends a leave command to all nodes at once, so that no resource moves from one node to the next.
    /// </summary>
    public void OnStopCluster(Instant now, StopCluster request, Effects effects)
    {
        var why = FindStopRefusal(request);
        if (why is not null)
        {
            effects.Answer(request.Call, new OrderAnswered(OperatorOutcome.Refused, why));
            return;
        }

        var leave = new OperatorCommand(OperatorAction.Leave, view.Self, Resource: 0)
        {
            StopsCluster = true, IsForced = true, Patience = request.Timeout, Call = request.Call,
        };
        _batches.Add(
            new Batch(request.Call, leave, Rest: [], now + request.Timeout) { Submitted = view.Members.Count });
        foreach (var node in view.Members) submit(leave with { Node = node }, effects);
    }

    /// <summary>Returns why this node cannot stop the cluster; null if it can.</summary>
    private string? FindStopRefusal(StopCluster request)
    {
        if (!IsTimeout(request.Timeout)) return BadTimeout;
        if (view.Configuration.RemoteNodes.Contains(view.Self))
            return "this is a remote node; give the command on a member";
        return view.Current is null ? "this node has just started and knows no members yet; try again" : null;
    }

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
            while (now < batch.Due && batch.Submitted - batch.Answers.Count < MaxAtOnce
                && batch.Rest.TryDequeue(out var subject))
            {
                batch.Submitted++;
                submit(batch.Command with { Subject = subject, Patience = batch.Due - now }, effects);
            }

            if (batch.Answers.Count < batch.Submitted) continue;
            if (batch.Rest.Count > 0)
                batch.Answers.Add(new(OperatorOutcome.Refused, $"the time was over before '{batch.Rest.Peek()}'"));
            _batches.RemoveAt(i);
            effects.Answer(batch.Call, Combine(batch.Answers));
        }
    }

    private static OrderAnswered Combine(List<OrderAnswered> answers)
    {
        if (answers.Find(each => each.Outcome != OperatorOutcome.Done) is not { } failed)
            return new OrderAnswered(OperatorOutcome.Done, Why: "", answers.TrueForAll(each => each.WasSoAlready));
        // With mixed outcomes report Unknown, because Refused would imply that nothing has changed.
        return answers.TrueForAll(each => each.Outcome == failed.Outcome)
            ? failed
            : failed with { Outcome = OperatorOutcome.Unknown };
    }

    /// <summary>Returns why the command's options are invalid; null if they are valid.</summary>
    private static string? ObjectionTo(OrderGiven order, OperatorActionKind kind)
    {
        if (!kind.TakesKey && (order.Once != "" || order is { Life: 0, IsForAnyLife: false }))
            return $"'{kind.Word}' takes no key, but the incarnation of the node";
        if (order.IsRetry && order.Once == "") return "a retry needs the key of the first attempt";
        if (kind.IsSwitchover && order.Node == "") return "name the node that is to be promoted";
        if (!IsTimeout(order.Patience)) return BadTimeout;
        if (order is { IsForced: true, Action: not (OperatorAction.Leave or OperatorAction.Move) })
            return "only 'leave' and 'move' can be forced";
        if (order is { IsMove: true, Action: not OperatorAction.Ban }) return "only a ban can stand for a move";
        if (order.Lifetime != TimeSpan.Zero && !(kind.HasLifetime && IsLifetime(order.Lifetime)))
            return "only a move or a ban has a lifetime, and that is from a second to 1000 days";
        return null;
    }

    private static bool IsTimeout(TimeSpan time) => time > TimeSpan.Zero && time <= OrderGiven.MaxPatience;

    private static bool IsLifetime(TimeSpan time) =>
        time >= TimeSpan.FromSeconds(1) && time <= TimeSpan.FromSeconds(Lifetime.MaxSeconds);

    /// <summary>
    /// The commands that one client call has become. <paramref name="Command"/> is their template, and
    /// <paramref name="Rest"/> holds the subjects for which it has not been submitted yet.
    /// </summary>
    private sealed record Batch(ClientCall Call, OperatorCommand Command, Queue<string> Rest, Instant Due)
    {
        public int Submitted { get; set; }

        public List<OrderAnswered> Answers { get; } = [];
    }
}
