using System.CommandLine;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>A condition in the language of scenarios, asked of the live cluster through this machine's node.</summary>
internal sealed class LiveCondition(string text, string? socket)
{
    /// <summary>The values of its parts at the last look.</summary>
    public string Explanation { get; private set; } = "";

    public static Argument<string> Argument() => new("CONDITION")
    {
        Description = "Such as 'running(vip) and quorate(alice)'; docs/SCENARIOS.md lists what can be asked",
    };

    /// <summary>Null while the node cannot tell, since another member has not told what it runs.</summary>
    public bool? Look()
    {
        var answer = LocalNode.Ask(socket, new ControlRequest("status"));
        if (answer.Status is not { } status)
            throw new CommandFailure(ExitCode.NotConnected, answer.Error ?? "the node told no status");
        var facts = new StatusFacts(status);
        var condition = Read(facts);
        var holds = condition.Judge(facts);
        Explanation = condition.Explain(facts);
        return facts.IsAskedTooMuch ? null : holds;
    }

    private Condition Read(StatusFacts facts)
    {
        try
        {
            return Condition.Of(text, facts.Cluster, LiveFacts.All);
        }
        catch (FormatException fault)
        {
            throw new CommandFailure(ExitCode.Usage, fault.Message);
        }
    }
}
