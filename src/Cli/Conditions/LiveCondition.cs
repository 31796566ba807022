using System.CommandLine;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Evaluates a condition in the scenario language against the running cluster, through the local node.
/// </summary>
internal sealed class LiveCondition(string text, string? socket)
{
    /// <summary>The values of the condition's parts at the last check.</summary>
    public string Explanation { get; private set; } = "";

    public static Argument<string> Argument() => new("CONDITION")
    {
        Description = "Such as 'running(vip) and quorate(alice)'; docs/reference/scenarios.md lists what can be asked",
    };

    /// <summary>
    /// Returns whether the condition holds. Returns null while the node cannot tell, as for a lost node or an action in
    /// progress.
    /// </summary>
    public bool? Check()
    {
        var status = LocalNode.StatusWithFactsAsync(socket, explain: "", stop: default).GetAwaiter().GetResult();
        try
        {
            (var holds, Explanation) = new StatusFacts(status.ToSnapshot()).EvaluateCondition(text);
            return holds;
        }
        catch (FormatException fault)
        {
            throw new CommandFailure(ExitCode.Usage, fault.Message);
        }
    }
}
