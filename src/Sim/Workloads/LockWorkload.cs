using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Clients on the nodes that use locks (paper 4.5), one each, or two in a transaction. MODEL: a client asks on a node
/// whose daemon runs, and works with the lock once it has it. It stops at once when it is told that it has lost the
/// lock, and when its daemon ends. A frozen daemon stops no client.
/// </summary>
internal sealed class LockWorkload(World world, Workload workload) : SimWorkload(world, workload)
{
    private long _lastValue;
    private uint _lastPriority;

    /// <summary>The transaction with a higher priority than all before it and beside it; null for none.</summary>
    public LockTransaction? Favourite { get; set; }

    public uint NextPriority() => ++_lastPriority;

    public long NextValue() => ++_lastValue;

    /// <summary>The node has heard of the last release by now, so a claim that waits for it can be decided.</summary>
    protected override void OnClientDone() => World.Truth.Changed |= Aspect.Operators;

    protected override void BeginOn(SimNode node, Dice dice)
    {
        var first = dice.Below(Keys);
        ILockClient client = Keys > 1 && dice.Below(4) == 0
            ? new LockTransaction(this, node, dice, [$"l{first}", $"l{(first + 1 + dice.Below(Keys - 1)) % Keys}"])
            : new LockClient(this, node, dice, LockPlan.Draw($"l{first}", World.Configuration.NameOf(node.Id), dice));
        client.Begin();
    }
}

/// <summary>A client that uses locks.</summary>
internal interface ILockClient : IWorkingClient
{
    void Begin();
}
