using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Clients that are one program after another, each on a node whose daemon runs. A frozen daemon stops no program.
/// </summary>
internal abstract class ProgramWorkload(World world, Workload workload) : IWorldPart, IClientWorkload
{
    private readonly long _end = workload.Until?.Ticks ?? long.MaxValue;

    public string Id => workload.Id;

    public KvHistory? Seen => null;

    public bool IsOver => workload.Until is null || world.Simulation.Now >= _end;

    public World World => world;

    /// <summary>How many groups, entries or locks the programs share.</summary>
    protected int Keys => workload.Keys;

    /// <summary>Whether its clients go on to begin programs.</summary>
    protected internal virtual bool HasMore => world.Simulation.Now < _end;

    public void Begin()
    {
        for (var i = 0; i < workload.Clients; i++)
            BeginLater(new Dice(world.Choices, "workload", $"{Id}/{i}"), workload.From.Ticks);
    }

    public void Happen(in Occurrence occurrence)
    {
        if (occurrence.Content is Dice dice) Begin(dice);
        else if (occurrence.Content is IWorker program) program.GoOn();
    }

    /// <summary>A program works for a while with what it has.</summary>
    /// <param name="times">A program that hangs takes longer.</param>
    public void Work(IWorker program, Dice dice, int times = 1) => world.Simulation.Schedule(
        dice.Draw(workload.Think) * times, new Occurrence(this, 0, Content: program));

    /// <summary>A program has ended, and its client begins another one later.</summary>
    public void BeginAnother(Dice dice) => BeginLater(dice, 0);

    protected abstract void BeginOn(SimNode node, Dice dice);

    /// <summary>A client begins no more programs.</summary>
    protected virtual void OnClientDone()
    {
    }

    private void BeginLater(Dice dice, long atLeast) =>
        world.Simulation.Schedule(atLeast + dice.Draw(workload.Think), new Occurrence(this, 0, Content: dice));

    private void Begin(Dice dice)
    {
        if (!HasMore) OnClientDone();
        else if (world.Nodes.DrawRunning(dice) is { } node) BeginOn(node, dice);
        else BeginLater(dice, workload.Timeout.Ticks);
    }
}

/// <summary>What its workload wakes when it has worked for a while.</summary>
internal interface IWorker
{
    void GoOn();
}

/// <summary>A program that works between its answers.</summary>
internal interface IWorkingProgram : ISimProgram, IWorker;
