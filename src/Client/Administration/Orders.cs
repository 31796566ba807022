using Ocf.Resources;

namespace Ocf.Client;

/// <summary>
/// Sends operator commands to the cluster. Each method completes when the cluster has carried out the command. If the
/// local node ends meanwhile, the command is retried, and the outcome is unknown if the cluster cannot rule out
/// executing it twice. The node itself repeats a restart, reload, cleanup or refresh if the view changes before the
/// cluster has confirmed it.
/// </summary>
/// <remarks>
/// A method with a result returns false if the cluster was already in the requested state, as for a standby of a node
/// in standby. It returns true if it changed the operators' settings, or may have.
/// </remarks>
/// <exception cref="RequestRefusedException">Nothing was done, and nothing will be. The message says why.</exception>
/// <exception cref="OutcomeUnknownException">It may have been done, or may yet be.</exception>
/// <exception cref="NodeUnavailableException">No node answers on this machine, so nothing was done.</exception>
public sealed class Orders : IOrders
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>How long <see cref="StopClusterAsync"/> waits for the local daemon's process to exit.</summary>
    private static readonly TimeSpan ExitTimeout = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Extra time to wait after a command's timeout, because a running node then answers and reports what it is still
    /// waiting for.
    /// </summary>
    private static readonly TimeSpan AnswerGrace = TimeSpan.FromSeconds(10);

    private readonly INodeLink _link;

    internal Orders(INodeLink link)
    {
        _link = link;
        Patience = link.Options.CommandTimeout;
    }

    /// <summary>The timeout of a command, at most an hour.</summary>
    public TimeSpan Patience { get; init; }

    /// <summary>Moves everything off a node and starts nothing there.</summary>
    /// <param name="node">Its name; the node on this machine if it is null.</param>
    /// <param name="cancellation">Ends the wait, not the command.</param>
    public Task<bool> StandbyAsync(string? node = null, CancellationToken cancellation = default) =>
        SendCommandAsync(OperatorAction.Standby, subject: "", node, cancellation);

    /// <summary>Lets a node run resources again.</summary>
    /// <param name="node">Its name; the node on this machine if it is null.</param>
    /// <param name="cancellation">Ends the wait, not the command.</param>
    public Task<bool> UnstandbyAsync(string? node = null, CancellationToken cancellation = default) =>
        SendCommandAsync(OperatorAction.Unstandby, subject: "", node, cancellation);

    /// <summary>
    /// Makes a node leave the cluster, now and after each start. While quorum needs the node, it stays a member but
    /// runs nothing.
    /// </summary>
    /// <param name="node">Its name.</param>
    /// <param name="cancellation">Ends the wait, not the command.</param>
    public Task<bool> LockNodeAsync(string node, CancellationToken cancellation = default) =>
        SendCommandAsync(OperatorAction.Lock, subject: "", node, cancellation);

    /// <summary>Lets a locked node be a member again. This does not start a node that has left.</summary>
    /// <param name="node">Its name.</param>
    /// <param name="cancellation">Ends the wait, not the command.</param>
    public Task<bool> UnlockNodeAsync(string node, CancellationToken cancellation = default) =>
        SendCommandAsync(OperatorAction.Unlock, subject: "", node, cancellation);

    /// <summary>Lets a resource or group run.</summary>
    /// <param name="resource">Its id.</param>
    /// <param name="cancellation">Ends the wait, not the command.</param>
    public Task<bool> EnableAsync(string resource, CancellationToken cancellation = default) =>
        SendCommandAsync(OperatorAction.Enable, resource, node: null, cancellation);

    /// <summary>Stops a resource or group and keeps it stopped.</summary>
    /// <param name="resource">Its id.</param>
    /// <param name="cancellation">Ends the wait, not the command.</param>
    public Task<bool> DisableAsync(string resource, CancellationToken cancellation = default) =>
        SendCommandAsync(OperatorAction.Disable, resource, node: null, cancellation);

    /// <summary>Moves a resource or group until <see cref="UnmoveAsync"/>. Refused if it cannot run there.</summary>
    /// <param name="resource">Its id.</param>
    /// <param name="node">The node on which it is to run.</param>
    /// <param name="cancellation">Ends the wait, not the command.</param>
    public Task<bool> MoveAsync(string resource, string node, CancellationToken cancellation = default) =>
        SendCommandAsync(OperatorAction.Move, resource, node, cancellation);

    /// <summary>Keeps a resource or group off a node, until <see cref="UnmoveAsync"/>.</summary>
    /// <param name="resource">Its id.</param>
    /// <param name="node">Where it must not run.</param>
    /// <param name="cancellation">Ends the wait, not the command.</param>
    public Task<bool> BanAsync(string resource, string node, CancellationToken cancellation = default) =>
        SendCommandAsync(OperatorAction.Ban, resource, node, cancellation);

    /// <summary>Lets a moved or banned resource or group go where its scores say.</summary>
    /// <param name="resource">Its id.</param>
    /// <param name="cancellation">Ends the wait, not the command.</param>
    public Task<bool> UnmoveAsync(string resource, CancellationToken cancellation = default) =>
        SendCommandAsync(OperatorAction.Unmove, resource, node: null, cancellation);

    /// <summary>Forgets the failures of a resource.</summary>
    /// <param name="resource">Its id.</param>
    /// <param name="cancellation">Ends the wait, not the command.</param>
    public Task CleanupAsync(string resource, CancellationToken cancellation = default) =>
        SendCommandAsync(OperatorAction.Cleanup, resource, node: null, cancellation);

    /// <summary>Clears the failures of a resource, and makes every node probe it.</summary>
    /// <param name="resource">Its id.</param>
    /// <param name="cancellation">Ends the wait, not the command.</param>
    public Task RefreshAsync(string resource, CancellationToken cancellation = default) =>
        SendCommandAsync(OperatorAction.Refresh, resource, node: null, cancellation);

    /// <summary>Stops a resource and starts it again where it runs.</summary>
    /// <param name="resource">Its id.</param>
    /// <param name="cancellation">Ends the wait, not the command.</param>
    public Task RestartAsync(string resource, CancellationToken cancellation = default) =>
        SendCommandAsync(OperatorAction.Restart, resource, node: null, cancellation);

    /// <summary>Has the agent of a resource apply changed parameters while it runs.</summary>
    /// <param name="resource">Its id.</param>
    /// <param name="cancellation">Ends the wait, not the command.</param>
    public Task ReloadAsync(string resource, CancellationToken cancellation = default) =>
        SendCommandAsync(OperatorAction.Reload, resource, node: null, cancellation);

    /// <summary>
    /// Sends any command the way <c>ocf</c> does: once, without a deduplication key. So its outcome is unknown if the
    /// node ends.
    /// </summary>
    /// <param name="command">What is to be done, and how.</param>
    /// <param name="cancellation">Ends the wait, not the command.</param>
    public async Task<CommandOutcome> RunAsync(ClusterCommand command, CancellationToken cancellation = default)
    {
        var order = await AdaptToEarlierReleaseAsync(command.ToRequest(), cancellation).ConfigureAwait(false);
        var answer = await SendOnceAsync(order, order.Patience, cancellation).ConfigureAwait(false);
        ThrowIfNotDone(answer, mayHaveBeenExecuted: false);
        // WasSoAlready means that the cluster was already in the requested state, so the command changed nothing.
        var outcome = new CommandOutcome(!answer.WasSoAlready, Status: null, Shortfall: null);
        if (command.NoWait || command.Action == OperatorAction.Leave) return outcome;
        try
        {
            var status = await GetStatusAsync(cancellation).ConfigureAwait(false);
            // The shortfall is what the command did not achieve although the cluster has done all that it can.
            var shortfall = new StatusTold(status.Nodes, status.Resources, status.Details).ShortfallOf(order);
            return outcome with { Status = status, Shortfall = shortfall };
        }
        catch (NodeUnavailableException)
        {
            return outcome; // The node is gone, as happens after locking it.
        }
    }

    /// <summary>Waits until the coordinator has nothing left to do.</summary>
    /// <param name="timeout">At most an hour. After it the outcome is unknown.</param>
    /// <param name="cancellation">Ends the wait.</param>
    public async Task SettleAsync(TimeSpan timeout, CancellationToken cancellation = default)
    {
        var answer = await SendOnceAsync(new AwaitSettled(timeout), timeout, cancellation).ConfigureAwait(false);
        ThrowIfNotDone(answer, mayHaveBeenExecuted: true);
    }

    /// <summary>
    /// Makes all nodes of this partition leave, and completes when they have. No client can veto this.
    /// </summary>
    /// <param name="timeout">At most an hour. After it the outcome is unknown, and the nodes go on leaving.</param>
    /// <param name="cancellation">Ends the wait, not the command.</param>
    public async Task StopClusterAsync(TimeSpan timeout, CancellationToken cancellation = default)
    {
        string daemonProcPath;
        using (var connection = await _link.ConnectAsync(cancellation).ConfigureAwait(false))
            daemonProcPath = $"/proc/{connection.ReadProcessId()}";
        var answer = await SendOnceAsync(new StopCluster(timeout), timeout, cancellation).ConfigureAwait(false);
        ThrowIfNotDone(answer, mayHaveBeenExecuted: false);

        // Wait until the local daemon has exited, because 'systemctl start' does nothing before that. Its directory
        // under /proc exists for as long as it runs.
        var waited = TimeSpan.Zero;
        while (waited < ExitTimeout && Directory.Exists(daemonProcPath))
        {
            await ClientEnvironment.DelayAsync(PollInterval, cancellation).ConfigureAwait(false);
            waited += PollInterval;
        }
    }

    /// <summary>
    /// Adapts a command for a node of an earlier release, or refuses it. Such a node ignores the fields of protocol
    /// level 3, so a ban would never expire, for example.
    /// </summary>
    private async Task<OrderGiven> AdaptToEarlierReleaseAsync(OrderGiven order, CancellationToken cancellation)
    {
        // Only a leave, or a command with a lifetime, depends on those fields.
        if (order.Action != OperatorAction.Leave && order.Lifetime == TimeSpan.Zero) return order;
        var status = await GetStatusAsync(cancellation).ConfigureAwait(false);
        if (!status.IsOfEarlierRelease) return order;
        var name = order.Node == "" ? status.Details.Node : order.Node;
        // This is null without a view, and zero if the node is not a member.
        var incarnation =
            status.Details.View?.Members.FirstOrDefault(each => status.NameOf(each.Node) == name).Incarnation;
        // A node of the earlier release can carry out only an unforced leave, and needs the incarnation (Life) of the
        // leaving node.
        var isPlainLeave = order is { IsForced: false, Lifetime.Ticks: 0 };
        if (incarnation is > 0 && isPlainLeave) return order with { Life = incarnation.Value };
        throw RequestRefusedException.ByEarlierRelease();
    }

    private async Task<ClusterStatus> GetStatusAsync(CancellationToken cancellation)
    {
        using var deadline = ClientEnvironment.CreateLinkedSource(cancellation);
        deadline.CancelAfter(AnswerGrace);
        try
        {
            var request = new GetStatus(IsDetailed: true, GetStatus.InteractiveTimeout);
            return await ClusterStatus.GetAsync(_link, request, deadline.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new NodeUnavailableException(_link.WithSocketPath("the node has not answered in time"));
        }
    }

    private async Task<OrderAnswered> SendOnceAsync(
        Kernel.ClientRequest request, TimeSpan timeout, CancellationToken cancellation)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(timeout, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(timeout, OrderGiven.MaxPatience);
        using var deadline = ClientEnvironment.CreateLinkedSource(cancellation);
        deadline.CancelAfter(timeout + AnswerGrace);
        try
        {
            var responses = await _link.TryCallAsync<OrderAnswered>(request, deadline.Token, timeout)
                .ConfigureAwait(false);
            return responses?.Parts[0] ?? throw new OutcomeUnknownException(_link.WhyUnanswered);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new OutcomeUnknownException(_link.WithSocketPath("the node has not answered in time"));
        }
    }

    /// <summary>Sends a command, and retries it until the timeout if the node ends before it answers.</summary>
    /// <remarks>
    /// The command carries a random deduplication key, its field <c>Once</c>, by which the cluster recognises a retry.
    /// An empty key means that it has none. <c>IsRetry</c> is set once an attempt has gone unanswered, and so may have
    /// been executed.
    /// </remarks>
    /// <returns>False if the cluster was already in the requested state.</returns>
    private async Task<bool> SendCommandAsync(
        OperatorAction action, string subject, string? node, CancellationToken cancellation)
    {
        var deduplicationKey = ClientEnvironment.NewUniqueName();
        var order = new OrderGiven(action, node ?? "", subject, Patience, IsToBeCarriedOut: true, deduplicationKey);
        var startedAt = ClientEnvironment.Timestamp;
        using var timeout = ClientEnvironment.CreateLinkedSource(cancellation);
        timeout.CancelAfter(Patience + AnswerGrace);
        try
        {
            for (var remaining = Patience;
                remaining > TimeSpan.Zero;
                remaining = Patience - ClientEnvironment.ElapsedSince(startedAt))
            {
                var answer =
                    await AttemptAsync(order with { Patience = remaining }, timeout.Token).ConfigureAwait(false);
                if (answer is null)
                {
                    // The node ended, and may have forwarded the command first. Without a key the command cannot be
                    // retried, because it might be executed twice.
                    if (order.Once == "") break;
                    order = order with { IsRetry = true };
                }
                else if (answer.Outcome == OperatorOutcome.TakesNoKey && !order.IsRetry)
                {
                    // During an upgrade the cluster may not accept keys. Send the command once more, without one.
                    order = order with { Once = "" };
                }
                else
                {
                    ThrowIfNotDone(answer, order.IsRetry);
                    // After a retry, "already in that state" may be the effect of the first attempt.
                    return order.IsRetry || !answer.WasSoAlready;
                }

                await ClientEnvironment.DelayAsync(PollInterval, cancellation).ConfigureAwait(false);
            }
        }
        catch (RequestRefusedException refused) when (order.IsRetry)
        {
            throw new OutcomeUnknownException($"the node ended before it answered, and then: {refused.Message}");
        }
        catch (OperationCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            throw new OutcomeUnknownException(_link.WithSocketPath("the node has not answered in time"));
        }

        throw new OutcomeUnknownException(_link.WhyUnanswered);
    }

    /// <summary>Sends the command once. Returns null if the node ended before it answered.</summary>
    private async Task<OrderAnswered?> AttemptAsync(OrderGiven order, CancellationToken cancellation)
    {
        using var connection = order.IsRetry
            ? await _link.TryConnectAsync(cancellation).ConfigureAwait(false)
            : await _link.Node.OpenAsync(Patience, cancellation).ConfigureAwait(false);
        if (connection is null) return null;
        if (order.IsRetry) await connection.EnsureSafeRetryAsync(cancellation).ConfigureAwait(false);
        await connection.SendAsync(order, cancellation).ConfigureAwait(false);
        var response = await connection.ReadAsync(cancellation).ConfigureAwait(false);
        if (response?.Answer is OrderAnswered answer) return answer;
        // A frozen node has not ended, but has stopped answering, so it may still carry the command out.
        if (connection.IsFrozen) throw new OutcomeUnknownException(connection.WhyUnanswered);
        return null;
    }

    /// <summary>
    /// Throws the exception that matches the answer, unless the command was carried out. If
    /// <paramref name="mayHaveBeenExecuted"/> is true, as after an unanswered attempt, even a refusal is reported as an
    /// unknown outcome.
    /// </summary>
    private static void ThrowIfNotDone(OrderAnswered answer, bool mayHaveBeenExecuted)
    {
        if (answer.Outcome == OperatorOutcome.Done) return;
        if (answer.Outcome == OperatorOutcome.Unknown || mayHaveBeenExecuted)
            throw new OutcomeUnknownException(answer.Why);
        throw new RequestRefusedException(answer.Why)
        {
            IsNotFound = answer.IsNotFound,
            IsWithdrawn = answer.IsWithdrawn || LegacyReasonParser.IndicatesWithdrawn(answer),
        };
    }
}
