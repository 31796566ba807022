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
            BeginLater(new RandomSource(stage.Choices, "workload", $"{Id}/{i}"), workload.From.Ticks);
    }

    /// <summary>Wakes the client after a think time, which simulates its own work.</summary>
    /// <param name="times">A multiplier of the think time, for a client that hangs.</param>
    public void Work(IWorker client, RandomSource random, int times = 1) =>
        stage.Wake(random.Draw(workload.Think) * times, client);

    /// <summary>Starts another client, after a delay, in the slot of one that has ended.</summary>
    public void BeginAnother(RandomSource random) => BeginLater(random, atLeast: 0);

    /// <summary>Starts one client on that node. The client makes its choices from its slot's random source.</summary>
    protected abstract void BeginOn(NodeId node, RandomSource random);

    /// <summary>Called when a slot will start no more clients.</summary>
    protected virtual void OnClientDone()
    {
    }

    private void BeginLater(RandomSource random, long atLeast) =>
        stage.Wake(atLeast + random.Draw(workload.Think), new Client(this, random));

    /// <summary>Starts a slot's next client on a random running node, or tries again later if none runs.</summary>
    private void Begin(RandomSource random)
    {
        if (!HasMore) OnClientDone();
        else if (stage.DrawRunning(random) is { } node) BeginOn(node, random);
        else BeginLater(random, workload.Timeout.Ticks);
    }

    /// <summary>The timer that starts the next client of a slot.</summary>
    private sealed class Client(ClientWorkload workload, RandomSource random) : IWorker
    {
        public void OnWake() => workload.Begin(random);
    }
}
