using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// The clients that are connected to one incarnation of a simulated node. There are two kinds, each with a session id.
/// MODEL: most clients make a single call, and learn of an answer or of the daemon's end at once. The others open a
/// <see cref="SimConnection"/>, from which they read at their own pace.
/// </summary>
internal sealed class SimClients : IClients
{
    private readonly SortedDictionary<ulong, IClient> _singleCallClients = [];
    private readonly SortedDictionary<ulong, SimConnection> _connections = [];
    private ulong _lastSessionId;

    public IEnumerable<SimConnection> Connections => _connections.Values;

    /// <summary>How often a client on this machine has lost its connection, a lock or a session.</summary>
    public int LossCount { get; set; }

    /// <summary>Registers a single-call client, and returns the id of its call.</summary>
    public ClientCall Connect(IClient client)
    {
        _lastSessionId++;
        _singleCallClients.Add(_lastSessionId, client);
        return new ClientCall(_lastSessionId, Number: 1);
    }

    /// <param name="access">What the user of the client may do.</param>
    public SimConnection OpenConnection(World world, SimNode node, ClientAccess? access)
    {
        var routes = node.Stack?.Routes ?? throw new InvariantViolation("no daemon listens on this node");
        var isRemote = world.Configuration.RemoteNodes.Contains(node.Id);
        _lastSessionId++;
        var connection = new SimConnection(world, node, new ProgramCalls(_lastSessionId, access, routes, isRemote));
        _connections.Add(_lastSessionId, connection);
        return connection;
    }

    /// <summary>Ends a connection and forgets it, so that a simulation without a time limit does not leak it.</summary>
    public void Close(SimConnection connection)
    {
        connection.Close();
        _connections.Remove(_connections.FirstOrDefault(each => each.Value == connection).Key);
    }

    /// <summary>Removes a client that wants no more answers.</summary>
    public void Disconnect(ClientCall call) => _singleCallClients.Remove(call.Session);

    /// <summary>Ends all calls and connections, because the daemon has ended.</summary>
    public void OnDaemonEnded()
    {
        IClient[] remainingClients = [.. _singleCallClients.Values];
        _singleCallClients.Clear();
        LossCount += remainingClients.Length + _connections.Count;
        foreach (var client in remainingClients) client.OnEnded();
        foreach (var connection in _connections.Values) connection.Close();
    }

    /// <summary>Delivers an answer to the single-call client or the connection that has made the call.</summary>
    void IClients.Tell(Kernel.Answered answered, Standing standing)
    {
        var (call, answer, isLast) = answered;
        if (isLast && IsLoss(answer) && _singleCallClients.ContainsKey(call.Session)) LossCount++;
        if (_singleCallClients.TryGetValue(call.Session, out var client)) client.OnAnswer(answer, isLast);
        else if (_connections.TryGetValue(call.Session, out var connection)) connection.Deliver(answered, standing);
    }

    /// <summary>Ends a call as lost, because the node's disk stalled for too long to deliver its answer.</summary>
    void IClients.Lose(ClientCall call)
    {
        if (_singleCallClients.Remove(call.Session, out var client))
        {
            client.OnEnded();
            LossCount++;
        }
        else if (_connections.TryGetValue(call.Session, out var connection))
        {
            connection.LoseCall(call.Number);
        }
    }

    private static bool IsLoss(ClientAnswer answer) =>
        answer is LockTold { Outcome: LockOutcome.Lost } or ProgramRefused { Reason: RefusalReason.Lost }
            or HoldTold { State: HoldState.Ended };
}
