using Ocf.Resources;

namespace Ocf.Lab;

/// <summary>A node's answer to an operator's command.</summary>
/// <param name="Reason">Why the command was not carried out; empty if it was.</param>
/// <param name="Shortfall">How the cluster's state still differs from what was commanded; null if it does not.</param>
internal sealed record CommandResult(
    OperatorOutcome Outcome, string Reason, bool WasSoAlready = false, string? Shortfall = null);
