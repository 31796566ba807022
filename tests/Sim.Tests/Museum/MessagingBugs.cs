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
        Bug("what-is-sent-counts-as-safe", "A sender says that all members have its items.",
            Planting.Does<ItemsOrdered>("messaging", ordered => ordered with
            {
                Stable = ordered.First + (ulong)ordered.Items.Count - 1,
            })),
        Bug("last-messages-count-for-the-next-view", "Messages behind a transitional view name a later view.",
            Planting.In("messaging", site => Renaming(site.Sound))),
        Bug("a-batch-is-sent-backwards", "The other members get the items of a batch in the opposite order.",
            Planting.Does<ItemsOrdered>("messaging", batch => batch with { Items = [.. batch.Items.Reverse()] })),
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

    private static IComponent Renaming(IComponent sound)
    {
        var ended = 0UL;
        return Planting.Lame<Answered>(sound, told =>
        {
            if (told.Answer is GroupViewEnds ends) ended = ends.View;
            return told.Answer is GroupSaid { Messages: var messages } && messages[0].View == ended
                ? told with { Answer = new GroupSaid([.. messages.Select(each => each with { View = ended + 1 })]) }
                : told;
        });
    }

    private static PlantedBug Bug(string id, string story, RunOptions options) =>
        new(id, "messaging", story, options, MuseumSwarm.Messaging);
}
