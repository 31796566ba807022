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
    private readonly OrderedDictionary<object, (NodeId Node, T Known)> _clients = [];

    public Aspect Judges => Aspect.Raised;

    public bool IsExercised { get; private set; }

    protected ClusterConfiguration Cluster => truth.Cluster;

    /// <summary>
    /// Whether the answers that these clients await have no timeout and come only through the replicated state, so that
    /// they need quorum.
    /// </summary>
    protected virtual bool WaitsForQuorum => false;

    /// <summary>The clients that have not ended.</summary>
    protected IEnumerable<T> Clients => _clients.Values.Select(each => each.Known);

    public string? Look()
    {
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
        {
            if (truth.NewlyRaised[i] is not (var node, ProgramTalked(var client, var what))) continue;
            if (what is null)
            {
                // The client has ended.
                _clients.Remove(client);
                continue;
            }

            if (!_clients.ContainsKey(client) && Begin(what) is { } known) _clients.Add(client, (node, known));
            if (!_clients.TryGetValue(client, out var seen)) continue;
            IsExercised = true;
            if (Judge(seen.Known, what) is { } wrong) return $"a client on {truth.Cluster.NameOf(node)} {wrong}";
        }

        return null;
    }

    public string? Missing()
    {
        foreach (var (node, known) in _clients.Values)
            if (Awaited(known) is { } what && !ClientOfDegradedNodeExemption.Excuses(truth, node, WaitsForQuorum))
                return $"a client on {truth.Cluster.NameOf(node)} still waits for {what}";
        return null;
    }

    /// <summary>Records the first value seen for a key, and returns whether this value equals it.</summary>
    protected static bool Agrees<TKey, TValue>(Dictionary<TKey, TValue> seen, TKey key, TValue value)
        where TKey : notnull => seen.TryAdd(key, value) || Equals(seen[key], value);

    /// <summary>
    /// Creates the state for a client from its first message. Returns null if the client is of another kind.
    /// </summary>
    protected abstract T? Begin(Message first);

    /// <returns>The violation, as text that continues a sentence about the client; null if there is none.</returns>
    protected abstract string? Judge(T client, Message what);

    /// <summary>Describes the answer that the client must eventually receive; null if it is owed none.</summary>
    protected abstract string? Awaited(T client);
}
