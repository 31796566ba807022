using Ocf.Events;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>A master has recovered the existing locks after a view change, and grants locks from now on.</summary>
/// <param name="Names">How many lock names the master has recovered.</param>
/// <param name="Stale">How many of these names have a value that may be stale.</param>
/// <param name="Witnessed">
/// How many of these names have a value that is known to be the newest only because a lock holder kept a copy of it for
/// the previous master; see <see cref="ValueWitnesses"/>.
/// </param>
public sealed record LockMasterOpened(ViewId View, int Names, int Stale, int Witnessed) : TopicNews
{
    internal override string TopicName => Topics.Locks;

    internal override Announcement ToAnnouncement(ComponentContext node) =>
        Announcement.CreateFromNode(node, TopicName, "recovery", $"recovered={View} names={Names} stale={Stale}");
}

/// <summary>A client on this node has opened or closed a lockspace.</summary>
public sealed record LockspaceUsed(string Name, bool IsOpen) : TopicNews
{
    internal override string TopicName => Topics.Locks;

    internal override Announcement ToAnnouncement(ComponentContext node) => Announcement.CreateFromNode(
        node, TopicName, "lockspace", $"lockspace={StateTopic.Quote(Name)} change={(IsOpen ? "opened" : "closed")}");
}

/// <summary>A client on this node is refused a lock, because these transactions wait for each other.</summary>
public sealed record DeadlockEnded(string Cycle) : TopicNews
{
    internal override string TopicName => Topics.Locks;

    internal override Announcement ToAnnouncement(ComponentContext node) =>
        Announcement.CreateFromNode(node, TopicName, "deadlock", $"deadlock={StateTopic.Quote(Cycle)}");
}
