using System.Globalization;
using System.Text;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Lets remote nodes, which have no copy of the replicated state, read and change attributes (paper 4.4.5). The
/// coordinator sends them all attributes and operator commands, and submits their changes on their behalf.
/// <see cref="RemoteAttributes"/> is the counterpart on a remote node.
/// </summary>
/// <remarks>
/// A previous coordinator may get a command into the log long after the remote node has issued newer ones. A "marker"
/// rejects such a stale command. It is an entry of the replicated state, one for each remote node, that identifies that
/// node's last applied command.
/// <list type="number">
/// <item>The remote node subscribes. The coordinator sends it all entries, and from then on each change.</item>
/// <item>The remote node sends a numbered command. The coordinator submits it together with a write of the marker, on
/// the condition that the marker still has the revision that the coordinator knows.</item>
/// <item>If another command has rewritten the marker meanwhile, the condition fails. The current coordinator then
/// submits the command again with the new revision, but a previous coordinator does not.</item>
/// <item>The coordinator sends the result to the remote node.</item>
/// </list>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class AttributeRelay(NodeId self, ClusterConfiguration configuration) : IComponent
{
    private const string MarkerPrefix = ClusterEntry.Prefix + "relayed/";

    /// <summary>The size at which a page (one message with entries for a remote node) is full.</summary>
    private const int PageBytes = 24_000;

    // The entries that remote nodes need: attributes, markers and operator commands.
    private readonly SortedDictionary<string, RelayedEntry> _entries = new(StringComparer.Ordinal);

    // By node index, in this view: the number of the last page sent, and of the last command received.
    private ulong[] _lastSentPage = new ulong[configuration.Nodes.Count];
    private ulong[] _lastReceivedCommand = new ulong[configuration.Nodes.Count];

    // The remote nodes that have asked for the attributes in this view, and now receive each change.
    private NodeSet _subscribers;

    // The current view if this node is its coordinator and has quorum; else null.
    private View? _coordinatedView;

    // Whether this node's copy of the replicated state has been up to date at some time since the node started.
    private bool _hasCaughtUpSinceStart;

    public static ComponentKind Kind { get; } = new("attribute-relay", "coordinator", Family: 30)
    {
        RunsOnRemoteNodes = true,
        Create = node => node.IsRemote
            ? new RemoteAttributes(node.Configuration.Timing)
            : new AttributeRelay(node.Self, node.Configuration),
        Messages = [AttributesWanted.Wire, AttributesRelayed.Wire, CommandRelayed.Wire, RelayedCommandDone.Wire],
        Hears =
        [
            typeof(QuorumDecided), typeof(ClusterEntriesChanged), typeof(ComponentCommand),
            typeof(ComponentCommandDone), typeof(Reconfigured),
        ],
        Raises =
        [
            typeof(ClusterEntriesChanged), typeof(ComponentCommand), typeof(ComponentCommandDone),
            typeof(DecisionsLogged),
        ],
    };

    public void Step(in Input input, Effects effects)
    {
        var from = input.From;
        switch (input.Event)
        {
            case QuorumDecided decided:
                OnQuorumDecided(decided);
                break;
            case Reconfigured { Next: var next }:
                OnReconfigured(next);
                break;
            case ClusterEntriesChanged changed:
                OnEntriesChanged(changed, effects);
                break;
            case AttributesWanted subscription when CanServe(from, subscription.View) && !_subscribers.Contains(from):
                OnAttributesWanted(from, effects);
                break;
            case CommandRelayed request
                when CanServe(from, request.View) && request.Number > _lastReceivedCommand[from.Index]:
                OnCommandRelayed(from, request, effects);
                break;
            case ComponentCommandDone { Purpose: RelayedSubmission submission } done
                when CanServe(submission.From, submission.Request.View):
                OnCommandDone(submission, done, effects);
                break;
            case ComponentCommandDone:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            case ComponentCommand:
                // Only a remote node relays its commands.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }
    }

    private void OnAttributesWanted(NodeId from, Effects effects)
    {
        _subscribers += from;
        SendPages(from, _entries.Values, isWhole: true, effects);
    }

    private void OnCommandRelayed(NodeId from, CommandRelayed request, Effects effects)
    {
        _lastReceivedCommand[from.Index] = request.Number;
        // The revision is zero if the node has no marker yet.
        var markerRevision = _entries.GetValueOrDefault(MarkerKeyOf(from)).Revision;
        Submit(from, request, markerRevision, effects);
    }

    /// <summary>
    /// Whether a remote node may have this command relayed. It may only change a single attribute.
    /// </summary>
    internal static bool IsRelayable(StateCommand command)
    {
        // Require at most one condition, no idempotency key (Once), and exactly one action, without binary data.
        if (command is not { Conditions.Count: <= 1, Once: "", Actions: [{ Data.Bytes.Length: 0 } action] })
            return false;
        return action.Type == StateType.Text
            && action.Kind is StateActionKind.Set or StateActionKind.Remove or StateActionKind.Renew
            && action.Key.StartsWith(AttributeName.Prefix, StringComparison.Ordinal);
    }

    /// <summary>
    /// Parses a marker entry into the remote node and the incarnation that issued its last command; null for other
    /// entries.
    /// </summary>
    internal static (string Node, ulong Incarnation)? ParseMarker(ClusterEntry entry)
    {
        if (!entry.Key.StartsWith(MarkerPrefix, StringComparison.Ordinal)) return null;

        // The value is "INCARNATION NUMBER", or null if the entry was removed.
        var incarnationText = entry.Value?.Split(' ')[0];
        if (!ulong.TryParse(incarnationText, CultureInfo.InvariantCulture, out var incarnation)) return null;
        return (entry.Key[MarkerPrefix.Length..], incarnation);
    }

    /// <summary>Whether this node is the up-to-date coordinator of that view, and the remote node is in it.</summary>
    private bool CanServe(NodeId node, ViewId view) =>
        _hasCaughtUpSinceStart && _coordinatedView?.Id == view && _coordinatedView.Remotes.Contains(node);

    private string MarkerKeyOf(NodeId node) => MarkerPrefix + configuration.NameOf(node);

    private void OnQuorumDecided(QuorumDecided decided)
    {
        _coordinatedView = decided.Quorate && decided.View.Coordinator == self ? decided.View : null;
        _subscribers = NodeSet.Empty;
        Array.Clear(_lastSentPage);
        Array.Clear(_lastReceivedCommand);
    }

    private void OnReconfigured(ClusterConfiguration next)
    {
        configuration = next;
        next.AllNodes.MakeRoomIn(ref _lastSentPage);
        next.AllNodes.MakeRoomIn(ref _lastReceivedCommand);
    }

    private void OnEntriesChanged(ClusterEntriesChanged changed, Effects effects)
    {
        // Only a node that has caught up, and that coordinates the subscribers' view, can have subscribers.
        Invariant.That(
            _subscribers.IsEmpty || _hasCaughtUpSinceStart && _coordinatedView?.Remotes.Contains(_subscribers) == true);
        _hasCaughtUpSinceStart |= changed.IsCurrent;
        if (changed.IsWhole) _entries.Clear();
        var changedEntries = new List<RelayedEntry>();
        foreach (var (key, value, revision) in changed.Entries)
        {
            var isForRemoteNodes = key.StartsWith(AttributeName.Prefix, StringComparison.Ordinal)
                || key.StartsWith(MarkerPrefix, StringComparison.Ordinal) || ClusterEntry.IsOperatorCommandKey(key);
            if (!isForRemoteNodes) continue;
            changedEntries.Add(new RelayedEntry(key, value, revision));
            if (value is null) _entries.Remove(key);
            else _entries[key] = changedEntries[^1];
        }

        if (!changed.IsWhole && changedEntries.Count == 0) return;
        foreach (var node in _subscribers) SendPages(node, changedEntries, changed.IsWhole, effects);
    }

    /// <summary>
    /// Sends entries to a remote node in numbered pages, at least one. With <paramref name="isWhole"/> they are the
    /// complete set and replace the node's copy; otherwise they are changes.
    /// </summary>
    private void SendPages(NodeId node, IEnumerable<RelayedEntry> entries, bool isWhole, Effects effects)
    {
        Invariant.That(_coordinatedView is not null && _subscribers.Contains(node));
        var page = new List<RelayedEntry>();
        var bytes = 0;
        foreach (var entry in entries)
        {
            if (bytes >= PageBytes)
            {
                _lastSentPage[node.Index]++;
                effects.Send(
                    node, new AttributesRelayed(
                        _coordinatedView.Id, _lastSentPage[node.Index], isWhole, IsLast: false, page));
                page = [];
                bytes = 0;
            }

            page.Add(entry);
            // Charge each entry a fixed share of the page too, so that a page is full after at most MaxEntries entries.
            bytes += Encoding.UTF8.GetByteCount(entry.Key + entry.Value) + PageBytes / AttributesRelayed.MaxEntries;
        }

        Invariant.That(page.Count <= AttributesRelayed.MaxEntries);
        _lastSentPage[node.Index]++;
        effects.Send(
            node, new AttributesRelayed(_coordinatedView.Id, _lastSentPage[node.Index], isWhole, IsLast: true, page));
    }

    /// <summary>Submits a remote node's command, guarded by a conditional update of its marker entry.</summary>
    /// <param name="expectedMarkerRevision">The expected revision of the node's marker entry.</param>
    private void Submit(NodeId from, CommandRelayed request, ulong expectedMarkerRevision, Effects effects)
    {
        Invariant.That(_coordinatedView is not null && _coordinatedView.Remotes.Contains(from));
        if (!IsRelayable(request.Command))
        {
            effects.Send(
                from, new RelayedCommandDone(request.View, request.Number, new(StateOutcome.Invalid, Revision: 0)));
            return;
        }

        // The marker's value is "INCARNATION NUMBER", which identifies the command.
        var remoteIncarnation = _coordinatedView.LastLifeOf(from);
        var markerValue = string.Create(CultureInfo.InvariantCulture, $"{remoteIncarnation} {request.Number}");
        var command = new StateCommand(
            [.. request.Command.Conditions, new(MarkerKeyOf(from), expectedMarkerRevision)],
            [.. request.Command.Actions, new(StateActionKind.Set, MarkerKeyOf(from), markerValue)]);
        // The last argument asks for the marker to be returned with the result, as it is after the command.
        effects.Raise(new ComponentCommand(
            command, new RelayedSubmission(from, request, markerValue, expectedMarkerRevision), MarkerKeyOf(from)));
    }

    private void OnCommandDone(RelayedSubmission submission, ComponentCommandDone done, Effects effects)
    {
        Invariant.That(submission.Request.Number <= _lastReceivedCommand[submission.From.Index]);
        // Seen holds the marker as it is after the command, and Changed is the revision that last wrote it.
        var marker = done.Seen.FirstOrDefault(entry => entry.Key == MarkerKeyOf(submission.From));
        var markerRevision = marker?.Changed ?? 0;
        Invariant.That(markerRevision >= submission.ExpectedRevision); // Otherwise it would be retried forever.
        // If the marker names this command, the command has been applied. That holds even if this submission failed,
        // because an earlier coordinator may have brought the same command to the log first.
        var isApplied = marker?.Value == submission.MarkerValue;
        var result = isApplied ? new StateResult(StateOutcome.Done, markerRevision) : done.Result;
        // Retry if the command may have failed only because the marker had another revision than expected.
        if (result.Outcome != StateOutcome.Done && markerRevision != submission.ExpectedRevision)
            Submit(submission.From, submission.Request, markerRevision, effects);
        else
            effects.Send(
                submission.From, new RelayedCommandDone(submission.Request.View, submission.Request.Number, result));
    }

    /// <summary>
    /// A remote node's command that this node has submitted, with the value that it writes to the marker and the
    /// revision that it expects the marker to have.
    /// </summary>
    private sealed record RelayedSubmission(
        NodeId From, CommandRelayed Request, string MarkerValue, ulong ExpectedRevision);
}
