using System.Collections.Concurrent;
using Ocf.Hosting;

namespace Ocf.Client;

/// <summary>
/// A connection with the places of a client in one group or in several. It writes one frame at a time, and ends with
/// its last place. If it is shared, it passes each answer to its place and waits for no reader.
/// </summary>
internal sealed class GroupLine
{
    private const int MaxPlaces = ProgramCalls.OwnRooms;

    private readonly SemaphoreSlim _turn = new(1);

    // The node refuses more open calls, and each place is a call too.
    private readonly SemaphoreSlim _requests = new(ProgramCalls.MaxOpen - MaxPlaces);
    private readonly ConcurrentDictionary<ulong, GroupPlace> _callers = new(concurrencyLevel: 1, MaxPlaces);
    private readonly Lock _gate = new();
    private ulong _lastCall;
    private int _places = 1;
    private volatile bool _isOver;

    /// <summary>The first place is reserved.</summary>
    public GroupLine(Connection connection, bool isShared)
    {
        (Connection, IsShared) = (connection, isShared);
        if (isShared) _ = Task.Run(PassAnswersAsync);
    }

    public Connection Connection { get; }

    public bool IsShared { get; }

    public bool IsOver => _isOver;

    /// <summary>False if the line has no room for another place.</summary>
    public bool TryReserve()
    {
        lock (_gate)
        {
            if (!IsShared || _isOver || _places == MaxPlaces) return false;
            _places++;
            return true;
        }
    }

    /// <summary>Waits until the node would take another request. The answer to that request makes room again.</summary>
    /// <returns>False if the wait was cancelled.</returns>
    public async ValueTask<bool> WaitForRoomAsync(CancellationToken cancellation)
    {
        if (!IsShared) return true;
        var room = _requests.WaitAsync(cancellation);
        await room.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return room.IsCompletedSuccessfully;
    }

    /// <summary>Begins a call.</summary>
    /// <param name="caller">Gets the answers.</param>
    /// <param name="write">
    /// Writes the request with this number. Calls are numbered in the order of their frames, because the node refuses a
    /// number below that of a place which was left.
    /// </param>
    /// <param name="cancellation">Ends the wait for the frames of other calls. Nothing is written then.</param>
    /// <returns>False if the line or the place has ended.</returns>
    public async Task<bool> TryCallAsync(
        GroupPlace caller, Func<Connection, ulong, Task> write, CancellationToken cancellation)
    {
        await _turn.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            // A semaphore may still give the turn to a waiter that was cancelled a moment ago.
            cancellation.ThrowIfCancellationRequested();
            var call = ++_lastCall;
            if (IsShared) _callers[call] = caller;
            // The end of the line may have missed this caller.
            if (_isOver) caller.End();
            if (caller.IsOver)
            {
                EndRequest(call);
                return false;
            }

            await write(Connection, call).ConfigureAwait(false);
            return true;
        }
        catch (ObjectDisposedException)
        {
            return false;
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Gives up a place, behind any request that is half written.</summary>
    /// <param name="call">The call by which the place was taken. The node ignores zero, for none.</param>
    /// <param name="hasFailed">The others are told that the member has died.</param>
    public async Task LeaveAsync(ulong call, bool hasFailed)
    {
        await _turn.WaitAsync().ConfigureAwait(false);
        try
        {
            var frame = ClientFrames.Encode(new ClientAsk(call, null, hasFailed));
            if (!_isOver) await Connection.AskAsync([frame]).ConfigureAwait(false);
        }
        catch (ObjectDisposedException)
        {
            // The node has ended.
        }
        finally
        {
            _turn.Release();
        }

        _callers.TryRemove(call, out _);
        lock (_gate)
            if (--_places == 0)
                Close();
    }

    private void Close()
    {
        _isOver = true;
        Connection.Dispose();
    }

    private async Task PassAnswersAsync()
    {
        try
        {
            // The node refuses call zero if it cannot read a frame, and then no place knows whether that was its own.
            for (var count = 1; await Connection.ReadAnyAsync(default).ConfigureAwait(false) is { Call: > 0 } told;)
            {
                Pass(told);
                // A flood must leave threads to the readers, or they would seem not to read.
                if (count++ % 256 == 0) await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            }
        }
        catch (Exception end) when (end is ObjectDisposedException or OperationCanceledException)
        {
            // The last place was left.
        }

        lock (_gate) Close();
        foreach (var caller in _callers.Values) caller.End();
    }

    private void Pass(ClientTold told)
    {
        if (!_callers.TryGetValue(told.Call, out var caller)) return;
        if (told.Call != caller.Call) EndRequest(told.Call);
        caller.Take(told, Connection.LastLength);
    }

    private void EndRequest(ulong call)
    {
        if (_callers.TryRemove(call, out _)) _requests.Release();
    }
}
