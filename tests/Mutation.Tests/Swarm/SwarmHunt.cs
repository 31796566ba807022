namespace Ocf.Tests;

/// <summary>Searches for hand-made mutants with the seeds of their swarm, and with nothing else.</summary>
/// <param name="core">With the hand-made mutants. Two hunts at the same time need a world each.</param>
internal sealed class SwarmHunt(byte[] core)
{
    /// <summary>Many times what a run of the sound code takes.</summary>
    private const long MostSteps = 50_000_000;

    private const int None = -1;

    private readonly MutatedWorld _world = new(core);

    public static List<SwarmMutant> Mutants { get; } = [.. SwarmTable.All.SelectMany(table => table.Mutants)];

    /// <summary>The text of a file with all its mutants in it, each behind its switch.</summary>
    public static string PutMutantsInto(string name, string text) => Mutants
        .Where(mutant => name == $"src/Core/{mutant.File}")
        .Aggregate(text, (changed, mutant) => mutant.PutInto(changed, SwitchOf(mutant)));

    /// <summary>
    /// Those mutants that fail with the seed, each by itself, while the sound code holds. A mutant whose switch the
    /// sound run never reads would make the same run, so it is not tried.
    /// </summary>
    public IReadOnlyList<SwarmRow> Try(string swarm, int seed, IEnumerable<SwarmMutant> mutants)
    {
        var drawn = Trial.Read(Program.Root, swarm).For((ulong)seed);
        var fitting = mutants.Where(mutant => mutant.Needs(drawn)).ToList();
        if (fitting.Count == 0) return [];
        Array.Clear(_world.Reached);
        if (Run(None, swarm, seed) is not { Said: Trial.Held, Trace: var trace }) return [];
        return
        [
            .. from mutant in fitting.FindAll(mutant => _world.Reached[SwitchOf(mutant)])
            let said = Run(SwitchOf(mutant), swarm, seed).Said
            where mutant.IsShownBy(said)
            select new SwarmRow(mutant.Id, seed, said, trace),
        ];
    }

    /// <summary>The trace hash of the sound code.</summary>
    public string TraceOf(string swarm, int seed) => Run(None, swarm, seed).Trace;

    private static int SwitchOf(SwarmMutant mutant) => Mutants.IndexOf(mutant);

    private Trial Run(int mutant, string swarm, int seed) =>
        _world.TrySeed(mutant, MostSteps, Program.Root, swarm, (ulong)seed);
}
