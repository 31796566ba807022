using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Sends one grant or revocation of an arbitrated ticket. Creating it cancels the retries of earlier commands for that
/// ticket.
/// </summary>
/// <param name="command">The command's text, for the timeline.</param>
internal sealed class LeaseCommand(IStage stage, string command, ChangeTicket request)
{
    private const int MaxRetries = 15;

    // Returns false once a later command for the same ticket has superseded this one.
    private readonly Func<bool> _isNewest = stage.Acts.Intents.NoteChangeOf($"lease/{request.Ticket}");

    /// <param name="at">
    /// The node to ask once. Null asks any member with quorum, and retries every second until success or the retry
    /// limit.
    /// </param>
    public void Send(NodeId? at, int retries = MaxRetries)
    {
        if (!_isNewest()) return;
        var recipient = at ?? stage.FindQuorate(stage.Cluster.MemberNodes.Contains);
        if (recipient is { } node) stage.Acts.Ask(node, request, End);
        else End(TicketChange.Refuse("no member has quorum"));

        void End(ClientAnswer? answer)
        {
            if (answer is OrderAnswered { Outcome: OperatorOutcome.Done }) return;
            if (at is null && retries > 0) stage.After(TimeSpan.FromSeconds(1), () => Send(at, retries - 1));
            else if (answer is OrderAnswered { Outcome: OperatorOutcome.Refused, Why: var why })
                stage.Report(node: null, CommandStory.NoEffect(command, why));
            else stage.Report(node: null, CommandStory.InDoubt(command, "the arbiters have not confirmed it"));
        }
    }
}
