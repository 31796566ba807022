using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>From the host: a command of an operator has arrived at this node, or has been answered.</summary>
/// <param name="Date">The wall clock in seconds since 1970.</param>
/// <param name="IsRestricted">The user is no administrator.</param>
public sealed record CommandAudited(string User, string Command, string Outcome, long Date, bool IsRestricted) : Event;

/// <summary>
/// The commands of operators that await their answer. A command is audited on arrival too, because it may end its node.
/// </summary>
internal sealed class AuditedCalls(IClock clock)
{
    /// <summary>A client that has gone may never be answered, so the oldest call makes room.</summary>
    private const int MaxOpen = 1000;

    private readonly SortedList<ClientCall, CommandAudited> _open = [];

    /// <summary>Null if the request is no command of an operator.</summary>
    public CommandAudited? OnRequest(ClientRequest request)
    {
        if (request.Caller == "" || request.Audited is not { } command) return null;
        if (_open.Count == MaxOpen) _open.RemoveAt(0);
        return _open[request.Call] = new(request.Caller, command, "requested", clock.Date, request.IsRestricted);
    }

    /// <summary>Null unless the answer ends such a command.</summary>
    public CommandAudited? OnAnswer(Answered answered) =>
        _open.Count > 0 && answered.IsLast && _open.Remove(answered.Call, out var command)
            ? command with { Outcome = answered.Answer.Audited, Date = clock.Date }
            : null;
}
