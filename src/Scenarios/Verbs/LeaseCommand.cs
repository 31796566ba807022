using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Sends one grant or revocation of an arbitrated ticket. Creating it cancels the retries of earlier commands for that
/// ticket.
/// </summary>
/// <param name="command">The command's text, for the timeline.</param>
internal sealed class LeaseCommand(IScenarioHost stage, string command, ChangeTicket request)
{
    private const int MaxRetries = 15;

    // Returns false once a later command for the same ticket has superseded this one.
    private readonly Func<bool> _isNewest =
        stage.Injector.OperatorIntent.RecordChangeRequest($"lease/{request.Ticket}");

    /// <summary>Sends the command, and adds it to the timeline if it finally fails.</summary>
    /// <param name="targetNode">
    /// The node to ask once. Null asks any member with quorum, and retries every second until success or the retry
    /// limit.
    /// </param>
    public void Send(NodeId? targetNode, int retriesLeft = MaxRetries)
    {
        if (!_isNewest()) return;
        var recipient = targetNode ?? stage.FindQuorateNode(stage.Cluster.MemberNodes.Contains);
        if (recipient is { } node) stage.Injector.SendRequest(node, request, HandleAnswer);
        else HandleAnswer(TicketChange.Refuse("no member has quorum"));

        void HandleAnswer(ClientAnswer? answer)
        {
            if (answer is OrderAnswered { Outcome: OperatorOutcome.Done }) return;
            if (targetNode is null && retriesLeft > 0)
                stage.Schedule(TimeSpan.FromSeconds(1), () => Send(targetNode, retriesLeft - 1));
            else if (answer is OrderAnswered { Outcome: OperatorOutcome.Refused, Why: var why })
                stage.Report(node: null, CommandTimelineEntries.NoEffect(command, why));
            else
                stage.Report(node: null, CommandTimelineEntries.InDoubt(command, "the arbiters have not confirmed it"));
        }
    }
}
