using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// The connection of a client that reads its answers at its own pace, under the same rules as on a real node. MODEL:
/// its socket holds <see cref="SocketCapacity"/> answers of any length, and its requests reach the daemon at once.
/// </summary>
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

    /// <param name="request">Null for bytes that the node cannot read.</param>
    public void Send(ClientAsk? request)
    {
        if (HasEnded) return;
        PostAndFillSocket(calls.Take(request));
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

    public void Deliver(Answered answered, Standing standing)
    {
        if (calls.Answer(answered, standing) is { } response) PostAndFillSocket(calls.Keep(response));
    }

    public void LoseCall(ulong call) => PostAndFillSocket(calls.Lose(call));

    /// <summary>
    /// Handles the read timeout: disconnects a client that has read nothing while answers were waiting.
    /// </summary>
    public void HandleEvent(in ScheduledEvent occurrence)
    {
        _isReadTimerRunning = false;
        if (_readCount == occurrence.Number && calls.HasNews) Close();
        else FillSocket();
    }

    private void PostAndFillSocket(Event? input)
    {
        if (input is not null) PostToDaemon(input);
        FillSocket();
    }

    private void PostToDaemon(Event input) => node.Schedule(delay: 0, NodeInput.Command, number: 0, input);

    /// <summary>
    /// Moves waiting answers into the socket. If some still wait (<c>HasNews</c>), starts the read timeout
    /// (<c>Patience</c>).
    /// </summary>
    private void FillSocket()
    {
        while (!HasEnded && _socket.Count < SocketCapacity && calls.Next() is { } response)
            _socket.Enqueue(response);
        if (HasEnded || _isReadTimerRunning || !calls.HasNews) return;
        _isReadTimerRunning = true;
        world.Simulation.Schedule(ProgramCalls.Patience.Ticks, new ScheduledEvent(this, Code: 0, Number: _readCount));
    }
}
