using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The base class of workloads that keep a fixed number of client slots filled. When a client ends, its slot starts
/// another one on a node whose daemon is running. Clients keep running while their daemon is frozen.
/// </summary>
internal abstract class ClientWorkload(IClientStage stage, Workload workload) : IClientWorkload
{
    private readonly long _end = workload.Until?.Ticks ?? long.MaxValue;

    public string Id => workload.Id;

    public KvHistory? Seen => null;

    public bool IsOver => workload.Until is null || stage.Now >= _end;

    public IClientStage Stage => stage;

    /// <summary>Whether the workload still starts new clients.</summary>
    public virtual bool HasMore => stage.Now < _end;

    /// <summary>How many groups, entries or locks the clients share.</summary>
    protected int Keys => workload.Keys;

    public void Begin()
    {
        for (var i = 0; i < workload.Clients; i++)
            BeginLater(new Dice(stage.Choices, "workload", $"{Id}/{i}"), workload.From.Ticks);
    }

    /// <summary>Wakes the client after a think time, which simulates its own work.</summary>
    /// <param name="times">A multiplier of the think time, for a client that hangs.</param>
    public void Work(IWorker client, Dice dice, int times = 1) =>
        stage.Wake(dice.Draw(workload.Think) * times, client);

    /// <summary>Starts another client, after a delay, in the slot of one that has ended.</summary>
    public void BeginAnother(Dice dice) => BeginLater(dice, atLeast: 0);

    protected abstract void BeginOn(NodeId node, Dice dice);

    /// <summary>Called when a slot will start no more clients.</summary>
    protected virtual void OnClientDone()
    {
    }

    private void BeginLater(Dice dice, long atLeast) =>
        stage.Wake(atLeast + dice.Draw(workload.Think), new Client(this, dice));

    private void Begin(Dice dice)
    {
        if (!HasMore) OnClientDone();
        else if (stage.DrawRunning(dice) is { } node) BeginOn(node, dice);
        else BeginLater(dice, workload.Timeout.Ticks);
    }

    private sealed class Client(ClientWorkload workload, Dice dice) : IWorker
    {
        public void OnWake() => workload.Begin(dice);
    }
}
