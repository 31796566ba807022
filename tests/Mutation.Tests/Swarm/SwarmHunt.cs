namespace Ocf.Tests;

/// <summary>Looks for hand-made mutants with the swarm that draws its clusters, and with nothing else.</summary>
internal sealed class SwarmHunt
{
    public const string Swarm = "scenarios/hosting/any-cluster-survives-random-faults.yaml";

    /// <summary>Many times what a run of the sound code takes.</summary>
    private const long MostSteps = 50_000_000;

    private const int None = -1;

    /// <summary>The numbers below are those of the mutants that <see cref="Mutator"/> makes.</summary>
    private const int FirstSwitch = 60_000;

    private readonly MutatedWorld _world;

    /// <param name="core">With the hand-made mutants. Two hunts at the same time need a world each.</param>
    public SwarmHunt(byte[] core) => _world = new MutatedWorld(core);

    public static IReadOnlyList<SwarmMutant> Mutants { get; } = [.. NodeMutants.All, .. ResourceMutants.All];

    /// <summary>The text of a file with all its mutants in it, each behind its switch.</summary>
    public static string PutMutantsInto(string name, string text)
    {
        for (var i = 0; i < Mutants.Count; i++)
            if (name == $"src/Core/{Mutants[i].File}")
                text = Mutants[i].PutInto(text, FirstSwitch + i);
        return text;
    }

    /// <summary>The first of the seeds with which the mutant fails and the sound code does not.</summary>
    public SwarmFind? Find(SwarmMutant mutant, IEnumerable<int> seeds)
    {
        foreach (var seed in seeds)
            if (Try(mutant, seed) is { } brokenBy)
                return new SwarmFind(mutant, seed, brokenBy);
        return null;
    }

    private string? Try(SwarmMutant mutant, int seed)
    {
        var said = Run(FirstSwitch + Mutants.Index().First(each => each.Item == mutant).Index, seed);
        return said != Trial.Held && Run(None, seed) == Trial.Held ? said : null;
    }

    private string Run(int mutant, int seed) => _world.Try(mutant, MostSteps, Program.Root, Swarm, seed - 1).Said;
}

/// <summary>The seed that showed a mutant, and what was broken.</summary>
internal sealed record SwarmFind(SwarmMutant Mutant, int Seed, string BrokenBy);
