using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// The connection of a client that reads its answers at its own pace, under the same rules as on a real node. MODEL:
/// its socket holds <see cref="Room"/> answers of any length, and its requests reach the daemon at once.
/// </summary>
internal sealed class SimConnection(World world, SimNode node, ProgramCalls calls) : IWorldPart
{
    private const int Room = 250;

    private readonly Queue<ClientTold> _socket = new();
    private long _reads;
    private bool _isWatched;

    /// <summary>
    /// Whether the daemon has ended or has disconnected the client. Answers already in the socket can still be read.
    /// </summary>
    public bool HasEnded { get; private set; }

    /// <summary>Whether <see cref="Read"/> would return an answer.</summary>
    public bool HasAnswer => _socket.Count > 0;

    /// <summary>How many answers the daemon has queued for this client.</summary>
    public int Waiting => calls.Waiting;

    /// <summary>How many of its calls were lost because it did not read.</summary>
    public int Losses => calls.Losses;

    public void Ask(ulong call, Message? request) => Send(new ClientAsk(call, request));

    /// <param name="ask">Null for bytes that the node cannot read.</param>
    public void Send(ClientAsk? ask)
    {
        if (HasEnded) return;
        Pass(calls.Take(ask));
        if (calls.IsHopeless) End();
    }

    /// <summary>Returns the next answer; null if there is none yet.</summary>
    public ClientTold? Read()
    {
        if (!_socket.TryDequeue(out var response)) return null;
        _reads++;
        Fill();
        return response;
    }

    /// <summary>Closes the connection, from the side of either the client or the daemon.</summary>
    public void End()
    {
        if (HasEnded) return;
        HasEnded = true;
        foreach (var ended in calls.End()) Post(ended);
    }

    public void Deliver(Answered answered, Standing standing)
    {
        if (calls.Answer(answered, standing) is { } response) Pass(calls.Keep(response));
    }

    public void Lose(ulong call) => Pass(calls.Lose(call));

    /// <summary>
    /// Handles the read timeout: disconnects a client that has read nothing while answers were waiting.
    /// </summary>
    public void Happen(in Occurrence occurrence)
    {
        _isWatched = false;
        if (_reads == occurrence.Number && calls.HasNews) End();
        else Fill();
    }

    private void Pass(Event? heard)
    {
        if (heard is not null) Post(heard);
        Fill();
    }

    private void Post(Event heard) => node.Schedule(delay: 0, NodeInput.Command, number: 0, heard);

    /// <summary>
    /// Moves waiting answers into the socket. If some still wait (<c>HasNews</c>), starts the read timeout
    /// (<c>Patience</c>).
    /// </summary>
    private void Fill()
    {
        while (!HasEnded && _socket.Count < Room && calls.Next() is { } response)
            _socket.Enqueue(response);
        if (HasEnded || _isWatched || !calls.HasNews) return;
        _isWatched = true;
        world.Simulation.Schedule(ProgramCalls.Patience.Ticks, new Occurrence(this, Code: 0, Number: _reads));
    }
}
