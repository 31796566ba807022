using Ocf.Groups;

namespace Ocf.Client;

/// <summary>
/// What a program has for as long as it lives: the lead in an election, or its place in a group. The program gives it
/// back with <see cref="DisposeAsync"/>, and loses it if it dies.
/// </summary>
public sealed class Hold : IAsyncDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private readonly Connection _connection;
    private readonly CancellationTokenSource _lost;
    private readonly Task _watching;
    private Task _renewing = Task.CompletedTask;
    private Func<Task>? _giveBack;

    private Hold(Connection connection, ulong token, TimeProvider time)
    {
        _lost = new CancellationTokenSource(Timeout.InfiniteTimeSpan, time);
        (_connection, Token) = (connection, token);
        _watching = WatchAsync();
    }

    /// <summary>
    /// Greater than that of everyone who had it before. Storage that has seen a greater one can refuse what comes with
    /// this one.
    /// </summary>
    public ulong Token { get; }

    /// <summary>
    /// Cancelled when it is lost: the node has ended or leaves the cluster, an administrator took it away, or its lease
    /// or that of its node runs out. The program must then stop what it needs it for.
    /// </summary>
    public CancellationToken Lost => _lost.Token;

    /// <summary>Gives it back.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_giveBack is not null && !_lost.IsCancellationRequested)
        {
            await _lost.CancelAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await _giveBack().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        _connection.Dispose();
        await _watching.ConfigureAwait(false);
        await _renewing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _lost.Dispose();
    }

    /// <param name="renewing">Ends when the hold is lost.</param>
    /// <param name="giveBack">Removes what the end of the connection would leave in the state.</param>
    internal Hold With(Task renewing, Func<Task> giveBack)
    {
        (_renewing, _giveBack) = (renewing, giveBack);
        return this;
    }

    /// <summary>Takes the place of an earlier limit.</summary>
    internal void LoseAfter(TimeSpan rest) => _lost.CancelAfter(rest);

    internal static async Task<Hold> TakeAsync(Cluster cluster, HoldEntry entry, CancellationToken cancellation)
    {
        TextLimit.Check(entry.Key, StateLimits.Key, "the key of an election");
        TextLimit.Check(entry.Value, StateLimits.Value, "the text of a leader");
        while (true)
        {
            var connection = await cluster.WaitForNodeAsync(cancellation).ConfigureAwait(false);
            try
            {
                await connection.AskAsync(entry, cancellation).ConfigureAwait(false);
                while (await connection.ReadAsync(cancellation).ConfigureAwait(false) is { Answer: HoldTold told })
                {
                    if (told.State == HoldState.Held)
                    {
                        var hold = new Hold(connection, told.Token, cluster.Time);
                        connection = null;
                        return hold;
                    }

                    if (told is { State: HoldState.Ended, Outcome: StateOutcome.Held or StateOutcome.Invalid })
                        throw new RequestRefusedException($"'{entry.Key}' cannot be held: {told.Outcome}");
                    // A candidate loses its place while its node is out of the view, and asks again.
                    if (told.State == HoldState.Ended) break;
                }
            }
            finally
            {
                connection?.Dispose();
            }

            await Task.Delay(Pause, cancellation).ConfigureAwait(false);
        }
    }

    private async Task WatchAsync()
    {
        try
        {
            while (await _connection.ReadAsync(default).ConfigureAwait(false) is { Answer: HoldTold told })
                if (told.State == HoldState.Ended)
                    break;
        }
        catch (ObjectDisposedException)
        {
            // The program gives it back.
        }

        await _lost.CancelAsync().ConfigureAwait(false);
    }
}
