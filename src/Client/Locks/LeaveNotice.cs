using System.Threading.Channels;
using Ocf.Nodes;

namespace Ocf.Client;

/// <summary>
/// Delays the leave of the local node until this object is disposed, using the connection of a lock or leadership. A
/// leaving node revokes those, and the next holder gets them a moment later, which is too soon for a running command to
/// shut down cleanly.
/// </summary>
internal sealed class LeaveNotice(LockLine line) : IAsyncDisposable
{
    private readonly Channel<LeaveStepTold> _steps = Channel.CreateUnbounded<LeaveStepTold>();
    private readonly CancellationTokenSource _leaving = new();
    private ulong _call;

    /// <summary>Cancelled when it is certain that the node leaves.</summary>
    public CancellationToken Leaving => _leaving.Token;

    /// <summary>
    /// Starts watching. Completes once <see cref="Leaving"/> reflects the current step, or the connection has ended.
    /// </summary>
    public async Task BeginAsync(string program, CancellationToken cancellation)
    {
        var call = await line.AskAsync(new WatchLeave(program), response =>
        {
            if (response?.Answer is not LeaveStepTold step) return;
            if (step.Step is LeaveStep.Start or LeaveStep.Completed)
                _ = ClientEnvironment.WatchCallbacks(_leaving.CancelAsync());
            if (step.Step == LeaveStep.Validate) _steps.Writer.TryWrite(step);
        }).ConfigureAwait(false);
        _call = call.Number;
        _ = AgreeAsync();
        await ((Task)call.First).WaitAsync(cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public ValueTask DisposeAsync()
    {
        _steps.Writer.TryComplete();
        return line.EndAsync(_call);
    }

    private async Task AgreeAsync()
    {
        await foreach (var step in _steps.Reader.ReadAllAsync().ConfigureAwait(false))
            await line.AskAsync(new FinishLeaveStep(_call, step.Number, Veto: "")).ConfigureAwait(false);
    }
}
