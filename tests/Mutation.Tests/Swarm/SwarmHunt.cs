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

    public static SwarmMutant Named(string id) => Mutants.Single(mutant => mutant.Id == id);

    /// <summary>The text of a file with all its mutants in it, each behind its switch.</summary>
    public static string PutMutantsInto(string name, string text) => Mutants.Index().Aggregate(
        text, (changed, each) => each.Item.PutInto(Path.GetRelativePath("src/Core", name), changed, each.Index));

    /// <summary>
    /// Those mutants that fail with the seed, each by itself, while the sound code holds. A mutant whose switch the
    /// sound run never reads would make the same run, so it is not tried.
    /// </summary>
    public IReadOnlyList<SwarmRow> Try(string swarm, int seed, IEnumerable<SwarmMutant> mutants)
    {
        var drawn = Trial.Read(Program.Root, swarm).For((ulong)seed);
        var fitting = mutants.Where(mutant => mutant.Needs(drawn)).ToList();
        if (fitting.Count == 0) return [];

        // For a single mutant the sound run saves nothing, and is needed only after a failure.
        if (fitting is [var only])
            return Said(only, swarm, seed) is var broken && only.IsShownBy(broken)
                && Said(null, swarm, seed) == Trial.Held
                    ? [new SwarmRow(only.Id, seed, broken)]
                    : [];
        Array.Clear(_world.Reached);
        if (Said(null, swarm, seed) != Trial.Held) return [];
        return
        [
            .. from mutant in fitting.FindAll(mutant => _world.Reached[SwitchOf(mutant)])
            let said = Said(mutant, swarm, seed)
            where mutant.IsShownBy(said)
            select new SwarmRow(mutant.Id, seed, said),
        ];
    }

    /// <summary>What one run of a scenario breaks; without a mutant, with the sound code.</summary>
    public string Said(SwarmMutant? mutant, string file, int seed) =>
        _world.TrySeed(mutant is null ? None : SwitchOf(mutant), MostSteps, Program.Root, file, (ulong)seed).Said;

    private static int SwitchOf(SwarmMutant mutant) => Mutants.IndexOf(mutant);
}
