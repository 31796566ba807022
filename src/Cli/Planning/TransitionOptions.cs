using System.CommandLine;

namespace Ocf.Cli;

/// <summary>The options of <c>ocf simulate</c>. Those that <c>crm_simulate</c> also has use the same names.</summary>
internal sealed class TransitionOptions
{
    private readonly Option<string[]> _nodeUp =
        CreateListOption("--node-up", "-u", "NODE", "Suppose that this node comes online");

    private readonly Option<string[]> _nodeDown =
        CreateListOption("--node-down", "-d", "NODE", "Suppose that this node leaves cleanly");

    private readonly Option<string[]> _nodeFail =
        CreateListOption("--node-fail", "-f", "NODE", "Suppose that this node is lost");

    private readonly Option<string[]> _operationResults = CreateListOption(
        "--op-inject", "-i", "OPERATION", "Suppose that it ended so, as in vip_monitor_10000@alice=7");

    private readonly Option<string[]> _ticketGrant = new("--ticket-grant", "-g", "-w")
    {
        Description = "Suppose that this site gets the ticket",
        HelpName = "TICKET",
    };

    private readonly Option<string[]> _ticketRevoke =
        CreateListOption("--ticket-revoke", "-r", "TICKET", "Suppose that it loses the ticket");

    private readonly Option<string[]> _ticketStandby =
        CreateListOption("--ticket-standby", "-b", "TICKET", "Suppose that it hands the ticket over");

    private readonly Option<string[]> _ticketActivate =
        CreateListOption("--ticket-activate", "-e", "TICKET", "Suppose that it keeps the ticket");

    private readonly Option<string> _quorum = new("--quorum", "-q")
    {
        Description = "Suppose that the cluster has quorum (1) or has not (0)",
        HelpName = "QUORUM",
    };

    private readonly Option<string> _date = new("--set-datetime", "-t")
    {
        Description = "The time at which the cluster decides (ISO 8601; UTC unless it says otherwise)",
        HelpName = "TIME",
    };

    // Accepted only for compatibility with crm_simulate. The value is never read.
    private readonly Option<bool> _simulate = new("--simulate", "-S", "--run", "-R")
    {
        Description = "Accepted, and always done",
    };

    public Option<string[]> Constraints { get; } = new("--constraint")
    {
        Description = "Suppose this constraint too, in the words of 'ocf constraint add' and in quotes",
        HelpName = "WORDS",
    };

    public Option<bool> OverTime { get; } = new("--over-time")
    {
        Description = "Go on in the simulator: how long services are down, what is fenced, where all ends",
    };

    public Option<string?> Corosync { get; } = new("--corosync-conf")
    {
        Description = "For --over-time with a CIB: the file with the votes and the timing",
        HelpName = "FILE",
    };

    public IEnumerable<Option> All =>
    [
        _date, _nodeUp, _nodeDown, _nodeFail, _operationResults, _quorum, _ticketGrant, _ticketRevoke, _ticketStandby,
        _ticketActivate, _simulate, Constraints,
        OverTime, Corosync,
    ];

    /// <summary>
    /// Returns the time of <c>--set-datetime</c> in seconds since 1970. Zero means the time given in the file, or else
    /// now.
    /// </summary>
    public long GetTime(ParseResult parsed)
    {
        if (parsed.GetValue(_date) is not { } text) return 0;
        return Pacemaker.Durations.Date(text) is { } date
            ? date.ToUnixTimeSeconds()
            : throw new CommandFailure(ExitCode.Usage, $"'{text}' is no time, such as 2026-01-31T12:00:00Z");
    }

    public InjectedEvents GetEvents(ParseResult parsed) => new()
    {
        JoiningNodes = parsed.GetValue(_nodeUp) ?? [],
        LeavingNodes = parsed.GetValue(_nodeDown) ?? [],
        FailedNodes = parsed.GetValue(_nodeFail) ?? [],
        OperationResults = [.. (parsed.GetValue(_operationResults) ?? []).Select(InjectedFailure.Parse)],
        GrantedTickets = parsed.GetValue(_ticketGrant) ?? [],
        RevokedTickets = parsed.GetValue(_ticketRevoke) ?? [],
        StandbyTickets = parsed.GetValue(_ticketStandby) ?? [],
        ActivatedTickets = parsed.GetValue(_ticketActivate) ?? [],
        HasQuorum = parsed.GetValue(_quorum)?.ToLowerInvariant() switch
        {
            null => null,
            "1" or "true" or "yes" => true,
            "0" or "false" or "no" => false,
            var text => throw new CommandFailure(ExitCode.Usage, $"quorum is 1 or 0, not '{text}'"),
        },
    };

    private static Option<string[]> CreateListOption(string name, string alias, string helpName, string description) =>
        new(name, alias) { Description = description, HelpName = helpName };
}
