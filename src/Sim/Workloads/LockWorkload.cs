using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates clients on the nodes that use locks (paper 4.5): one lock each, or two in a transaction. MODEL: a client
/// makes its request on a node whose daemon runs, and works once it has the lock. It stops at once when it is told that
/// it has lost the lock, or when its daemon ends. A frozen daemon does not stop its clients.
/// </summary>
internal sealed class LockWorkload(World world, Workload workload) : SimWorkload(world, workload)
{
    private long _lastValue;
    private uint _lastPriority;

    /// <summary>
    /// The transaction whose priority is higher than that of all earlier and concurrent ones; null if there is none.
    /// </summary>
    public LockTransaction? HighestPriorityTransaction { get; set; }

    public uint NextPriority() => ++_lastPriority;

    public long NextValue() => ++_lastValue;

    /// <summary>
    /// Triggers a check. The node has received the last release by now, so a claim that waits for it can be decided.
    /// </summary>
    protected override void OnSlotFinished() => World.Truth.ChangedAspects |= Aspect.Operators;

    protected override void BeginOn(SimNode node, RandomSource random)
    {
        var first = random.Below(KeyCount);
        ILockClient client = KeyCount > 1 && random.Below(4) == 0
            ? new LockTransaction(
                this, node, random, [$"l{first}", $"l{(first + 1 + random.Below(KeyCount - 1)) % KeyCount}"])
            : new LockClient(
                this, node, random, LockPlan.Draw($"l{first}", World.Configuration.NameOf(node.Id), random));
        client.Begin();
    }
}

/// <summary>A client that uses locks.</summary>
internal interface ILockClient : ITimedClient
{
    void Begin();
}
