using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The base class of workloads that keep a fixed number of client slots filled. When a client ends, its slot starts
/// another one on a node whose daemon is running. Clients keep running while their daemon is frozen.
/// </summary>
internal abstract class ClientWorkload(IClientEnvironment stage, Workload workload) : IClientWorkload
{
    private readonly long _endTicks = workload.Until?.Ticks ?? long.MaxValue;

    public string Id => workload.Id;

    public KvHistory? RecordedHistory => null;

    /// <summary>Whether the run need not wait for this workload: it has no end time, or that time has passed.</summary>
    public bool IsFinished => workload.Until is null || stage.Now >= _endTicks;

    public IClientEnvironment Stage => stage;

    /// <summary>Whether the workload still starts new clients.</summary>
    public virtual bool IsActive => stage.Now < _endTicks;

    /// <summary>How many groups, entries or locks the clients share.</summary>
    protected int KeyCount => workload.Keys;

    public void Begin()
    {
        for (var i = 0; i < workload.Clients; i++)
            ScheduleClientStart(new RandomSource(stage.Choices, "workload", $"{Id}/{i}"), workload.From.Ticks);
    }

    /// <summary>Wakes the client after a think time, which simulates its own work.</summary>
    /// <param name="multiplier">A multiplier of the think time, for a client that hangs.</param>
    public void WakeAfterThinkTime(ITimerTarget client, RandomSource random, int multiplier = 1) =>
        stage.ScheduleWake(random.Draw(workload.Think) * multiplier, client);

    /// <summary>Starts another client, after a delay, in the slot of one that has ended.</summary>
    public void StartReplacementClient(RandomSource random) => ScheduleClientStart(random, minimumDelay: 0);

    /// <summary>Starts one client on that node. The client makes its choices from its slot's random source.</summary>
    protected abstract void StartClient(NodeId node, RandomSource random);

    /// <summary>Called when a slot will start no more clients.</summary>
    protected virtual void OnSlotFinished()
    {
    }

    private void ScheduleClientStart(RandomSource random, long minimumDelay) =>
        stage.ScheduleWake(minimumDelay + random.Draw(workload.Think), new Client(this, random));

    /// <summary>Starts a slot's next client on a random running node, or tries again later if none runs.</summary>
    private void StartNextClient(RandomSource random)
    {
        if (!IsActive) OnSlotFinished();
        else if (stage.PickRunningNode(random) is { } node) StartClient(node, random);
        else ScheduleClientStart(random, workload.Timeout.Ticks);
    }

    /// <summary>The timer that starts the next client of a slot.</summary>
    private sealed class Client(ClientWorkload workload, RandomSource random) : ITimerTarget
    {
        public void OnWake() => workload.StartNextClient(random);
    }
}
