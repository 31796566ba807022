using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Slots that hold one client after another, each on a node whose daemon runs. A frozen daemon stops no client.
/// </summary>
internal abstract class ClientWorkload(IClientStage stage, Workload workload) : IClientWorkload
{
    private readonly long _end = workload.Until?.Ticks ?? long.MaxValue;

    public string Id => workload.Id;

    public KvHistory? Seen => null;

    public bool IsOver => workload.Until is null || stage.Now >= _end;

    public IClientStage Stage => stage;

    /// <summary>Whether it goes on to begin clients.</summary>
    public virtual bool HasMore => stage.Now < _end;

    /// <summary>How many groups, entries or locks the clients share.</summary>
    protected int Keys => workload.Keys;

    public void Begin()
    {
        for (var i = 0; i < workload.Clients; i++)
            BeginLater(new Dice(stage.Choices, "workload", $"{Id}/{i}"), workload.From.Ticks);
    }

    /// <summary>A client works for a while with what it has.</summary>
    /// <param name="times">A client that hangs takes longer.</param>
    public void Work(IWorker client, Dice dice, int times = 1) =>
        stage.Wake(dice.Draw(workload.Think) * times, client);

    /// <summary>A client has ended, and its slot begins another one later.</summary>
    public void BeginAnother(Dice dice) => BeginLater(dice, 0);

    protected abstract void BeginOn(NodeId node, Dice dice);

    /// <summary>A slot begins no more clients.</summary>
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
        public void GoOn() => workload.Begin(dice);
    }
}
