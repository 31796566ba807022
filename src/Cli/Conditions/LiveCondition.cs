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

    /// <summary>Null while the node cannot tell, since another member has not told what it runs.</summary>
    public bool? Check()
    {
        var facts = new StatusFacts(LocalNode.Status(socket));
        var condition = Read(facts);
        var holds = condition.Judge(facts);
        Explanation = condition.Explain(facts);
        return facts.IsAskedTooMuch ? null : holds;
    }

    private Condition Read(StatusFacts facts)
    {
        try
        {
            return Condition.Of(text, facts.Cluster, facts.Askable);
        }
        catch (FormatException fault)
        {
            throw new CommandFailure(ExitCode.Usage, fault.Message);
        }
    }
}
