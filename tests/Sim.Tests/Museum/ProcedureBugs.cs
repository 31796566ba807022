using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Sim.Tests;

/// <summary>Bugs in votes, barriers, queues and events.</summary>
internal static class ProcedureBugs
{
    public static IEnumerable<PlantedBug> All =>
    [
        new("a-wish-for-another-phase-approves", "voting", "Every vote that does not reject counts as approving.",
            Planting.Hears<CastVote>("voting", cast => cast.Ballot.Vote == Vote.Continue
                ? cast with { Ballot = cast.Ballot with { Vote = Vote.Approve } }
                : cast),
            MuseumSwarm.Votes),
        new("a-voter-without-quorum-is-not-told", "voting", "A session ends without a word, and its program waits on.",
            Tells<ProgramRefused>(refused => refused.Reason == RefusalReason.Lost ? null : refused), MuseumSwarm.Votes),
        new("a-lost-voter-is-not-counted", "voting", "The voters that are left approve, although the default rejects.",
            Tells<VoteDecided>(told => told with
            {
                IsApproved = told.IsApproved
                    || told.Votes.All(vote => vote.Vote == Vote.Approve || vote.Source == VoteSource.Lost),
            }),
            MuseumSwarm.Votes),
        new("a-vote-ignores-the-quorum-of-its-group", "voting", "The quorum of the cluster is taken for enough.",
            Planting.Hears<JoinVoting>("voting", join => join with { Quorum = GroupQuorumRule.None }),
            MuseumSwarm.Votes),
        new("a-voter-joins-without-a-vote", "voting", "The rule for admission does not reach the log.",
            Planting.Hears<JoinVoting>("voting", join => join with { Admission = null }), MuseumSwarm.Votes),
        new("a-rejected-applicant-is-not-told", "voting", "Only the voters hear of the result.",
            Tells<ProgramRefused>(refused => refused.Reason == RefusalReason.NotAdmitted ? null : refused),
            MuseumSwarm.Votes),
        new("a-renewal-is-not-seen", "voting", "Candidates count a lease from the election, not from its renewal.",
            Planting.Hears<ChangeState>("state", change => change.Writes is [{ Value: "" } renewal]
                ? change with { Writes = [renewal with { Key = "elsewhere" }] }
                : change),
            MuseumSwarm.Leases),
        new("every-barrier-shrinks", "barriers", "The others pass without a lost party, whatever they asked for.",
            Planting.Hears<JoinBarrier>("barriers", join => join with { OnLoss = PartyLoss.Shrink }),
            MuseumSwarm.Barriers),
        new("each-party-is-serial", "barriers", "A party finds itself first in the list of the released.",
            Tells<BarrierTold>(told =>
                told with { Parties = [.. told.Parties.OrderBy(each => each.Id != told.Party)] }),
            MuseumSwarm.Barriers),
        new("a-repeated-message-is-queued-again", "queues", "The key of the request does not reach the log.",
            Planting.Hears<PutInQueue>("queues", put => put with { Once = "" }), MuseumSwarm.Queues),
        new("a-finished-message-stays-queued", "queues", "A worker is told that it has finished, and the queue is not.",
            Planting.Everywhere(site => Planting.Lame<Answered>(
                Planting.Deaf<FinishInQueue>(site.Sound, finish => finish with { Token = 0 }),
                told => told.Answer is ProgramRefused { Reason: RefusalReason.NotAsked }
                    ? told with { Answer = new QueueTold(0) }
                    : told)),
            MuseumSwarm.Queues),
        new("a-message-that-comes-again-is-not-told", "queues", "A worker waits on, and the queue counts it as busy.",
            Tells<QueuedMessage>(told => told.Attempt > 1 ? null : told), MuseumSwarm.Queues),
        new("a-message-gets-one-attempt-more", "queues", "The limit counts repetitions instead of attempts.",
            Planting.Hears<PutWithLimit>("queues", put => put with { Attempts = put.Attempts + 1 }),
            MuseumSwarm.Limits),
        new("a-strict-message-is-passed", "queues", "The order of a message does not reach the log.",
            Planting.Hears<PutWithOrder>("queues", put => put with { Order = default }), MuseumSwarm.Limits),
        new("a-removed-message-is-retried", "queues", "Each edit of a queue is taken for a retry.",
            Planting.Hears<EditQueue>("queues", edit => edit with { Retries = true }), MuseumSwarm.Limits),
        new("a-waiting-message-is-listed-as-failed", "queues", "Each message without a worker counts as failed.",
            Tells<QueueListed>(told =>
                told with { Messages = [.. told.Messages.Select(each => each with { HasFailed = each.Node == "" })] }),
            MuseumSwarm.Limits),
        new("a-repeated-event-is-published-again", "events", "The key of the request does not reach the log.",
            Planting.Hears<PublishEvent>("events", publish => publish with { Once = "" }), MuseumSwarm.Events),
        new("a-snapshot-brings-no-events", "events", "The copy for readers is made of single commands only.",
            Planting.Hears<MirroredEntriesChanged>("events", changed => changed.IsWhole ? null : changed),
            MuseumSwarm.Events),
        new("the-first-topic-goes-first", "events", "A new reader of two topics gets all of the first one at once.",
            Planting.Hears<ReadEvents>("events", read => read.After == 0 ? read with { Others = null } : read),
            MuseumSwarm.Events),
        new("a-line-has-another-field", "events", "The text of an event of the cluster has left its schema.",
            Planting.Does<Answered>("events", told => told.Answer is EventsTold { Events: [var only] } news
                ? told with { Answer = news with { Events = [only with { Text = only.Text + " level=2" }] } }
                : told),
            MuseumSwarm.ClusterTopics),
    ];

    private static RunOptions Tells<T>(Func<T, ClientAnswer?> change) => Planting.Does<Answered>(
        "state",
        told => told.Answer is not T known ? told : change(known) is { } other ? told with { Answer = other } : null);
}
