using Ocf.Groups;
using Ocf.Hosting;

namespace Ocf.Client;

/// <summary>
/// What a client has for as long as it lives: the lead in an election, or its place in a group. The client gives it
/// back with <see cref="DisposeAsync"/>, and loses it if it dies.
/// </summary>
public sealed class Hold : IHold
{
    /// <summary>Without quorum a resignation is not committed, which must not hold up the end of a client.</summary>
    private static readonly TimeSpan ResignationTimeout = TimeSpan.FromSeconds(5);

    private readonly ElectionLines _lines;
    private readonly LockLine _line;
    private readonly string _key;
    private readonly CancellationTokenSource _lost;
    private readonly TaskCompletionSource<ClientTold?> _decided =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private ulong _call;
    private bool _isDisposed;
    private Task _renewing = Task.CompletedTask;
    private Func<Task>? _giveBack;

    private Hold(Cluster cluster, LockLine line, string key) =>
        (_lines, _line, _key, _lost) = (cluster.ElectionLines, line, key, new(Timeout.InfiniteTimeSpan, cluster.Time));

    /// <summary>
    /// Greater than that of everyone who had it before. Storage that has seen a greater one can refuse what comes with
    /// this one.
    /// </summary>
    public ulong Token { get; private set; }

    /// <summary>
    /// Cancelled when it is lost: the node has ended or leaves the cluster, an administrator took it away, or its lease
    /// or that of its node runs out. Also when it is given back. The client must then stop what it needs it for.
    /// </summary>
    public CancellationToken Lost => _lost.Token;

    internal LockLine Line => _line;

    /// <summary>When its lease runs out, as <see cref="Environment.TickCount64"/>; null without a lease.</summary>
    internal long? ValidUntil { get; private set; }

    internal Action? Renewed { get; set; }

    /// <summary>Gives it back, and waits up to five seconds until no read on any node finds this leader.</summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, true))
        {
            // The first disposal stops a worker, whose own disposal must not end while reads still find this leader.
            await _ended.Task.WaitAsync(ResignationTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return;
        }

        var wasHeld = Token > 0 && !_lost.IsCancellationRequested;
        await _lost.CancelAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await EndAsync(wasHeld).WaitAsync(ResignationTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _ended.SetResult();
    }

    /// <param name="renewing">Ends when the hold is lost.</param>
    /// <param name="giveBack">Removes what the end of the connection would leave in the state.</param>
    internal Hold With(Task renewing, Func<Task> giveBack)
    {
        (_renewing, _giveBack) = (renewing, giveBack);
        return this;
    }

    /// <summary>Takes the place of an earlier limit.</summary>
    internal void LoseAfter(TimeSpan rest)
    {
        _lost.CancelAfter(rest);
        ValidUntil = Environment.TickCount64 + (long)rest.TotalMilliseconds;
        Renewed?.Invoke();
    }

    internal static async Task<Hold> TakeAsync(Cluster cluster, HoldEntry entry, CancellationToken cancellation)
    {
        TextLimit.Check(entry.Key, StateLimits.Key, "the key of an election");
        TextLimit.Check(entry.Value, StateLimits.Value, "the text of a leader");
        for (var pause = TimeSpan.Zero; ; pause = NodeConnector.Longer(pause))
        {
            await Task.Delay(pause, cancellation).ConfigureAwait(false);
            var line = await cluster.ElectionLines.ReserveAsync(cancellation).ConfigureAwait(false);
            var hold = new Hold(cluster, line, entry.Key);
            // A candidate loses its place while its node is out of the view, and gets none in a full queue.
            if (await hold.TryTakeAsync(entry, cancellation).ConfigureAwait(false)) return hold;
        }
    }

    private async Task<bool> TryTakeAsync(HoldEntry entry, CancellationToken cancellation)
    {
        try
        {
            _call = (await _line.AskAsync(entry, OnTold).ConfigureAwait(false)).Number;
            var answer = Connection.Accept(await _decided.Task.WaitAsync(cancellation).ConfigureAwait(false))?.Answer;
            if (answer is HoldTold { State: HoldState.Ended, Outcome: StateOutcome.Held or StateOutcome.Invalid } told)
                throw new RequestRefusedException($"'{entry.Key}' cannot be held: {told.Outcome}");
            if (answer is HoldTold { State: HoldState.Held } held) Token = held.Token;
            return Token > 0;
        }
        finally
        {
            if (Token == 0) await DisposeAsync().ConfigureAwait(false);
        }
    }

    private void OnTold(ClientTold? told)
    {
        if (told?.Answer is HoldTold { State: HoldState.Waiting }) return;
        if (told?.Answer is not HoldTold { State: HoldState.Held }) _ = _lost.CancelAsync();
        _decided.TrySetResult(told);
    }

    private async Task EndAsync(bool wasHeld)
    {
        if (wasHeld && _giveBack is not null) await _giveBack().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _line.EndAsync(_call).ConfigureAwait(false);
        if (wasHeld) await UntilGoneAsync().ConfigureAwait(false);
        _lines.Return(_line);
        await _renewing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>What this node has applied is committed.</summary>
    private async Task UntilGoneAsync()
    {
        var gone = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var watch = await _line.AskAsync(new ReadState(_key, false, false, IsWatch: true, 0), told =>
        {
            if (told?.Answer is not StateTold now || now.Entries.All(entry => entry.Created != Token))
                gone.TrySetResult();
        }).ConfigureAwait(false);
        await gone.Task.ConfigureAwait(false);
        await _line.EndAsync(watch.Number).ConfigureAwait(false);
    }
}
