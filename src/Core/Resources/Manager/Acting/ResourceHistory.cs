using System.Globalization;
using Ocf.Configuration;
using Ocf.Events;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>Makes this node keep a <see cref="ResourceHistory"/> from now on, whenever it is the coordinator.</summary>
public sealed record HistoryWanted : Event;

/// <summary>
/// Publishes each action that the coordinator requests, with its time and its reason, for <c>ocf why</c> (paper 4.4.5).
/// No action waits for that, so the last entries may be lost if the coordinator dies.
/// </summary>
public sealed class ResourceHistory
{
    /// <summary>The key of <see cref="Topics.Resources"/> in the replicated state.</summary>
    public static string Key { get; } = Topics.KeyOf(Topics.Resources);

    private const int MaxReason = 300;
    private const int LinesInEvent = 10;

    /// <summary>Actions within this interval are batched into one disk write.</summary>
    private static readonly TimeSpan Gathering = TimeSpan.FromMilliseconds(200);

    private readonly List<string> _unwritten = [];

    /// <summary>Queues the line <c>RESOURCE ACTION NODE REASON</c>. A timer publishes the queued lines.</summary>
    internal void Add(in PlannedAction order, ClusterConfiguration names, Plan plan, Effects effects)
    {
        if (order.Action is AgentAction.Expect or AgentAction.Monitor) return;
        if (_unwritten.Count == Topics.MaxEvents) return;
        if (_unwritten.Count == 0) effects.After(Gathering, new HistoryDue());
        var reason = plan.Why.Of(order);
        _unwritten.Add(
            $"{names.Resources[order.Resource].Id} {order.Action.Word()} {names.NameOf(order.Node)} "
            + (reason.Length > MaxReason ? reason[..MaxReason] + "..." : reason).ReplaceLineEndings(" "));
    }

    internal void OnDue(HistoryDue due, Effects effects)
    {
        Invariant.That(_unwritten.Count > 0);
        var date = due.Date.ToString(CultureInfo.InvariantCulture);
        // A ProgramCommand is dropped when too many are queued, which happens on a coordinator that ignores its lack of
        // quorum.
        foreach (var lines in _unwritten.Chunk(LinesInEvent))
        {
            var text = string.Join('\n', lines.Select(line => $"{date} {line}"));
            effects.Raise(new ProgramCommand(StateCommand.Of(new StateAction(StateActionKind.Publish, Key, text))));
        }

        _unwritten.Clear();
    }
}
