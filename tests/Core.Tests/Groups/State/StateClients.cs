using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Tests.Groups;

/// <summary>Clients on the nodes of a <see cref="MiniCluster"/> that use the replicated state.</summary>
internal static class StateClients
{
    private static ulong _lastSession;

    public static ClientCall Set(this MiniNode node, string key, string? value, params StateCondition[] conditions) =>
        Ask(node, call => new ChangeState(conditions, [new StateWrite(key, value)], "", TimeSpan.FromSeconds(10))
        {
            Call = call,
        });

    public static ClientCall Write(this MiniNode node, string once, params StateWrite[] writes) =>
        Ask(node, call => new ChangeState([], writes, once, TimeSpan.FromSeconds(10)) { Call = call });

    public static ClientCall Hold(this MiniNode node, string key, string value, bool isExclusive) =>
        Ask(node, call => new HoldEntry(key, value, isExclusive) { Call = call });

    public static ClientCall Watch(this MiniNode node, string prefix, ulong after = 0) =>
        Ask(node, call => new ReadState(prefix, true, false, true, after) { Call = call });

    /// <summary>Writes ever shorter entries through the first node, until the state refuses the shortest.</summary>
    public static void Fill(this MiniCluster cluster)
    {
        for (var (length, i) = (StateLimits.Value, 0); length > 0; i++)
        {
            var call = cluster.Nodes[0].Set($"filler{i}", new string('x', length));
            cluster.Run(TimeSpan.FromMilliseconds(30));
            if (cluster.Nodes[0].OutcomeOf(call) != StateOutcome.Done) length /= 2;
        }
    }

    public static ClientCall NextCall() => new(Interlocked.Increment(ref _lastSession), 1);

    public static ClientCall Ask(MiniNode node, Func<ClientCall, ClientRequest> make)
    {
        var call = NextCall();
        node.Raise(make(call));
        return call;
    }

    public static IEnumerable<T> Told<T>(this MiniNode node, ClientCall call)
        where T : ClientAnswer => node.Answers.Where(each => each.Call == call).Select(each => (T)each.Answer);

    public static StateOutcome? OutcomeOf(this MiniNode node, ClientCall call) =>
        node.Told<StateChanged>(call).SingleOrDefault()?.Result.Outcome;

    /// <summary>What this node knows, as text.</summary>
    public static string Read(this MiniNode node, string prefix = "")
    {
        var call = Ask(node, call => new ReadState(prefix, true, false, false, 0) { Call = call });
        return string.Join(' ', node.Told<StateTold>(call).SelectMany(told => told.Entries)
            .Select(entry => $"{entry.Key}={entry.Value}"));
    }
}
