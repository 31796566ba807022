using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>One grant or revocation of an arbitrated ticket. It ends the retries of earlier ones.</summary>
/// <param name="command">For the story.</param>
internal sealed class LeaseCommand(IStage stage, string command, ChangeTicket request)
{
    private const int MaxRetries = 15;

    private readonly Func<bool> _isNewest = stage.Acts.Wishes.NoteChangeOf($"lease/{request.Ticket}");

    /// <param name="at">Null for any member with quorum, and again each second until it is done.</param>
    public void Give(NodeId? at, int retries = MaxRetries)
    {
        if (!_isNewest()) return;
        if ((at ?? stage.FindQuorate(stage.Cluster.MemberNodes.Contains)) is { } node)
            stage.Acts.Ask(node, request, End);
        else End(TicketChange.Refuse("no member has quorum"));

        void End(ClientAnswer? answer)
        {
            if (answer is OrderAnswered { Outcome: OperatorOutcome.Done }) return;
            if (at is null && retries > 0) stage.After(TimeSpan.FromSeconds(1), () => Give(at, retries - 1));
            else if (answer is OrderAnswered { Outcome: OperatorOutcome.Refused, Why: var why })
                stage.Report(null, CommandStory.NoEffect(command, why));
            else stage.Report(null, CommandStory.InDoubt(command, "the arbiters have not confirmed it"));
        }
    }
}
