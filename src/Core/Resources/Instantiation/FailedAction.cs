using System.Globalization;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>A machine-readable description of a failed agent action.</summary>
/// <param name="ExitCode">Meaningful only if the agent has exited.</param>
[Wire, Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct FailedAction(AgentAction Action, AgentOutcome Outcome, int ExitCode)
{
    internal static FailedAction FromReply(AgentAction action, AgentReply reply) =>
        new(action, reply.Outcome, reply.ExitCode);

    /// <summary>Formats the failure for a node attribute, as <c>action/outcome/code</c>, or "-" for none.</summary>
    internal static string Format(FailedAction? failed) => failed is var (action, outcome, code)
        ? string.Create(CultureInfo.InvariantCulture, $"{action}/{outcome}/{code}")
        : "-";

    /// <summary>Parses the result of <see cref="Format"/>. Returns null for "-" or a malformed text.</summary>
    internal static FailedAction? Parse(string text)
    {
        if (text.Split('/') is not [var actionText, var outcomeText, var codeText]) return null;
        if (!Enum.TryParse<AgentAction>(actionText, out var action) || !Enum.IsDefined(action)) return null;
        if (!Enum.TryParse<AgentOutcome>(outcomeText, out var outcome) || !Enum.IsDefined(outcome)) return null;
        if (!int.TryParse(codeText, CultureInfo.InvariantCulture, out var exitCode)) return null;
        return new FailedAction(action, outcome, exitCode);
    }
}
