using System.Collections.Concurrent;
using Ocf.Hosting;

namespace Ocf.Client;

/// <summary>
/// A connection to the node that carries a client's memberships in process groups. It writes one frame at a time, and
/// closes when its last membership ends.
/// <para>
/// A call is a numbered request, whose answers carry the same number. A membership is one call (the join) that stays
/// open. An unshared connection has a single membership, which reads the answers itself. A shared connection has
/// several, so a background task reads all answers and hands each to its membership, without waiting for a slow one.
/// </para>
/// </summary>
internal sealed class GroupConnection
{
    /// <summary>The number of memberships that the node allows on one connection.</summary>
    private const int MaxMemberships = ProgramCalls.OwnRooms;
    private const int AnswersPerYield = 256;

    private readonly SemaphoreSlim _writeLock = new(1);

    // The node refuses more than MaxOpen open calls. Each membership uses one, and the rest are left for requests.
    private readonly SemaphoreSlim _requestSlots = new(ProgramCalls.MaxOpen - MaxMemberships);

    // The membership that receives the answers of each open call, by call number. Used only if shared.
    private readonly ConcurrentDictionary<ulong, GroupMembership> _callers = new(concurrencyLevel: 1, MaxMemberships);
    private readonly Lock _gate = new();
    private ulong _lastCall;
    private int _membershipCount = 1;
    private volatile bool _isClosed;

    /// <summary>Creates the connection with its first membership already reserved.</summary>
    public GroupConnection(Connection connection, bool isShared)
    {
        Connection = connection;
        IsShared = isShared;
        if (isShared) _ = Task.Run(DispatchAnswersAsync);
    }

    public Connection Connection { get; }

    public bool IsShared { get; }

    public bool IsClosed => _isClosed;

    /// <summary>Reserves room for another membership. Returns false if there is none.</summary>
    public bool TryReserve()
    {
        lock (_gate)
        {
            if (!IsShared || _isClosed || _membershipCount == MaxMemberships) return false;
            _membershipCount++;
            return true;
        }
    }

    /// <summary>Waits until the node would accept another request. Its answer frees the slot again.</summary>
    /// <returns>False if the wait was cancelled.</returns>
    public async ValueTask<bool> WaitForRequestSlotAsync(CancellationToken cancellation)
    {
        if (!IsShared) return true;
        var slotWait = _requestSlots.WaitAsync(cancellation);
        await slotWait.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return slotWait.IsCompletedSuccessfully;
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
        GroupMembership caller, Func<Connection, ulong, Task> write, CancellationToken cancellation)
    {
        await _writeLock.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            // A semaphore may still admit a waiter that was cancelled a moment ago.
            cancellation.ThrowIfCancellationRequested();
            var call = ++_lastCall;
            if (IsShared) _callers[call] = caller;
            // If the connection has just closed, its cleanup may have missed this caller.
            if (_isClosed) caller.End();
            if (caller.HasEnded)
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
            _writeLock.Release();
        }
    }

    /// <summary>Leaves a group, after any partly written request has been completed.</summary>
    /// <param name="call">The call number of the join, or zero if there was none, which the node ignores.</param>
    /// <param name="hasFailed">Whether the other members see this one as dead, instead of as having left.</param>
    public async Task LeaveAsync(ulong call, bool hasFailed)
    {
        await _writeLock.WaitAsync().ConfigureAwait(false);
        try
        {
            var frame = ClientFrames.Encode(new ClientAsk(call, Request: null, hasFailed));
            if (!_isClosed) await Connection.SendAsync([frame]).ConfigureAwait(false);
        }
        catch (ObjectDisposedException)
        {
            // The node has ended.
        }
        finally
        {
            _writeLock.Release();
        }

        _callers.TryRemove(call, out _);
        lock (_gate)
        {
            _membershipCount--;
            if (_membershipCount == 0) Close();
        }
    }

    private void Close()
    {
        _isClosed = true;
        Connection.Dispose();
    }

    private async Task DispatchAnswersAsync()
    {
        try
        {
            var answersSinceYield = 0;
            // An answer with call number zero means that the node could not decode a frame. The membership that sent
            // the frame is unknown, so stop reading, which ends all memberships.
            while (await Connection.ReadAnyAsync(default).ConfigureAwait(false) is { Call: > 0 } response)
            {
                Dispatch(response);
                // Yield during a flood, so that the readers get threads and do not appear to be stuck.
                answersSinceYield = (answersSinceYield + 1) % AnswersPerYield;
                if (answersSinceYield == 0)
                    await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            }
        }
        catch (Exception exception) when (exception is ObjectDisposedException or OperationCanceledException)
        {
            // The last membership has ended and closed the connection.
        }

        lock (_gate) Close();
        foreach (var caller in _callers.Values) caller.End();
    }

    private void Dispatch(ClientTold response)
    {
        if (!_callers.TryGetValue(response.Call, out var caller)) return;
        // The join call stays open for the whole membership. Any other call ends with its only answer.
        if (response.Call != caller.Call) EndRequest(response.Call);
        caller.Receive(response, Connection.LastLength);
    }

    private void EndRequest(ulong call)
    {
        if (_callers.TryRemove(call, out _)) _requestSlots.Release();
    }
}
