using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Sim.Tests;

/// <summary>Bugs in votes, barriers and events.</summary>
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
        new("every-barrier-shrinks", "barriers", "The others pass without a lost party, whatever they asked for.",
            Planting.Hears<JoinBarrier>("barriers", join => join with { OnLoss = PartyLoss.Shrink }),
            MuseumSwarm.Barriers),
        new("each-party-is-serial", "barriers", "A party finds itself first in the list of the released.",
            Tells<BarrierTold>(told =>
                told with { Parties = [.. told.Parties.OrderBy(each => each.Id != told.Party)] }),
            MuseumSwarm.Barriers),
        new("a-repeated-event-is-published-again", "events", "The key of the request does not reach the log.",
            Planting.Hears<PublishEvent>("events", publish => publish with { Once = "" }), MuseumSwarm.Events),
        new("a-snapshot-brings-no-events", "events", "The copy for readers is made of single commands only.",
            Planting.Hears<MirroredEntriesChanged>("events", changed => changed.IsWhole ? null : changed),
            MuseumSwarm.Events),
    ];

    private static RunOptions Tells<T>(Func<T, ClientAnswer?> change) => Planting.Does<Answered>(
        "state",
        told => told.Answer is not T known ? told : change(known) is { } other ? told with { Answer = other } : null);
}
