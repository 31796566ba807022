using System.Globalization;
using Ocf.Configuration;
using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Turns the result of a fencing attempt into an event of the fencing history (paper 4.4.3). The history is a topic,
/// which is a list of events in the replicated state.
/// </summary>
internal static class FenceHistoryWriter
{
    /// <summary>
    /// Sends the entry to the <see cref="FenceBacklog"/> of the node that will add it to the history.
    /// </summary>
    public static void SendToBacklog(FenceEntry entry, View view, NodeId self, Effects effects)
    {
        Invariant.That(view.Contains(self));
        if (view.Level < FeatureLevel.ReplicatedState)
        {
            // Protocol level 1 has no replicated state, so every member keeps the entry and submits it later. All of
            // them must submit identical entries. Messages of level 1 drop the entry's id, so clear it in the copy for
            // this node too.
            effects.Send(view.Nodes, new FenceReport(entry with { Id = 0 }));
            return;
        }

        // A member adds the entry itself. A remote node leaves that to the coordinator.
        var submitter = view.Remotes.Contains(self) ? view.Coordinator : self;
        effects.Send(submitter, new FenceReport(entry));
    }

    /// <summary>Returns the history event for an entry. <see cref="FenceHistory"/> parses its text.</summary>
    public static LastingEvent CreateEvent(FenceEntry entry, ClusterConfiguration configuration)
    {
        Invariant.That(entry.Attempt >= 0);
        var target = NameOf(entry.Target, configuration);
        // The event's id identifies the attempt. At protocol level 1 an entry has no id, so only the duration
        // distinguishes two attempts with the same number.
        var idOrDuration = entry.Id > 0 ? entry.Id : (Int128)entry.Took.Ticks;
        var id = string.Create(
            CultureInfo.InvariantCulture,
            $"{entry.Coordinator.Index}.{entry.Target.Index}.{entry.Attempt}."
            + $"{idOrDuration}");
        var text = string.Create(
            CultureInfo.InvariantCulture,
            $"at={entry.At} target={target} outcome={entry.Outcome.ToString().ToLowerInvariant()} "
            + $"by={NameOf(entry.Executor, configuration)} device={entry.Device} attempt={entry.Attempt} "
            + $"ms={(long)entry.Took.TotalMilliseconds} coordinator={NameOf(entry.Coordinator, configuration)} "
            + $"text={StateTopic.Quote(entry.Text, FenceEntry.MaxText)} "
            + $"why={StateTopic.Quote(entry.Why, FenceEntry.MaxText)}");
        Invariant.That(id.Length <= Topics.MaxName);
        return new LastingEvent(Topics.Fencing, "attempt", id, text);
    }

    /// <summary>
    /// Returns the node's name, or "?" if the node was removed from the configuration while the entry waited on disk.
    /// </summary>
    private static string NameOf(NodeId node, ClusterConfiguration configuration) =>
        configuration.AllNodes.Contains(node) ? configuration.NameOf(node) : "?";
}
