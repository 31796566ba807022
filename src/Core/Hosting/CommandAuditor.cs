using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>Raised by the host when an operator's command arrives at this node, and when it is answered.</summary>
/// <param name="Date">The wall-clock time in seconds since 1970.</param>
/// <param name="IsRestricted">The user is not an administrator.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record CommandAudited(string User, string Command, string Outcome, long Date, bool IsRestricted) : Event;

/// <summary>
/// Produces the audit events of operators' commands, and tracks the commands that await an answer. A command is audited
/// on arrival as well as on completion, because it may stop its node.
/// </summary>
internal sealed class CommandAuditor(IClock clock)
{
    /// <summary>
    /// The maximum number of unanswered commands that are tracked. Beyond it the oldest is evicted, because a client
    /// that has disconnected may never be answered.
    /// </summary>
    private const int MaxPendingCommands = 1000;

    private readonly SortedList<ClientCall, CommandAudited> _pendingCommands = [];

    /// <summary>Returns the audit event for an arriving request; null if it is not an operator's command.</summary>
    public CommandAudited? OnRequest(ClientRequest request)
    {
        if (request.Caller == "" || request.AuditText is not { } command) return null;
        if (_pendingCommands.Count == MaxPendingCommands) _pendingCommands.RemoveAt(0);
        var auditEvent = new CommandAudited(request.Caller, command, "requested", clock.Date, request.IsRestricted);
        _pendingCommands[request.Call] = auditEvent;
        return auditEvent;
    }

    /// <summary>
    /// Returns the audit event for the final answer to an operator's command; null for any other answer.
    /// </summary>
    public CommandAudited? OnAnswer(Answered answered)
    {
        if (_pendingCommands.Count == 0 || !answered.IsLast) return null;
        if (!_pendingCommands.Remove(answered.Call, out var command)) return null;
        return command with { Outcome = answered.Answer.AuditOutcome, Date = clock.Date };
    }
}
