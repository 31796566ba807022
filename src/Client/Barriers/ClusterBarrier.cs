using Ocf.Groups;

namespace Ocf.Client;

/// <summary>
/// A client's membership of a reusable barrier (paper 4.3.5). Each member is a "party", and all parties pass together
/// once all have entered. Entering once before some work and again after it gives a double barrier.
/// </summary>
public sealed class ClusterBarrier : IClusterBarrier
{
    /// <summary>
    /// How long to wait for a withdrawal to be confirmed. Electing a new leader of the log takes a few seconds.
    /// </summary>
    private static readonly TimeSpan WithdrawalTimeout = TimeSpan.FromSeconds(10);

    private readonly INodeLink _link;
    private readonly ServiceSession _session;
    private readonly string _name;
    private readonly BarrierOptions _options;

    private ClusterBarrier(INodeLink link, ServiceSession session, string name, BarrierOptions options)
    {
        _link = link;
        _session = session;
        _name = name;
        _options = options;
    }

    /// <summary>Waits until all parties have entered.</summary>
    /// <param name="text">A text that the other parties receive when they pass, at most 256 bytes.</param>
    /// <param name="cancellation">
    /// Withdraws this party. If the release is decided first, the party passes all the same.
    /// </param>
    /// <exception cref="BarrierBrokenException">A party was lost or came too late.</exception>
    /// <exception cref="OutcomeUnknownException">
    /// The node has ended, has lost quorum, or has not confirmed a withdrawal within ten seconds. The place at the
    /// barrier is lost, and the others may have passed.
    /// </exception>
    /// <exception cref="TimeoutException">This party has withdrawn after its timeout. It can enter again.</exception>
    /// <exception cref="RequestRefusedException">The party has not entered. The message says why.</exception>
    public async Task<BarrierPass> EnterAsync(string text = "", CancellationToken cancellation = default)
    {
        TextLimit.Check(text, SessionLimits.Text, "the text of a party");
        cancellation.ThrowIfCancellationRequested();
        var response = await WaitAsync(text, cancellation).ConfigureAwait(false);
        if (response.Outcome == BarrierOutcome.Withdrawn) cancellation.ThrowIfCancellationRequested();
        var nodes = string.Join(", ", response.Nodes);
        var timeoutMessage = $"the time at the barrier '{_name}' is over" + (nodes == "" ? "" : $"; missing: {nodes}");
        return response.Outcome switch
        {
            // Exactly one party of each pass is marked as "serial" (BarrierPass.IsSerial): the one that entered first.
            BarrierOutcome.Released =>
                new BarrierPass(response.Generation, response.Parties[0].Id == response.Party, response.Parties),
            BarrierOutcome.Withdrawn => throw new TimeoutException(timeoutMessage),
            BarrierOutcome.TimedOut => throw new BarrierBrokenException(timeoutMessage),
            _ => throw new BarrierBrokenException($"the barrier '{_name}' has lost a party on {nodes}"),
        };
    }

    /// <summary>Leaves the barrier cleanly, which does not count as the loss of a party.</summary>
    public ValueTask DisposeAsync() => _session.DisposeAsync();

    internal static async Task<ClusterBarrier> JoinAsync(
        INodeLink link, string name, BarrierOptions options, CancellationToken cancellation)
    {
        TextLimit.Check(name, SessionLimits.Name, "the name of a barrier");
        var parties = options switch
        {
            { Parties: not null } => BarrierParties.Count,
            { Nodes.Count: > 0 } => BarrierParties.Nodes,
            _ => BarrierParties.Joined,
        };
        var join = new JoinBarrier(name, parties, options.Parties ?? 0, options.Nodes, options.OnLoss);
        var session = await ServiceSession.OpenAsync(link, join, cancellation).ConfigureAwait(false);
        return new ClusterBarrier(link, session, name, options);
    }

