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

    /// <summary>Returns a transaction priority that is higher than all earlier ones.</summary>
    public uint NextPriority() => ++_lastPriority;

    /// <summary>Returns a value that no client of this workload has used before.</summary>
    public long NextValue() => ++_lastValue;

    /// <summary>
    /// Makes the checkers look again after a client has finished. The node has received the last release by now, so a
    /// scenario's claim that waits for that release can be decided.
    /// </summary>
    protected override void OnSlotFinished() => World.Truth.ChangedAspects |= Aspect.Operators;

    protected override void BeginOn(SimNode node, RandomSource random)
    {
        var first = random.Below(KeyCount);
        // One client in four runs a transaction over two different locks.
        var isTransaction = KeyCount > 1 && random.Below(4) == 0;
        ILockClient client;
        if (isTransaction)
        {
            var second = (first + 1 + random.Below(KeyCount - 1)) % KeyCount;
            client = new LockTransaction(this, node, random, [$"l{first}", $"l{second}"]);
        }
        else
        {
            var plan = LockPlan.Draw($"l{first}", World.Configuration.NameOf(node.Id), random);
            client = new LockClient(this, node, random, plan);
        }

        client.Begin();
    }
}

/// <summary>A client that uses locks.</summary>
internal interface ILockClient : ITimedClient
{
    void Begin();
}
