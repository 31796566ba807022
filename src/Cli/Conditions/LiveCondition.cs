using System.CommandLine;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>A condition in the language of scenarios, asked of the live cluster through this machine's node.</summary>
internal sealed class LiveCondition(string text, string? socket)
{
    /// <summary>The values of its parts at the last check.</summary>
    public string Explanation { get; private set; } = "";

    public static Argument<string> Argument() => new("CONDITION")
    {
        Description = "Such as 'running(vip) and quorate(alice)'; docs/reference/scenarios.md lists what can be asked",
    };

    /// <summary>Null while the node cannot tell, as for a lost node or an action that is under way.</summary>
    public bool? Check()
    {
        var status = LocalNode.StatusWithFactsAsync(socket, "", default).GetAwaiter().GetResult();
        try
        {
            (var holds, Explanation) = new StatusFacts(status.ToSnapshot()).Judge(text);
            return holds;
        }
        catch (FormatException fault)
        {
            throw new CommandFailure(ExitCode.Usage, fault.Message);
        }
    }
}
