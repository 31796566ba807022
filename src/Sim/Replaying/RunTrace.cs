using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A recorded run: everything needed to repeat it except the program itself. A seed is enough to repeat a run only if
/// its generator made all choices; a trace also works when a search made them.
/// </summary>
/// <param name="Program">
/// Describes the program that made the run. Another program may produce a different run from the same trace.
/// </param>
/// <param name="FileName">The scenario's file name, for use in messages.</param>
/// <param name="Text">The scenario itself.</param>
/// <param name="Search">The options of the search that made the choices; empty if they came from the seed.</param>
/// <param name="Slot">
/// The length of the time slots within which inputs were reordered (<see cref="Reordering"/>); null if every input was
/// delivered when it was due.
/// </param>
/// <param name="Hash">The hash of everything that happened in the run. A faithful replay has the same hash.</param>
/// <param name="Checkpoints">
/// The intermediate values of that hash, one for every <see cref="Trace.CheckpointEvery"/> entries. They locate the
/// point at which another run diverges from this one.
/// </param>
public sealed record RunTrace(
    string Program,
    string FileName,
    string Text,
    ulong Seed,
    string Search,
    TimeSpan? Slot,
    ChoiceRecording Choices,
    ulong Hash,
    IReadOnlyList<ulong> Checkpoints)
{
    /// <summary>Makes a run and records it.</summary>
    public static (RunResult Run, RunTrace Trace) Record(
        Scenario scenario, ulong seed, RunOptions options, string program, string search)
    {
        var recorder = new RecordingChoices(options.Choices(seed));
        var run = ScenarioRunner.Run(scenario, seed, options with
        {
            Choices = _ => recorder,
            Reordering = recorder.Record(options.Reordering),
        });
        var trace = new RunTrace(
            program, scenario.FileName, scenario.Text, seed, search, options.Reordering?.Slot, recorder.Recording,
            run.TraceHash, run.Checkpoints);
        return (run, trace);
    }

    /// <summary>The options that make a run of the scenario repeat the recorded choices.</summary>
    public RunOptions Options => RunOptions.Default with
    {
        Choices = _ => new ReplayedChoices(Choices),
        Reordering = Slot is { } slot ? new Reordering(slot) : null,
    };

    /// <summary>
    /// The options for a replay that continues beyond the end of the recording, with choices from the seed.
    /// </summary>
    public RunOptions OptionsAndOn => Options with
    {
        Choices = seed => new ReplayedChoices(Choices, new SeededChoices(seed)),
    };

    /// <summary>Replays the run. Throws <see cref="DivergedException"/> if it diverges from the recording.</summary>
    public RunResult Replay(Scenario scenario)
    {
        var choices = new ReplayedChoices(Choices);
        var run = ScenarioRunner.Run(scenario, Seed, Options with { Choices = _ => choices });
        choices.Finish();
        if (run.TraceHash == Hash) return run;

        // The runs differ. The last checkpoint that they share shows roughly where.
        var commonCheckpoints = 0;
        var comparableCheckpoints = Math.Min(Checkpoints.Count, run.Checkpoints.Count);
        while (commonCheckpoints < comparableCheckpoints
            && Checkpoints[commonCheckpoints] == run.Checkpoints[commonCheckpoints]) commonCheckpoints++;
        throw new DivergedException(
            $"it makes the same choices, but after entry {(long)commonCheckpoints * Trace.CheckpointEvery} "
            + $"of its trace "
            + "something else happens");
    }
}
