using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Sim.Tests;

/// <summary>Bugs in the order of what is said in groups.</summary>
internal static class MessagingBugs
{
    public static IEnumerable<PlantedBug> All =>
    [
        Bug("a-view-ends-where-each-member-is", "A member that lacks something says that it is ready.",
            Planting.Does<ItemsWanted>("messaging", wanted => new OrderEnded(wanted.View))),
        Bug("what-is-sent-counts-as-safe", "The sequencer does not wait until all members have an item.",
            Planting.Does<ItemsOrdered>("messaging", ordered => ordered with
            {
                Stable = ordered.First + (ulong)ordered.Items.Count - 1,
            })),
        Bug("what-was-not-ordered-is-forgotten", "What a view has not put in order is not given to the next one.",
            Planting.Does<ItemsGiven>("messaging", given =>
                given.Received == 0 && given.Items.Count > 1 ? given with { Items = [] } : given)),
        Bug("what-is-sent-again-is-told-to-all", "A partition hears again what the other one has only now in order.",
            Planting.Does<ItemDelivered>("messaging", delivered => delivered with { IsTold = true })),
        Bug("all-nodes-seem-to-go-on-together", "A transitional view names the nodes that are lost too.",
            Planting.Does<Answered>("messaging", told => told.Answer is GroupViewEnds ends
                ? told with { Answer = ends with { Together = NodeSet.FirstNodes(5) } }
                : told)),
        Bug("an-abandoned-message-is-kept", "Programs are not told that a long message will never be whole.",
            Planting.Does<Answered>("messaging", told => told.Answer is MessageAbandoned ? null : told)),
        Bug("a-state-that-comes-late-is-applied-twice", "A new member keeps what it heard before the state was taken.",
            Planting.Does<Answered>("messaging", told =>
                told.Answer is GroupStateTold { Step: GroupStateStep.Begins } ? null : told)),
        new("a-primary-is-not-written", "group-quorum", "A node that starts again knows no primary of any group.",
            Planting.Does<PrimaryRecord>("group-quorum", record => record with { Last = default, Tried = [] }),
            MuseumSwarm.Messaging),
    ];

    private static PlantedBug Bug(string id, string story, RunOptions options) =>
        new(id, "messaging", story, options, MuseumSwarm.Messaging);
}
