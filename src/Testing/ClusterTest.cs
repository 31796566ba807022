using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Testing;

/// <summary>
/// Runs your own components on simulated clusters, from any test framework. A run is a pure function of the program,
/// the scenario and the seed: a test that fails once fails always, and says with which seed.
/// </summary>
public sealed class ClusterTest
{
    private readonly Testbed _testbed;

    /// <param name="components">
    /// Every node of every scenario runs them, besides those of Ocf. With each comes what scenarios can say of it.
    /// </param>
    /// <exception cref="ArgumentException">A name of theirs is taken.</exception>
    public ClusterTest(params IReadOnlyList<ITestbedPlugin> components) => _testbed = StandardTestbed.Testbed.With(
        [.. components.Select(component => component.Slice with { Component = component.Kind })]);

    /// <summary>Where the smallest failing scenario is written; one file for each name.</summary>
    public string FailureFolder { get; init; } = Path.Combine(AppContext.BaseDirectory, "failures");

    /// <summary>Runs a scenario with all its seeds, on all processors.</summary>
    /// <param name="scenario">The text of the file: <c>docs/reference/scenarios.md</c> explains it.</param>
    /// <exception cref="ScenarioException">The scenario cannot be read. The message has place and cure.</exception>
    /// <exception cref="ClusterTestException">
    /// A claim of the scenario, or a promise of a component, does not hold. The message has the causes, and the
    /// smallest scenario that still fails.
    /// </exception>
    public void Run(string scenario) => Run(ScenarioReader.Read(scenario, "the scenario", _testbed));

    /// <summary>The same with a scenario in a file, such as one that an earlier failure has left.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public void RunFile(string path) => Run(ScenarioReader.Read(File.ReadAllBytes(path), path, _testbed));

    private void Run(ReadResult<Scenario> read)
    {
        if (read.Value is not { } scenario) throw new ScenarioException(string.Join('\n', read.Diagnostics));
        // One failing run is enough to say what is wrong.
        var hasFailed = false;
        var sweep = SeedSweep.Run(
            scenario,
            scenario.Seeds.All().TakeWhile(_ => !Volatile.Read(ref hasFailed)),
            workers: Environment.ProcessorCount,
            take: run => hasFailed |= run.Bug != "" || run.Verdict == Verdict.Failed);
        if (sweep.Verdict != Verdict.Held) throw FailureText.Of(scenario, sweep, FailureFolder);
    }
}

/// <summary>A scenario that cannot be read.</summary>
public sealed class ScenarioException(string message) : FormatException(message);

/// <summary>Something did not hold.</summary>
public sealed class ClusterTestException : Exception
{
    internal ClusterTestException(string message, ulong? seed)
        : base(message) => Seed = seed;

    /// <summary>A run of the scenario with this seed fails; null where no single run does.</summary>
    public ulong? Seed { get; }
}
