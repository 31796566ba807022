using System.Threading.Channels;
using Ocf.Groups;
using Ocf.Hosting;

namespace Ocf.Client;

/// <summary>What one member asks and is told on a <see cref="GroupLine"/>, which may be shared.</summary>
internal sealed class GroupPlace(GroupLine line)
{
    /// <summary>So many answers wait on a shared line: about as many as node and kernel keep otherwise.</summary>
    private const int MaxWaiting = 2 * ProgramCalls.MaxWaiting;

    private readonly Channel<ClientTold>? _answers =
        line.IsShared ? Channel.CreateBounded<ClientTold>(MaxWaiting) : null;

    private readonly CancellationTokenSource _ending = new();
    private bool _hasLeft;

    /// <summary>The call by which the program is in the group.</summary>
    public ulong Call { get; private set; }

    public bool IsOver => _ending.IsCancellationRequested;

    /// <summary>On a line that is not shared: the next read needs no system call.</summary>
    public bool HasAnswer => line.Connection.HasAnswer;

    public Task JoinAsync(JoinGroup join) =>
        line.TryCallAsync(this, (connection, call) => connection.AskAsync(join, default, Call = call));

    /// <summary>Begins a call that has one answer. See <see cref="GroupLine.TryCallAsync"/>.</summary>
    /// <returns>False if the place is lost or left.</returns>
    public async Task<bool> TryAskAsync(Func<Connection, ulong, Task> write) =>
        await line.WaitForRoomAsync(_ending.Token).ConfigureAwait(false)
        && await line.TryCallAsync(this, write).ConfigureAwait(false);

    /// <inheritdoc cref="Connection.ReadAsync(CancellationToken)"/>
    public Task<ClientTold?> ReadAsync(CancellationToken cancellation) =>
        _answers is null ? line.Connection.ReadAsync(cancellation) : NextAsync(_answers, cancellation);

    /// <summary>Keeps an answer from a shared line. A member that does not read loses its place.</summary>
    public void Take(ClientTold told)
    {
        if (_answers?.Writer.TryWrite(told) == false) _ = LeaveAsync(hasFailed: true);
    }

    /// <summary>No more answers will come.</summary>
    public void End()
    {
        _answers?.Writer.TryComplete();
        _ = _ending.CancelAsync();
    }

    /// <summary>Ends a line that is not shared, as the death of the program would.</summary>
    public void Break() => line.Connection.Break();

    public Task LeaveAsync(bool hasFailed)
    {
        if (Interlocked.Exchange(ref _hasLeft, true)) return Task.CompletedTask;
        End();
        return line.LeaveAsync(Call, hasFailed);
    }

    private static async Task<ClientTold?> NextAsync(Channel<ClientTold> answers, CancellationToken cancellation) =>
        await answers.Reader.WaitToReadAsync(cancellation).ConfigureAwait(false) && answers.Reader.TryRead(out var told)
            ? Connection.Accept(told)
            : null;
}
