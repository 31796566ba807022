using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// Simulates the connection between a daemon and a client that reads its answers at its own pace. MODEL: the socket
/// holds <see cref="SocketCapacity"/> answers of any length, and requests reach the daemon at once.
/// </summary>
/// <remarks>
/// <c>ProgramCalls</c> is the real daemon's table of a client's open calls and queued answers. An answer first waits in
/// that table, then moves to the socket when there is room, and is finally read by the client. If the client reads too
/// slowly, its calls are lost: the daemon ends them. If it reads nothing for too long, it is disconnected.
/// </remarks>
internal sealed class SimConnection(World world, SimNode node, ProgramCalls calls) : IWorldPart
{
    private const int SocketCapacity = 250;

    private readonly Queue<ClientTold> _socket = new();
    private long _readCount;
    private bool _isReadTimerRunning;

    /// <summary>
    /// Whether the daemon has ended or has disconnected the client. Answers already in the socket can still be read.
    /// </summary>
    public bool HasEnded { get; private set; }

    /// <summary>Whether <see cref="Read"/> would return an answer.</summary>
    public bool HasAnswer => _socket.Count > 0;

    /// <summary>How many answers the daemon has queued for this client.</summary>
    public int QueuedAnswerCount => calls.Waiting;

    /// <summary>How many of its calls were lost because it did not read.</summary>
    public int LostCallCount => calls.Losses;

    public void SendRequest(ulong call, Message? request) => Send(new ClientAsk(call, request));

    /// <summary>Passes a request from the client to the daemon.</summary>
    /// <param name="request">Null for bytes that the node cannot read.</param>
    public void Send(ClientAsk? request)
    {
        if (HasEnded) return;
        var eventForDaemon = calls.Take(request);
        PostAndFillSocket(eventForDaemon);
        // Disconnect a client that keeps sending requests and never reads that they were lost.
        if (calls.IsHopeless) Close();
    }

    /// <summary>Returns the next answer; null if there is none yet.</summary>
    public ClientTold? Read()
    {
        if (!_socket.TryDequeue(out var response)) return null;
        _readCount++;
        FillSocket();
        return response;
    }

    /// <summary>Closes the connection, from the side of either the client or the daemon.</summary>
    public void Close()
    {
        if (HasEnded) return;
        HasEnded = true;
        foreach (var ended in calls.End()) PostToDaemon(ended);
    }

    /// <summary>Queues the daemon's answer for the client, unless its call is no longer open.</summary>
    public void Deliver(Answered answered, Standing standing)
    {
        if (calls.Answer(answered, standing) is not { } response) return;
        // If the client's queue is full, the call is lost, and an event tells the daemon so.
        var lostCallEvent = calls.Keep(response);
        PostAndFillSocket(lostCallEvent);
    }

    /// <summary>Ends a call as lost, because no answer will come.</summary>
    public void LoseCall(ulong call) => PostAndFillSocket(calls.Lose(call));

    /// <summary>
    /// Handles the read timeout: disconnects a client that has read nothing while answers were waiting.
    /// </summary>
    public void HandleEvent(in ScheduledEvent scheduledEvent)
    {
        _isReadTimerRunning = false;
        // The timer carries the read count from when it was started.
        var hasReadNothing = _readCount == scheduledEvent.Number;
        if (hasReadNothing && HasQueuedAnswers) Close();
        else FillSocket();
    }

    /// <summary>Whether an answer, or the notice of a lost call, still waits for room in the socket.</summary>
    private bool HasQueuedAnswers => calls.HasNews;

    private void PostAndFillSocket(Event? input)
    {
        if (input is not null) PostToDaemon(input);
        FillSocket();
    }

    private void PostToDaemon(Event input) => node.Schedule(delay: 0, NodeInput.Command, number: 0, input);

    /// <summary>Moves queued answers into the socket. If some do not fit, starts the read timeout.</summary>
    private void FillSocket()
    {
        while (!HasEnded && _socket.Count < SocketCapacity && calls.Next() is { } response)
            _socket.Enqueue(response);
        if (HasEnded || _isReadTimerRunning || !HasQueuedAnswers) return;
        _isReadTimerRunning = true;
        var readTimeout = ProgramCalls.Patience;
        world.Simulation.Schedule(readTimeout.Ticks, new ScheduledEvent(this, Code: 0, Number: _readCount));
    }
}
