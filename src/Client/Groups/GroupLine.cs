using System.Collections.Concurrent;
using Ocf.Hosting;

namespace Ocf.Client;

/// <summary>
/// A connection to the node that carries a client's memberships in one or several groups. It writes one frame at a
/// time, and closes when its last membership ends. A shared connection dispatches each answer to its membership, and
/// never waits for a reader.
/// </summary>
internal sealed class GroupLine
{
    private const int MaxPlaces = ProgramCalls.OwnRooms;
    private const int AnswersPerYield = 256;

    private readonly SemaphoreSlim _turn = new(1);

    // Limits the open requests, because the node refuses more open calls, and each membership is a call too.
    private readonly SemaphoreSlim _requests = new(ProgramCalls.MaxOpen - MaxPlaces);

    // The membership that receives the answers of each open call, by call number. Used only if shared.
    private readonly ConcurrentDictionary<ulong, GroupPlace> _callers = new(concurrencyLevel: 1, MaxPlaces);
    private readonly Lock _gate = new();
    private ulong _lastCall;
    private int _places = 1;
    private volatile bool _isOver;

    /// <summary>Creates the connection with its first membership already reserved.</summary>
    public GroupLine(Connection connection, bool isShared)
    {
        Connection = connection;
        IsShared = isShared;
        if (isShared) _ = Task.Run(PassAnswersAsync);
    }

    public Connection Connection { get; }

    public bool IsShared { get; }

    public bool IsOver => _isOver;

    /// <summary>Reserves room for another membership. Returns false if there is none.</summary>
    public bool TryReserve()
    {
        lock (_gate)
        {
            if (!IsShared || _isOver || _places == MaxPlaces) return false;
            _places++;
            return true;
        }
    }

    /// <summary>Waits until the node would accept another request. Its answer frees the slot again.</summary>
    /// <returns>False if the wait was cancelled.</returns>
    public async ValueTask<bool> WaitForRoomAsync(CancellationToken cancellation)
    {
        if (!IsShared) return true;
        var room = _requests.WaitAsync(cancellation);
        await room.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return room.IsCompletedSuccessfully;
    }

    /// <summary>Begins a call.</summary>
    /// <param name="caller">The membership that receives the answers.</param>
    /// <param name="write">
    /// Writes the request with the given call number. Calls are numbered in the order of their frames, because the node
    /// refuses a number below that of a membership that has been left.
    /// </param>
    /// <param name="cancellation">Ends the wait for the frames of other calls. Nothing is written then.</param>
    /// <returns>False if the connection or the membership has ended.</returns>
    public async Task<bool> TryCallAsync(
        GroupPlace caller, Func<Connection, ulong, Task> write, CancellationToken cancellation)
    {
        await _turn.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            // A semaphore may still admit a waiter that was cancelled a moment ago.
            cancellation.ThrowIfCancellationRequested();
            var call = ++_lastCall;
            if (IsShared) _callers[call] = caller;
            // If the connection has just closed, its cleanup may have missed this caller.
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

    /// <summary>Leaves a group, after any partly written request has been completed.</summary>
    /// <param name="call">The call number of the join, or zero if there was none, which the node ignores.</param>
    /// <param name="hasFailed">Whether the other members see this one as dead, instead of as having left.</param>
    public async Task LeaveAsync(ulong call, bool hasFailed)
    {
        await _turn.WaitAsync().ConfigureAwait(false);
        try
        {
            var frame = ClientFrames.Encode(new ClientAsk(call, Request: null, hasFailed));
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
        {
            _places--;
            if (_places == 0) Close();
        }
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
            var count = 1;
            // Stop at call zero: the node could not decode a frame, and no membership can tell whether it was its own.
            while (await Connection.ReadAnyAsync(default).ConfigureAwait(false) is { Call: > 0 } response)
            {
                Pass(response);
                // Yield during a flood, so that the readers get threads and do not appear to be stuck.
                if (count % AnswersPerYield == 0)
                    await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
                count++;
            }
        }
        catch (Exception end) when (end is ObjectDisposedException or OperationCanceledException)
        {
            // The last membership has ended and closed the connection.
        }

        lock (_gate) Close();
        foreach (var caller in _callers.Values) caller.End();
    }

    private void Pass(ClientTold response)
    {
        if (!_callers.TryGetValue(response.Call, out var caller)) return;
        // The join call stays open for the whole membership. Any other call ends with its only answer.
        if (response.Call != caller.Call) EndRequest(response.Call);
        caller.Receive(response, Connection.LastLength);
    }

    private void EndRequest(ulong call)
    {
        if (_callers.TryRemove(call, out _)) _requests.Release();
    }
}
