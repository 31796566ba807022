using System.Threading.Channels;
using Ocf.Hosting;
using Ocf.Nodes;

namespace Ocf.Client;

/// <summary>
/// Notifies the holder of a lock or leadership that the local node is leaving the cluster, and delays the leave until
/// this object is disposed. Otherwise the node would revoke the lock and the next holder would get it a moment later,
/// which is too soon for a running command to shut down cleanly. It shares the connection of the lock.
/// </summary>
/// <remarks>
/// The node leaves in steps, and reports each step to the watching clients. In the step <c>Validate</c> a client may
/// veto the leave. From the step <c>Start</c> on, the leave is certain.
/// </remarks>
internal sealed class LeaveNotice(LockConnection connection) : IAsyncDisposable
{
    private readonly Channel<LeaveStepTold> _validationSteps = Channel.CreateUnbounded<LeaveStepTold>();
    private readonly CancellationTokenSource _leaving = new();

    // The number of the open call on which the node reports the steps.
    private ulong _call;

    /// <summary>Cancelled when it is certain that the node leaves.</summary>
    public CancellationToken Leaving => _leaving.Token;

    /// <summary>
    /// Starts watching. Completes once <see cref="Leaving"/> reflects the current step, or the connection has ended.
    /// </summary>
    public async Task StartAsync(string program, CancellationToken cancellation)
    {
        var call = await connection.SendRequestAsync(new WatchLeave(program), OnLeaveStep).ConfigureAwait(false);
        _call = call.Number;
        _ = ApproveValidationStepsAsync();
        await ((Task)call.FirstAnswer).WaitAsync(cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public ValueTask DisposeAsync()
    {
        _validationSteps.Writer.TryComplete();
        return connection.EndCallAsync(_call);
    }

    private void OnLeaveStep(ClientTold? response)
    {
        if (response?.Answer is not LeaveStepTold step) return;
        if (step.Step is LeaveStep.Start or LeaveStep.Completed)
            _ = ClientEnvironment.WatchCallbacks(_leaving.CancelAsync());
        if (step.Step == LeaveStep.Validate) _validationSteps.Writer.TryWrite(step);
    }

    /// <summary>Approves each validation step, so that this client never vetoes the leave.</summary>
    private async Task ApproveValidationStepsAsync()
    {
        await foreach (var step in _validationSteps.Reader.ReadAllAsync().ConfigureAwait(false))
            await connection.SendRequestAsync(new FinishLeaveStep(_call, step.Number, Veto: "")).ConfigureAwait(false);
    }
}
