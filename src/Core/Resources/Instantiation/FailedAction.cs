using System.Globalization;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>How an action of an agent went wrong, as programs need it. People get a sentence.</summary>
/// <param name="ExitCode">Says something only if the agent has exited.</param>
[Wire, Since(2)]
public readonly partial record struct FailedAction(AgentAction Action, AgentOutcome Outcome, int ExitCode)
{
    internal static FailedAction Of(AgentAction action, AgentReply reply) => new(action, reply.Outcome, reply.ExitCode);

    /// <summary>As one word, for an attribute.</summary>
    internal static string WordOf(FailedAction? failed) => failed is var (action, outcome, code)
        ? string.Create(CultureInfo.InvariantCulture, $"{action}/{outcome}/{code}")
        : "-";

    internal static FailedAction? Read(string word) =>
        word.Split('/') is [var action, var outcome, var code]
        && Enum.TryParse<AgentAction>(action, out var what) && Enum.IsDefined(what)
        && Enum.TryParse<AgentOutcome>(outcome, out var how) && Enum.IsDefined(how)
        && int.TryParse(code, CultureInfo.InvariantCulture, out var exitCode)
            ? new FailedAction(what, how, exitCode)
            : null;
}
