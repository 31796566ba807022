using System.Globalization;
using Ocf.Configuration;
using Ocf.Events;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>Makes this node keep a <see cref="ResourceHistory"/> from now on, whenever it is the coordinator.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record HistoryWanted : Event;

/// <summary>
/// Publishes each action that the coordinator requests, with its time and its reason, for <c>ocf why</c> (paper 4.4.5).
/// No action waits for that, so the last entries may be lost if the coordinator dies.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ResourceHistory
{
    /// <summary>The key in the replicated state to which the history is published, as events of a topic.</summary>
    public static string Key { get; } = Topics.KeyOf(Topics.Resources);

    private const int MaxReasonLength = 300;
    private const int LinesPerEvent = 10;

    /// <summary>Actions within this interval are batched into one disk write.</summary>
    private static readonly TimeSpan BatchInterval = TimeSpan.FromMilliseconds(200);

    private readonly List<string> _pendingLines = [];

    /// <summary>Queues the line <c>RESOURCE ACTION NODE REASON</c>. A timer publishes the queued lines.</summary>
    internal void Add(in PlannedAction action, ClusterConfiguration configuration, Plan plan, Effects effects)
    {
        // Expect and Monitor are steps of a live migration that change no resource, so they are not listed.
        if (action.Action is AgentAction.Expect or AgentAction.Monitor) return;
        // Drop the line if the batch is full. The topic's limit on events also serves as the limit on queued lines.
        if (_pendingLines.Count == Topics.MaxEvents) return;
        if (_pendingLines.Count == 0) effects.After(BatchInterval, new HistoryDue());
        var reason = plan.Explanations.Explain(action);
        var shortReason = reason.Length > MaxReasonLength ? reason[..MaxReasonLength] + "..." : reason;
        _pendingLines.Add(
            $"{configuration.Resources[action.Resource].Id} {action.Action.Word()} {configuration.NameOf(action.Node)} "
            + shortReason.ReplaceLineEndings(" "));
    }

    /// <summary>Publishes the queued lines, each prefixed with the current time.</summary>
    internal void OnDue(HistoryDue due, Effects effects)
    {
        Invariant.That(_pendingLines.Count > 0);
        var date = due.Date.ToString(CultureInfo.InvariantCulture);
        // Publish by ProgramCommand, because that kind of command is dropped when too many are queued. The queue would
        // otherwise grow without bound on a coordinator that acts without quorum, and so cannot commit.
        foreach (var lines in _pendingLines.Chunk(LinesPerEvent))
        {
            var text = string.Join('\n', lines.Select(line => $"{date} {line}"));
            effects.Raise(new ProgramCommand(StateCommand.Of(new StateAction(StateActionKind.Publish, Key, text))));
        }

        _pendingLines.Clear();
    }
}
