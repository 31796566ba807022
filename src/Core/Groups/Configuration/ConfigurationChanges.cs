using System.Globalization;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Distributes each committed revision of the configuration to every node (paper 4.7). Members read it from the
/// replicated state, so a quorum of the old configuration has it before any node acts on the new one.
/// </summary>
/// <remarks>
/// Three kinds of nodes cannot read that state, and get revisions by direct messages:
/// <list type="bullet">
/// <item>A node that was away during a change. If the change concerned the quorum votes, the members exclude the node
/// from their view. So two nodes whose configurations differ ask each other for newer revisions.</item>
/// <item>A node with an empty disk. It cannot ask, because it does not yet know its cluster's protocol level. So the
/// members offer it the revision unasked. Its own cluster file may also hold a revision that no other node has
/// (scenario <c>a-pair-meets-again-after-a-change-and-a-new-disk</c>).</item>
/// <item>A remote node, which has no copy of the state. It asks in every view. The members also send it each new
/// revision unasked, because it could not detect a change of keys.</item>
/// </list>
/// A node asks with <c>ChangeWanted</c>. The answer is <c>ChangeGiven</c>, or a series of <c>RevisionPart</c> for a
/// long revision. In these names a "change" is a revision. On a node, a revision passes through three stages:
/// <list type="number">
/// <item>Newest: this component has adopted the revision, and has raised <c>ConfigurationAgreed</c>.</item>
/// <item>Running: the node has applied the revision, which is then <c>configuration.Agreed</c>.</item>
/// <item>Settled: a majority has formed a view under the revision's quorum votes.</item>
/// </list>
/// A revision's text is empty if this node's cluster file was edited by hand since that revision.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ConfigurationChanges(ClusterConfiguration configuration, bool isRemote = false)
    : IComponent, IDescribed
{
    /// <summary>The prefix of the revisions' keys, which is followed by the revision number.</summary>
    public const string Prefix = ClusterEntry.Prefix + "configuration/";

    /// <summary>
    /// The minimum interval between offers. A revision is large, and a new node's configuration may differ for minutes
    /// while that node waits to be added.
    /// </summary>
    private static readonly TimeSpan OfferInterval = TimeSpan.FromSeconds(5);

    private readonly RevisionEntries _entries = new();
    private readonly RevisionFetcher _fetcher = new();

    // The newest revision that this node knows, whether or not it runs it yet.
    private AgreedText _newest = configuration.Agreed;

    // Caches the digest of the text that was hashed last.
    private (string Text, ulong Digest) _cachedDigest = ("", 0);

    // Writes the newest revision back into a replicated state that has lost it. Null while that is not needed.
    private RevisionWriter? _restoreWriter;

    // The remote nodes of the current view, to which new revisions are forwarded.
    private NodeSet _remotes;

    // The nodes whose protocol level is too low to ask for a revision, and that get one with the next offer.
    private NodeSet _nodesAwaitingOffer;

    // The nodes that this node's configuration lacks, but from which it accepts revisions (see OnStrangerTrusted).
    private NodeSet _trustedOutsiders;

    // The earliest time at which revisions may be offered again.
    private Instant _nextOffer;

    // What this node last learnt from its peers' heartbeats; null before the first report.
    private Connectivity? _connectivity;

    // A view in which the running revision counts as settled as soon as the heartbeats of all its members show the same
    // configuration. Null if no view is waiting for that.
    private View? _viewAwaitingSettlement;

    // The number of the last revision that this node has recorded on disk as settled.
    private ulong _lastRecordedSettled;

    // The cluster's protocol level, as far as this node knows it.
    private int _level;

    // Whether a heartbeat from a peer with another configuration has arrived.
    private bool _hasReceivedDifferingHeartbeat;

    // Whether this node's copy of the replicated state has been up to date at some time since its start.
    private bool _hasCaughtUpSinceStart;

    // Whether this node's hand-edited file is to be replaced by the committed revision of the same number.
    private bool _discardsManualEdit;

    // Set while this node's cluster file may be left over from an abandoned history of the cluster (see
    // TrackLeftoverFile). It holds the start event, the time of the start, and the peers that may be sent the revision.
    private (Started Start, Instant At, NodeSet Trusted)? _leftoverFile;

    // Set on a remote node of a recovered cluster, whose revision may be from the abandoned history.
    private bool _sendsNoRevisions;

    public static ComponentKind Kind { get; } = new("configuration-changes", "replicated", Family: 12)
    {
        RunsOnRemoteNodes = true,
        Create = node => new ConfigurationChanges(node.Configuration, node.IsRemote),
        Messages =
            [ChangeWanted.Wire, ChangeGiven.Wire, ChangeSettled.Wire, RevisionPart.Wire, RevisionPartWanted.Wire],
        Records = [SettledRecord.Wire],
        Hears =
        [
            typeof(ClusterEntriesChanged), typeof(PeerDiffers), typeof(ViewInstalled), typeof(Reconfigured),
            typeof(ComponentCommandDone), typeof(ConnectivityChanged), typeof(ClusterIdentified),
            typeof(StrangerTrusted), typeof(OutsiderHeard),
        ],
        Raises = [typeof(ConfigurationAgreed), typeof(RevisionSettled), typeof(ComponentCommand)],
    };

    /// <summary>
    /// The newest revision that this node knows to be settled, by its own observation or from a peer. A revision is
    /// settled once a majority has formed a view with its votes.
    /// </summary>
    public ChangeSettled Settled { get; private set; } = new(Number: 0, NodeSet.Empty);

    /// <summary>Returns the stored revisions after the given one, up to the one that this node runs.</summary>
    internal AgreedText[] HistoryAfter(ulong? afterNumber) =>
    [
        .. from number in _entries.Numbers
           where (afterNumber is null || number > afterNumber) && number <= configuration.Agreed.Number
           select _entries.Read(number),
    ];

    /// <summary>Returns the key of a revision. The number is padded, so that the keys sort by number.</summary>
    public static string KeyOf(ulong number) => Prefix + number.ToString("D10", CultureInfo.InvariantCulture);

    /// <summary>Returns the revision number in a key; zero if the key is not that of a revision.</summary>
    public static ulong NumberOf(string key) =>
        key.StartsWith(Prefix, StringComparison.Ordinal)
        && ulong.TryParse(key.AsSpan(Prefix.Length), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : 0;

    /// <summary>The revisions in the entries under <see cref="Prefix"/>, oldest first.</summary>
    public static IEnumerable<AgreedText> HistoryOf(IEnumerable<ClusterEntry> entries)
    {
        var revisions = RevisionEntries.FromEntries(entries);
        return revisions.Numbers.Select(revisions.Read);
    }

    public void Step(in Input input, Effects effects)
    {
        TrackLeftoverFile(input);

        // A node with an empty disk does not know the protocol level until a peer's heartbeat has brought it. Until
        // then it drops the revisions that it receives, and the peers send them again later.
        _hasReceivedDifferingHeartbeat |= input.Event is PeerDiffers;
        var carriesRevision = input.Event is ChangeGiven or RevisionPart;
        var awaitsLevel = _level < FeatureLevel.ConfigurationChanges && !_hasReceivedDifferingHeartbeat && !isRemote;
        if (carriesRevision && awaitsLevel) return;
        switch (input.Event)
        {
            case Started started:
                OnStarted(started);
                break;
            case ViewInstalled installed:
                OnViewInstalled(installed.View, effects);
                break;
            case ConnectivityChanged heard:
                OnConnectivityChanged(heard, effects);
                break;
            case ChangeSettled settled when settled.Number > Settled.Number:
                OnChangeSettled(settled, effects);
                break;
            case ClusterEntriesChanged changed:
                OnEntriesChanged(changed, effects);
                break;
            case ComponentCommandDone done when done.Purpose == _restoreWriter:
                ContinueRestoring(_restoreWriter, done, effects);
                break;
            // An empty Release means that the configuration differs, and not the software release. Revisions are
            // exchanged if this node's protocol level supports that, or if the peer supports a newer level than the
            // one in force there (LowLevel is positive).
            case PeerDiffers { Release: "" } differs
                when Math.Max(_level, differs.OwnLevel) >= FeatureLevel.ConfigurationChanges || differs.LowLevel > 0:
                OnPeerDiffers(input.Now, differs, effects);
                break;
            case Reconfigured reconfigured:
                OnReconfigured(reconfigured);
                break;
            case StrangerTrusted stranger:
                OnStrangerTrusted(stranger, effects);
                break;
            // A trusted node outside the configuration: unwrap its message, and handle it like that of any peer.
            case OutsiderHeard { Message: ChangeGiven or RevisionPart or ChangeSettled } heard
                when _trustedOutsiders.Contains(heard.Node):
                Step(new Input(input.Now, heard.Node, heard.Message), effects);
                break;
            case ChangeWanted wanted:
                OnChangeWanted(input.From, wanted, effects);
                break;
            case ChangeGiven given when CheckSupersedesNewest(input.From, given.Number, given.Text, effects):
                AdoptRevision(new AgreedText(given.Number, given.Text), effects);
                break;
            // Only the first part of a long revision is needed to judge whether it is worth fetching.
            case RevisionPart part
                when part.Index > 0 || CheckSupersedesNewest(input.From, part.Number, part.Text, effects):
                OnRevisionPart(input, part, effects);
                break;
            case RevisionPartWanted(var number, var index):
                OnPartWanted(input.From, number, index, effects);
                break;
            case ComponentCommandDone or OutsiderHeard or PeerDiffers:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            case ClusterIdentified:
                // Handled by TrackLeftoverFile above.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }
    }

    private void OnConnectivityChanged(ConnectivityChanged changed, Effects effects)
    {
        _connectivity = changed.Connectivity;
        if (_viewAwaitingSettlement is { } view) SettleRunningRevision(view, effects);
    }

    private void OnChangeSettled(ChangeSettled settled, Effects effects)
    {
        Settled = settled;
        effects.Raise(new RevisionSettled(settled));
    }

    private void OnReconfigured(Reconfigured reconfigured)
    {
        configuration = reconfigured.Next;
        _trustedOutsiders = NodeSet.Empty;
    }

    /// <summary>Accepts revisions from a node that this node's configuration lacks, and asks it for them.</summary>
    private void OnStrangerTrusted(StrangerTrusted stranger, Effects effects)
    {
        _trustedOutsiders += stranger.Node;
        RequestRevisions(stranger.Node, effects);
    }

    public void Describe(StateText state) =>
        state.Add("newest change", _newest.Number.ToString(CultureInfo.InvariantCulture));

    private void OnStarted(Started started)
    {
        _level = started.Level;
        if (started.Records is not [SettledRecord stored]) return;
        _lastRecordedSettled = stored.Number;
        Settled = new(stored.Number, stored.Nodes);
    }

    private void OnViewInstalled(View view, Effects effects)
    {
        _level = view.Level;
        if (isRemote) RequestRevisions(view.Coordinator, effects);
        else _remotes = view.Remotes;
        SettleRunningRevision(view, effects);
    }

    /// <summary>Submits the next command that writes a lost revision back, unless that is done or has failed.</summary>
    private void ContinueRestoring(RevisionWriter writer, ComponentCommandDone done, Effects effects)
    {
        var hasAdvanced = writer.TryAdvance(done);
        if (hasAdvanced && !writer.IsCommitted) effects.Raise(writer.CreateNextCommand(writer));
        else _restoreWriter = null;
    }

    /// <summary>
    /// Asks a peer with another configuration for its revision, and offers it this node's if the peer's protocol level
    /// is too low to ask.
    /// </summary>
    private void OnPeerDiffers(Instant now, PeerDiffers differs, Effects effects)
    {
        // Give up a hand-edited file if it keeps a peer out of the cluster. A file with edited quorum votes is kept,
        // because editing the votes is how an operator regains quorum. VotesBeforeEdit is the hash of the votes before
        // the edit, and zero if the file was not edited.
        var isEditedWithSameVotes = _newest.VotesBeforeEdit == VoteChange.HashOf(configuration);
        _discardsManualEdit |= differs.IsKeptOut && isEditedWithSameVotes;
        RequestRevisions(differs.Node, effects);

        // LowLevel is the protocol level in force at a peer that also speaks a newer one, and zero for any other peer.
        var isPeerUnableToAsk = differs.LowLevel is > 0 and < FeatureLevel.ConfigurationChanges;
        if (isPeerUnableToAsk) OfferRevisions(now, differs.Node, effects);
    }

    private void OnChangeWanted(NodeId from, ChangeWanted wanted, Effects effects)
    {
        // After is the number of the peer's last revision, and Digest the digest of its text (zero if it has no text).
        // If the peer has another text under the same number, send it this node's revision of that number too.
        var isFork = wanted is { After: > 0, Digest: not 0 } && wanted.After == _newest.Number
            && wanted.Digest != DigestOf(_newest);
        SendNewerRevisions(from, isFork ? wanted.After - 1 : wanted.After, effects);
    }

    private void OnRevisionPart(in Input input, RevisionPart part, Effects effects)
    {
        if (_fetcher.Receive(input, part, configuration.Timing, effects) is not { } revision) return;
        if (CheckSupersedesNewest(input.From, revision.Number, revision.Text, effects))
            AdoptRevision(revision, effects);
    }

    private void OnPartWanted(NodeId from, ulong number, int index, Effects effects)
    {
        var revision = number == configuration.Agreed.Number ? configuration.Agreed : _newest;
        SendRevision(from, revision, index, effects);
    }

    /// <summary>
    /// Tracks which peers may be sent this node's revision. That revision may come from an abandoned history of the
    /// cluster. If its number is higher, it would then replace the configuration of the live history (scenario
    /// <c>a-wiped-node-brings-no-configuration-of-its-former-history</c>). There are two cases:
    /// <list type="bullet">
    /// <item>A node whose store was wiped keeps its cluster file. Until the node has identified its cluster, it sends
    /// the revision only to trusted peers.</item>
    /// <item>A remote node records no history. So once the cluster has been recovered, which gives its generation
    /// ancestors, the remote node sends no revisions at all.</item>
    /// </list>
    /// </summary>
    private void TrackLeftoverFile(in Input input)
    {
        switch (input.Event)
        {
            case Started started:
                _sendsNoRevisions = isRemote && started.Generation is { Ancestors.Count: > 0 };
                if (started.HasLeftoverClusterFile)
                    _leftoverFile = (started with { Records = [] }, input.Now, NodeSet.Empty);
                break;
            case ClusterIdentified:
                _leftoverFile = null;
                break;
            case PeerDiffers peer when _leftoverFile is var (start, startedAt, trusted):
                // A cluster id of zero means that the peer knows no cluster. Such a peer could pass the revision on,
                // so it is trusted only after the other nodes have had time to show their cluster. Any other peer is
                // trusted unless this machine has recorded that its file belongs to another history.
                var isTrusted = peer.Cluster == 0
                    ? input.Now - startedAt > configuration.Timing.Patience
                    : !start.IsEvidenceForeignTo(peer.Cluster);
                if (isTrusted) _leftoverFile = (start, startedAt, trusted + peer.Node);
                break;
        }
    }

    private void OnEntriesChanged(ClusterEntriesChanged changed, Effects effects)
    {
        if (changed.IsWhole) _entries.Clear(); // The event lists all entries, and not only the changed ones.
        var hasRevisionEntryChanged = false;
        for (var i = 0; i < changed.Entries.Count; i++) hasRevisionEntryChanged |= _entries.Apply(changed.Entries[i]);
        // Adopt revisions only once the copy of the state is current. While this node replays the log, it would
        // otherwise go through the revisions that precede its own cluster file.
        _hasCaughtUpSinceStart |= changed.IsCurrent;
        if (_hasCaughtUpSinceStart && hasRevisionEntryChanged)
            foreach (var number in _entries.Numbers)
                if (number > _newest.Number)
                    AdoptRevision(_entries.Read(number), effects);

        // If the state has just become current and still lacks the newest revision, the disks that had it are lost.
        // Write it again, because otherwise a member could commit a lower number next.
        var isMissingFromState = changed.IsCurrent && _newest.Number > _entries.NewestNumber;
        if (!isMissingFromState) return;
        var canBeStored = _newest.Text != "" && _newest.Text.Length <= RevisionEntries.GetMaxTextLength(_level);
        if (!canBeStored) return;
        _restoreWriter = new RevisionWriter(_newest, _entries);
        effects.Raise(_restoreWriter.CreateNextCommand(_restoreWriter));
    }

    /// <summary>
    /// Whether a received revision replaces the newest known one. A higher number wins. Lost disks can leave two
    /// revisions with the same number. Then the greater text wins on all nodes, which is the later one because a text
    /// begins with its date. If the sender's text loses, this method also sends it the winning one.
    /// </summary>
    /// <param name="text">The text of the revision, or only its first part.</param>
    private bool CheckSupersedesNewest(NodeId from, ulong number, string text, Effects effects)
    {
        // This node is giving up its hand-edited file (see OnPeerDiffers), so the committed revision of the same number
        // replaces the file. Otherwise two nodes with the edited file would fence the peer that the edit keeps out.
        if (_discardsManualEdit && number == _newest.Number) return true;
        if (number != _newest.Number || _newest.Text == "") return number > _newest.Number;
        // Compare only as many characters as fit into one entry, because the text may be just the first part.
        var order = string.CompareOrdinal(text, 0, _newest.Text, 0, StateLimits.Value);
        // The sender has the losing text, so send it the winning one.
        if (order < 0) SendRevision(from, _newest, partIndex: 0, effects);
        return order > 0;
    }

    /// <summary>
    /// Asks a peer for newer revisions. A node that is giving up its hand-edited file reports one number less, so that
    /// it also gets the unedited text of its own revision.
    /// </summary>
    private void RequestRevisions(NodeId peer, Effects effects) =>
        effects.Send(
            peer, new ChangeWanted(_discardsManualEdit ? _newest.Number - 1 : _newest.Number, DigestOf(_newest)));

    private ulong DigestOf(AgreedText revision)
    {
        if (revision.Text == "") return 0;
        if (revision.Text != _cachedDigest.Text) _cachedDigest = (revision.Text, StateDigest.Compute(revision.Text));
        return _cachedDigest.Digest;
    }

    /// <summary>Sends a short revision whole, or one part of a long one, unless the peer must not get it.</summary>
    private void SendRevision(NodeId to, AgreedText revision, int partIndex, Effects effects)
    {
        var number = revision.Number;
        var text = revision.Text;
        var partCount = RevisionEntries.CountParts(revision.Text);
        var isUntrusted = _leftoverFile is { } leftover && !leftover.Trusted.Contains(to);
        var isWithheld = _sendsNoRevisions || isUntrusted;
        if (partIndex >= partCount || isWithheld) return;
        if (partCount == 1)
            effects.Send(to, new ChangeGiven(number, text));
        else
            effects.Send(
                to, new RevisionPart(
                    number, DigestOf(revision), partIndex, partCount, RevisionEntries.PartOf(text, partIndex)));
    }

    /// <summary>
    /// Sends a peer the revisions after the one that it knows. The revision that this node runs goes first, because a
    /// later one may be one that no node can run.
    /// </summary>
    private void SendNewerRevisions(NodeId to, ulong after, Effects effects)
    {
        var running = configuration.Agreed;
        if (running.Number > after) SendRevision(to, running, partIndex: 0, effects);
        // A long revision is fetched in parts. While the peer does that, it is not sent a second revision.
        var willFetchParts = running.Number > after && RevisionEntries.CountParts(running.Text) > 1;
        if (!willFetchParts && _newest.Number > Math.Max(after, running.Number))
            SendRevision(to, _newest, partIndex: 0, effects);
        if (Settled.Number > 0 && _level >= FeatureLevel.ConfigurationChanges) effects.Send(to, Settled);
    }

    /// <summary>
    /// Records the running revision as settled if the view has a majority and was formed under that revision's votes.
    /// All members of such a view have applied the same votes, so they all know which nodes the revision has removed.
    /// </summary>
    private void SettleRunningRevision(View view, Effects effects)
    {
        var number = configuration.Agreed.Number;
        _viewAwaitingSettlement = null;
        if (isRemote || number <= _lastRecordedSettled || view.Votes != VoteChange.HashOf(configuration)) return;

        // Use the view's own quorum decision if it has one, and otherwise count the configured votes.
        var hasMajority = ViewQuorum.ForView(view, configuration) is { } quorum
            ? quorum.Ruling.Outcome == QuorumOutcome.Won
            : new Votes(configuration.Nodes).IsMajority(view.Nodes);
        if (!hasMajority) return;
        // Votes do not show the removal of a remote node, but the configuration's hash in a heartbeat does. So wait
        // until no member's heartbeats show another configuration.
        var doesAnyMemberDiffer =
            _connectivity is { } connectivity && !connectivity.FindDifferingPeers(view.Nodes, configuration).IsEmpty;
        if (doesAnyMemberDiffer)
        {
            _viewAwaitingSettlement = view;
            return;
        }

        Invariant.That(_level >= FeatureLevel.ConfigurationChanges); // Level 1 views have no votes.
        _lastRecordedSettled = number;
        effects.Write(new SettledRecord(number, configuration.AllNodes));
        if (number > Settled.Number) Settled = new ChangeSettled(number, configuration.AllNodes);
    }

    /// <summary>Sends the revisions unasked to the nodes that cannot request them, at most once per interval.</summary>
    private void OfferRevisions(Instant now, NodeId to, Effects effects)
    {
        _nodesAwaitingOffer += to;
        if (now < _nextOffer) return;
        foreach (var node in _nodesAwaitingOffer) SendNewerRevisions(node, after: 0, effects);
        _nodesAwaitingOffer = NodeSet.Empty;
        _nextOffer = now + OfferInterval;
    }

    /// <summary>Makes a revision the newest known one, forwards it to the remote nodes, and reports it here.</summary>
    private void AdoptRevision(AgreedText revision, Effects effects)
    {
        Invariant.That(revision.Number >= _newest.Number);
        _newest = revision;
        _discardsManualEdit = false;
        foreach (var remote in _remotes) SendRevision(remote, revision, partIndex: 0, effects);
        effects.Raise(new ConfigurationAgreed(revision.Number, revision.Text));
    }
}
