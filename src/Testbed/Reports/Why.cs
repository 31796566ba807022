using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>Explains why a claim failed in one run, for the reports: the causal chain and the active faults.</summary>
/// <param name="Nodes">The nodes that the failure concerns.</param>
/// <param name="CausalChain">The causal chain, latest first: the failure itself, then its cause, and so on.</param>
/// <param name="Faults">The active faults, in the order in which they began.</param>
internal sealed record Why(
    IReadOnlyList<string> Nodes, IReadOnlyList<StoryLine> CausalChain, IReadOnlyList<FaultLine> Faults)
{
    /// <summary>The last messages before the failure.</summary>
    public IReadOnlyList<MessageLine> Messages { get; init; } = [];

    /// <summary>The step that most likely caused the failure, or null if no fault was active.</summary>
    public FaultLine? LikelyCause => Faults.LastOrDefault(fault => fault.IsCause) ?? Faults.LastOrDefault();

    /// <summary>Formats one line for each cause in the chain, and then one for each active fault.</summary>
    public IEnumerable<string> FormatLines()
    {
        var width = CausalChain.Max(line => line.Node.Length);
        foreach (var line in CausalChain.Skip(1))
            yield return $"because {HumanFormat.RunTime(line.At),11}  {line.Node.PadRight(width)}  {line.Text}";
        foreach (var fault in Faults)
        {
            var mark = fault.IsCause ? "a cause" : "in force";
            yield return $"{mark} since {HumanFormat.RunTime(fault.Since)}, line {fault.Line}: {fault.Text}";
        }
    }
}

/// <summary>A fault, injected by a step of the scenario, that was active when a claim failed.</summary>
/// <param name="Step">Its index in the scenario.</param>
/// <param name="Line">Its line in the scenario file.</param>
/// <param name="IsCause">Whether one of its effects is in the causal chain.</param>
internal sealed record FaultLine(TimeSpan Since, int Step, int Line, string Text, bool IsCause);
