using System.Text;
using Ocf.Kernel;
using Ocf.Locks;

namespace Ocf.Tests.Locks;

/// <summary>A client on a node of a <see cref="MiniCluster"/> that uses locks.</summary>
internal sealed class LockUser(MiniCluster cluster, int node)
{
    private static ulong _lastSession;

    private readonly ulong _session = Interlocked.Increment(ref _lastSession);
    private ulong _last;

    private MiniNode Node => cluster.Nodes[node];

    public static Payload? ValueOf(string? text) => text is null ? null : new Payload(Encoding.UTF8.GetBytes(text));

    public ulong Take(
        string name, LockMode mode = LockMode.Exclusive, int seconds = 1000, string owner = "") =>
        Ask(call => new TakeLock(name, mode, TimeSpan.FromSeconds(seconds), $"user {_session}", owner) { Call = call });

    public ulong Convert(ulong taken, LockMode mode, string? value = null, int seconds = 1000) =>
        Ask(call => new ConvertLock(taken, mode, TimeSpan.FromSeconds(seconds), ValueOf(value)) { Call = call });

    public ulong Ask(Func<ClientCall, ClientRequest> make)
    {
        Node.Raise(make(new ClientCall(_session, ++_last)));
        return _last;
    }

    public void End(ulong call, bool hasDied = false) =>
        Node.Raise(new CallEnded(new ClientCall(_session, call), hasDied));

    public LockTold[] Told(ulong call) => [.. Answers<LockTold>(call)];

    public T[] Answers<T>(ulong call)
        where T : ClientAnswer =>
        [.. Node.Answers.Where(each => each.Call == new ClientCall(_session, call)).Select(each => (T)each.Answer)];

    /// <summary>What was told last; null if nothing was.</summary>
    public LockOutcome? OutcomeOf(ulong call) => Told(call) is [.., var last] ? last.Outcome : null;
}
