using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The base class of checkers that judge one kind of client by its requests and answers alone, without access to the
/// nodes' internal state.
/// </summary>
/// <typeparam name="T">The state that the checker keeps for each client.</typeparam>
internal abstract class ClientChecker<T>(IProgramTruth truth) : IChecker
    where T : class
{
    // The key is an object that identifies the client within the run.
    private readonly OrderedDictionary<object, (NodeId Node, T Known)> _clients = [];

    /// <summary>The checker runs whenever events are raised, because each request and answer is an event.</summary>
    public Aspect Judges => Aspect.Raised;

    public bool IsExercised { get; private set; }

    protected ClusterConfiguration Cluster => truth.Cluster;

    /// <summary>
    /// Whether these clients get no answer while their node lacks quorum. That is so if their requests have no timeout,
    /// and are answered only through the replicated state.
    /// </summary>
    protected virtual bool WaitsForQuorum => false;

    /// <summary>The clients that have not ended.</summary>
    protected IEnumerable<T> Clients => _clients.Values.Select(each => each.Known);

    /// <summary>Checks the new requests and answers of the clients. Describes a violation, or returns null.</summary>
    public string? Look()
    {
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
        {
            // A ProgramTalked event records one request or answer of a client.
            if (truth.NewlyRaised[i] is not (var node, ProgramTalked(var client, var message))) continue;
            if (message is null)
            {
                // The client has ended.
                _clients.Remove(client);
                continue;
            }

            if (!_clients.ContainsKey(client) && CreateClientState(message) is { } state)
                _clients.Add(client, (node, state));
            if (!_clients.TryGetValue(client, out var tracked)) continue;
            IsExercised = true;
            if (CheckMessage(tracked.Known, message) is { } violation)
                return $"a client on {truth.Cluster.NameOf(node)} {violation}";
        }

        return null;
    }

    /// <summary>Describes an answer for which a client still waits after the last fault, or returns null.</summary>
    public string? Missing()
    {
        foreach (var (node, state) in _clients.Values)
            if (DescribeAwaitedAnswer(state) is { } awaitedAnswer
                && !ClientOfDegradedNodeExemption.Excuses(truth, node, WaitsForQuorum))
                return $"a client on {truth.Cluster.NameOf(node)} still waits for {awaitedAnswer}";
        return null;
    }

    /// <summary>Records the first value seen for a key, and returns whether this value equals it.</summary>
    protected static bool MatchesFirstSeen<TKey, TValue>(Dictionary<TKey, TValue> seen, TKey key, TValue value)
        where TKey : notnull => seen.TryAdd(key, value) || Equals(seen[key], value);

    /// <summary>
    /// Creates the state for a client from its first message. Returns null if the client is of another kind.
    /// </summary>
    protected abstract T? CreateClientState(Message firstMessage);

    /// <returns>The violation, as text that continues a sentence about the client; null if there is none.</returns>
    protected abstract string? CheckMessage(T client, Message exchanged);

    /// <summary>Describes the answer that the client must eventually receive; null if it is owed none.</summary>
    protected abstract string? DescribeAwaitedAnswer(T client);
}
