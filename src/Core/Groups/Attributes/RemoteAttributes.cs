using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// A remote node's proxy for the attributes in the replicated state (paper 4.4.5). Commands are sent to the coordinator
/// one at a time, so they keep their order when the coordinator changes.
/// </summary>
/// <remarks>
/// In each view with quorum, this node subscribes at the coordinator's <c>AttributeRelay</c>. The relay sends a list of
/// all entries (a "whole" list), and then a list for each change. A list consists of one or more numbered pages, and is
/// passed on to this node's components when its last page has arrived.
/// </remarks>
internal sealed class RemoteAttributes(TimingOptions timing) : IComponent
{
    /// <summary>When this many commands are pending, new ones for which no component waits are dropped.</summary>
    private const int MaxPendingCommands = 4096;

    private readonly Queue<ComponentCommand> _pendingCommands = new();

    // By key: the entries that hold operator commands.
    private readonly SortedDictionary<string, ClusterEntry> _operatorCommands = new(StringComparer.Ordinal);

    // The entries in the pages received so far of the current list.
    private List<ClusterEntry> _receivedEntries = [];

    // The current view; null without quorum.
    private View? _view;

    // The number of pages received in this view.
    private ulong _receivedPages;

    // The number of commands completed since this node started. The command in flight has the next number.
    private ulong _completedCommands;

    // Whether this node has received a complete list since its start.
    private bool _hasReceivedWholeList;

    // The previous page, while more pages of the same list are to come; else null.
    private AttributesRelayed? _previousPage;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case QuorumDecided decided:
                OnQuorumDecided(decided, effects);
                break;
            case Reconfigured changed:
                timing = changed.Next.Timing;
                break;
            case RelayDue due when due.View == _view?.Id:
                SendRequests(_view, effects);
                break;
            case AttributesRelayed relayed when relayed.View == _view?.Id && relayed.Number == _receivedPages + 1:
                OnPageReceived(relayed, effects);
                break;
            case ComponentCommand command when AttributeRelay.IsRelayable(command.Command):
                OnComponentCommand(command, effects);
                break;
            case RelayedCommandDone done
                when done.View == _view?.Id && done.Number == _completedCommands + 1 && _pendingCommands.Count > 0:
                OnCommandDone(done, effects);
                break;
            case ComponentCommand or RelayDue:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            case ClusterEntriesChanged or ComponentCommandDone:
                // Only the relay on a member uses these.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }
    }

    private void OnComponentCommand(ComponentCommand command, Effects effects)
    {
        var isResultAwaited = command.Purpose is not null;
        if (isResultAwaited || _pendingCommands.Count < MaxPendingCommands) _pendingCommands.Enqueue(command);

        // If older commands are pending, this one is sent when they have completed.
        if (_pendingCommands.Count == 1) SendOldestCommand(effects);
    }

    private void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        _view = decided.Quorate ? decided.View : null;
        _receivedPages = 0;
        _receivedEntries = [];
        if (_view is not null) SendRequests(_view, effects);
    }

    private void OnCommandDone(RelayedCommandDone done, Effects effects)
    {
        _completedCommands++;
        var command = _pendingCommands.Dequeue();
        if (command.Purpose is { } purpose) effects.Raise(new ComponentCommandDone(purpose, done.Result, Seen: []));
        SendOldestCommand(effects);
    }

    /// <summary>
    /// Sends the pending requests and sets a timer to repeat them, because a coordinator ignores them until it has
    /// caught up with the replicated state.
    /// </summary>
    private void SendRequests(View view, Effects effects)
    {
        Invariant.That(!view.Remotes.Contains(view.Coordinator));
        if (_receivedPages == 0) effects.Send(view.Coordinator, new AttributesWanted(view.Id));
        SendOldestCommand(effects);
        effects.After(timing.Heartbeat, new RelayDue(view.Id));
    }

    /// <summary>Sends the oldest pending command. It stays in the queue until the coordinator has answered.</summary>
    private void SendOldestCommand(Effects effects)
    {
        if (_view is { } view && _pendingCommands.TryPeek(out var next))
            effects.Send(view.Coordinator, new CommandRelayed(view.Id, _completedCommands + 1, next.Command));
    }

    private void OnPageReceived(AttributesRelayed relayed, Effects effects)
    {
        Invariant.That(_view is not null);
        Invariant.That(_receivedPages > 0 || relayed.IsWhole); // The first message has all attributes.
        // All pages of one list must agree on whether the list is whole. The first page of a view always begins a new
        // list, so it is not compared with a page left from the previous view.
        if (_receivedPages > 0 && _previousPage is { } previous && previous.IsWhole != relayed.IsWhole)
        {
            effects.ReportInconsistent(_view.Coordinator, relayed);
            return;
        }

        _previousPage = relayed.IsLast ? null : relayed;
        _receivedPages++;
        _receivedEntries.AddRange(
            relayed.Entries.Select(entry => new ClusterEntry(entry.Key, entry.Value, entry.Revision)));
        if (!relayed.IsLast) return;
        // IsCurrent announces that the copy has become current, so it is true only for the first list since the start.
        effects.Raise(new ClusterEntriesChanged(_receivedEntries, relayed.IsWhole, IsCurrent: !_hasReceivedWholeList));
        ReportOperatorCommands(relayed.IsWhole, effects);
        _receivedEntries = [];
        _hasReceivedWholeList = true;
    }

    /// <summary>
    /// Updates the known operator commands from the received list. If the list contains any operator command, all the
    /// known commands are reported to this node's components.
    /// </summary>
    private void ReportOperatorCommands(bool isWhole, Effects effects)
    {
        var changed = _receivedEntries.FindAll(entry => ClusterEntry.IsOperatorCommandKey(entry.Key));
        if (isWhole) _operatorCommands.Clear();
        if (changed.Count == 0) return;
        foreach (var entry in changed)
            if (entry.Value is null) _operatorCommands.Remove(entry.Key);
            else _operatorCommands[entry.Key] = entry;
        effects.Raise(new DecisionsLogged(_operatorCommands.Values.ToArray(), ViewId.None, IsAgreed: true));
    }
}