    /// <summary>
    /// Enters the barrier and waits for its final response. Meanwhile, fences the late nodes that the barrier names.
    /// Withdraws if the caller cancels, or if fencing is refused.
    /// </summary>
    private async Task<BarrierTold> WaitAsync(string text, CancellationToken cancellation)
    {
        // Cancelling 'withdrawal' makes this party withdraw. 'confirmationTimeout' then limits the wait for the
        // cluster's confirmation.
        using var withdrawal = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        using var confirmationTimeout = new CancellationTokenSource();
        var backgroundTasks = new List<Task>();
        string? fenceRefusal = null;
        var enter = new EnterBarrier(ServiceSession.JoinCall, new(text, _options.Timeout, _options.OnTimeout));
        try
        {
            var response = await _session
                .CallAsync<BarrierTold>(
                    enter,
                    confirmationTimeout.Token,
                    expectsMore: HandleFenceRequest,
                    onSent: call =>
                        backgroundTasks.Add(WithdrawWhenCancelledAsync(call, withdrawal, confirmationTimeout)))
                .ConfigureAwait(false);
            // A refusal to fence does not matter if the barrier has released the parties all the same.
            if (fenceRefusal is null || response.Outcome == BarrierOutcome.Released) return response;
            throw new BarrierBrokenException(fenceRefusal);
        }
        catch (OperationCanceledException)
        {
            // The withdrawal was not confirmed, so the barrier may have released this party without its knowledge. The
            // party could then be one pass ahead, so it must not enter again.
            await DisposeAsync().ConfigureAwait(false);
            throw new OutcomeUnknownException($"the withdrawal from the barrier '{_name}' was not confirmed in time");
        }
        finally
        {
            // End the background tasks. Cancelling in this order keeps WithdrawWhenCancelledAsync from withdrawing.
            await confirmationTimeout.CancelAsync().ConfigureAwait(false);
            await withdrawal.CancelAsync().ConfigureAwait(false);
            // Ignore the results of fencing, because the barrier itself learns whether the nodes are off.
            await Task.WhenAll(backgroundTasks).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        // Returns true if the response only asks for fencing, so that the final response is still to come.
        bool HandleFenceRequest(BarrierTold response)
        {
            var isFenceRequest = response.Outcome == BarrierOutcome.Fence;
            if (isFenceRequest) backgroundTasks.AddRange(response.Nodes.Select(FenceOrWithdrawAsync));
            return isFenceRequest;
        }

        async Task FenceOrWithdrawAsync(string node)
        {
            if (await FenceLateNodeAsync(node, withdrawal.Token).ConfigureAwait(false) is not { } reason) return;
            fenceRefusal = reason;
            await withdrawal.CancelAsync().ConfigureAwait(false);
        }
    }

    /// <summary>Withdraws the call that entered the barrier, once <paramref name="withdrawal"/> is cancelled.</summary>
    private async Task WithdrawWhenCancelledAsync(
        ulong call, CancellationTokenSource withdrawal, CancellationTokenSource confirmationTimeout)
    {
        await Task.Delay(Timeout.Infinite, withdrawal.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // If confirmationTimeout is cancelled, WaitAsync's finally block has run: there is nothing left to withdraw.
        if (confirmationTimeout.IsCancellationRequested) return;
        confirmationTimeout.CancelAfter(WithdrawalTimeout);
        await _session.CallAsync<WithdrawalTaken>(new WithdrawFromBarrier(call), confirmationTimeout.Token)
            .ConfigureAwait(false);
    }

    /// <summary>Fences a late node.</summary>
    /// <returns>Why fencing was refused, or null if the node is off.</returns>
    private async Task<string?> FenceLateNodeAsync(string node, CancellationToken cancellation)
    {
        try
        {
            await new ClusterFencing(_link).FenceAsync(node, $"the barrier '{_name}'", cancellation)
                .ConfigureAwait(false);
            return null;
        }
        catch (RequestRefusedException refused)
        {
            return $"{node} is late at the barrier '{_name}', and cannot be fenced: {refused.Message}";
        }
    }
}
