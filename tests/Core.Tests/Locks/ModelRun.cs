using Ocf.Kernel;
using Ocf.Locks;

namespace Ocf.Tests.Locks;

/// <summary>Three clients with a lock each on a <see cref="LockPair"/>, and what they were told.</summary>
internal sealed class ModelRun
{
    public const int Locks = 3;
    public const string Name = "x";

    private static readonly TimeSpan Forever = TimeSpan.FromTicks(-1);

    private readonly ulong[] _taken = new ulong[Locks];
    private readonly ulong[] _asked = new ulong[Locks];
    private readonly int[] _nodes;
    private ulong _calls;

    /// <param name="nodes">By lock: the node of its client.</param>
    public ModelRun(int[] nodes) => (_nodes, Pair) = (nodes, new LockPair(Receive));

    public LockPair Pair { get; }

    public LockMode?[] Held { get; } = new LockMode?[Locks];

    /// <summary>By lock: the last step, while the client waits for an answer.</summary>
    public LockStep?[] Pending { get; } = new LockStep?[Locks];

    /// <summary>The grants and refusals since the last step began.</summary>
    public List<(int Lock, LockTold Told)> Heard { get; } = [];

    /// <summary>The requests that wait: conversions first, each kind in the order in which it was asked.</summary>
    public IEnumerable<LockStep> Unanswered =>
        Pending.OfType<LockStep>().OrderBy(step => (Held[step.Lock] is null, _asked[step.Lock]));

    /// <summary>Hands a request to the node. Messages stay under way.</summary>
    public void Begin(LockStep step, string? value)
    {
        Heard.Clear();
        var (kind, at, mode) = step;
        if (kind == "rest")
        {
            Pair.Rest();
            return;
        }

        var call = new ClientCall((ulong)at, ++_calls);
        var timeout = kind == "try" ? TimeSpan.Zero : Forever;
        if (kind is "release" or "die")
        {
            (Held[at], Pending[at]) = (null, null);
            Pair.Ask(_nodes[at], new CallEnded(call with { Number = _taken[at] }, kind == "die"));
            return;
        }

        (Pending[at], _asked[at]) = (kind == "cancel" ? step with { Mode = Pending[at]!.Value.Mode } : step, _calls);
        LockRequest request = kind == "cancel" ? new CancelLock(_taken[at])
            : Held[at] is null ? new TakeLock(Name, mode, timeout, "", "")
            : new ConvertLock(_taken[at], mode, timeout, LockUser.ValueOf(value));
        if (request is TakeLock) _taken[at] = _calls;
        Pair.Ask(_nodes[at], request with { Call = call });
    }

    private void Receive(Answered answered)
    {
        var (at, told) = ((int)answered.Call.Session, (LockTold)answered.Answer);
        if (told.Outcome is LockOutcome.Wanted or LockOutcome.Done) return;
        if (told.Outcome == LockOutcome.Lost && Held[at] is null) return; // A conversion has ended with its lock.
        Assert.NotNull(Pending[at]);
        Pending[at] = null;
        if (Held[at] is not null || told.Outcome == LockOutcome.Granted) Held[at] = told.Mode;
        Heard.Add((at, told));
    }
}
