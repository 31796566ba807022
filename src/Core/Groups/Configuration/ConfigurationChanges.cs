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
/// Three kinds of nodes cannot read that state, and get revisions by direct messages. A node that was away is excluded
/// by members with different votes, and with a different token it may not even make contact; so nodes whose
/// configurations differ ask each other. A node with an empty disk does not yet know its cluster's protocol level, so
/// the members offer it the revision. It may also be the only node that has a revision, in its cluster file
/// (a-pair-meets-again-after-a-change-and-a-new-disk). A remote node has no state, so it asks in every view, and the
/// members send it each revision, because it could not detect a change of keys.
/// <para>
/// This folder stores and distributes the revisions of the configuration. <c>RevisionEntries</c> lays them out in the
/// replicated state, and <c>RevisionWriter</c> makes the commands that add one. <c>ConfigurationChanges</c> finds each
/// committed revision, and <c>RevisionIntake</c> fetches a long one from a peer.
/// </para>
/// </remarks>
public sealed class ConfigurationChanges(ClusterConfiguration configuration, bool isRemote = false)
    : IComponent, IDescribed
{
    /// <summary>The prefix of the revisions' keys, which is followed by the revision number.</summary>
    public const string Prefix = ClusterEntry.Prefix + "configuration/";

    /// <summary>
    /// The minimum interval between offers. A revision is large, and a new node may wait for minutes with the file that
    /// is to add it.
    /// </summary>
    private static readonly TimeSpan BetweenOffers = TimeSpan.FromSeconds(5);

    private readonly RevisionEntries _entries = new();
    private readonly RevisionIntake _intake = new();
    private AgreedText _newest = configuration.Agreed;

    // Caches the digest of the text that was hashed last.
    private (string Text, ulong Digest) _digested = ("", 0);

    // Writes the newest revision back into a replicated state that has lost it. Null while that is not needed.
    private RevisionWriter? _restoring;
    private NodeSet _remotes;

    // The nodes whose protocol level is too low to ask for a revision, and that get one with the next offer.
    private NodeSet _cannotAsk;

    // The nodes outside the configuration from which this node accepts revisions.
    private NodeSet _strangers;
    private Instant _nextOffer;
    private Connectivity? _connectivity;

    // A view that will settle the running revision once its members' heartbeats show the same settings.
    private View? _unsettled;

    // The number of the last revision that this node has recorded on disk as settled.
    private ulong _written;

    // The cluster's protocol level, as far as this node knows it.
    private int _level;

    // Whether a heartbeat from a peer with another configuration has arrived.
    private bool _hasHeardPeer;

    // Whether this node's copy of the replicated state has been up to date at some time since its start.
    private bool _wasCurrent;

    // Whether this node's hand-edited file is to be replaced by the committed revision of the same number.
    private bool _dropsEdit;

    // Set while the cluster file may be from another history: how and when the node started, and the peers that may be
    // sent its revision.
    private (Started Start, Instant At, NodeSet Trusted)? _leftover;

    // Set on a remote node of a recovered cluster, whose revision may be from the abandoned history.
    private bool _givesNothing;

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
    internal AgreedText[] HistoryAfter(ulong? known) =>
    [
        .. from number in _entries.Numbers
           where (known is null || number > known) && number <= configuration.Agreed.Number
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
        var revisions = RevisionEntries.Of(entries);
        return revisions.Numbers.Select(revisions.Read);
    }

    public void Step(in Input input, Effects effects)
    {
        WatchLeftover(input);

        // A node with an empty disk ignores revisions until a heartbeat has brought the protocol level (LevelAdopted).
        // They are sent again.
        _hasHeardPeer |= input.Event is PeerDiffers;
        var carriesRevision = input.Event is ChangeGiven or RevisionPart;
        var awaitsLevel = _level < FeatureLevel.ConfigurationChanges && !_hasHeardPeer && !isRemote;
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
            case ComponentCommandDone done when done.Purpose == _restoring:
                ContinueRestoring(_restoring, done, effects);
                break;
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
            case OutsiderHeard { Message: ChangeGiven or RevisionPart or ChangeSettled } heard
                when _strangers.Contains(heard.Node):
                Step(new Input(input.Now, heard.Node, heard.Message), effects);
                break;
            case ChangeWanted wanted:
                OnChangeWanted(input.From, wanted, effects);
                break;
            case ChangeGiven given when HasChanged(input.From, given.Number, given.Text, effects):
                Learn(new AgreedText(given.Number, given.Text), effects);
                break;
            case RevisionPart part when part.Index > 0 || HasChanged(input.From, part.Number, part.Text, effects):
                OnPart(input, part, effects);
                break;
            case RevisionPartWanted(var number, var index):
                OnPartWanted(input.From, number, index, effects);
                break;
            case ComponentCommandDone or OutsiderHeard or PeerDiffers:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            case ClusterIdentified:
                // Handled before the switch.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }
    }

    private void OnConnectivityChanged(ConnectivityChanged heard, Effects effects)
    {
        _connectivity = heard.Connectivity;
        if (_unsettled is { } view) Settle(view, effects);
    }

    private void OnChangeSettled(ChangeSettled settled, Effects effects)
    {
        Settled = settled;
        effects.Raise(new RevisionSettled(settled));
    }

    private void OnReconfigured(Reconfigured reconfigured)
    {
        configuration = reconfigured.Next;
        _strangers = NodeSet.Empty;
    }

    private void OnStrangerTrusted(StrangerTrusted stranger, Effects effects)
    {
        _strangers += stranger.Node;
        Ask(stranger.Node, effects);
    }

    public void Describe(StateText state) =>
        state.Add("newest change", _newest.Number.ToString(CultureInfo.InvariantCulture));

    private void OnStarted(Started started)
    {
        _level = started.Level;
        if (started.Records is not [SettledRecord stored]) return;
        _written = stored.Number;
        Settled = new(stored.Number, stored.Nodes);
    }

    private void OnViewInstalled(View view, Effects effects)
    {
        _level = view.Level;
        if (isRemote) Ask(view.Coordinator, effects);
        else _remotes = view.Remotes;
        Settle(view, effects);
    }

    private void ContinueRestoring(RevisionWriter writer, ComponentCommandDone done, Effects effects)
    {
        var hasAdvanced = writer.TryAdvance(done);
        if (hasAdvanced && !writer.IsCommitted) effects.Raise(writer.Next(writer));
        else _restoring = null;
    }

    /// <summary>
    /// Asks a peer with another configuration for its revision, and offers it this node's if the peer's protocol level
    /// is too low to ask.
    /// </summary>
    private void OnPeerDiffers(Instant now, PeerDiffers differs, Effects effects)
    {
        // A hand-edited file that excludes a peer is dropped, unless the edit changed the votes.
        _dropsEdit |= differs.IsKeptOut && _newest.VotesBeforeEdit == VoteChange.HashOf(configuration);
        Ask(differs.Node, effects);
        if (differs.LowLevel is > 0 and < FeatureLevel.ConfigurationChanges) Offer(now, differs.Node, effects);
    }

    private void OnChangeWanted(NodeId from, ChangeWanted wanted, Effects effects)
    {
        // If the peer has another text under the same number, send it this node's text too.
        var isFork = wanted is { After: > 0, Digest: not 0 } && wanted.After == _newest.Number
            && wanted.Digest != DigestOf(_newest);
        GiveNewer(from, isFork ? wanted.After - 1 : wanted.After, effects);
    }

    private void OnPart(in Input input, RevisionPart part, Effects effects)
    {
        if (_intake.Receive(input, part, configuration.Timing, effects) is not { } whole) return;
        if (HasChanged(input.From, whole.Number, whole.Text, effects)) Learn(whole, effects);
    }

    private void OnPartWanted(NodeId from, ulong number, int index, Effects effects)
    {
        var revision = number == configuration.Agreed.Number ? configuration.Agreed : _newest;
        Give(from, revision, index, effects);
    }

    /// <summary>
    /// Tracks which peers may be sent the revision of a leftover cluster file. A wiped node keeps its file, and if that
    /// belongs to an abandoned history, its higher number would replace the configuration of the live one
    /// (a-wiped-node-brings-no-configuration-of-its-former-history). A peer that knows no cluster could pass the
    /// revision on, so it gets it only after the others have had time to show theirs. A remote node records no history,
    /// so after a recovery it sends no revisions.
    /// </summary>
    private void WatchLeftover(in Input input)
    {
        switch (input.Event)
        {
            case Started started:
                _givesNothing = isRemote && started.Generation is { Ancestors.Count: > 0 };
                if (started.HasLeftoverFile) _leftover = (started with { Records = [] }, input.Now, NodeSet.Empty);
                break;
            case ClusterIdentified:
                _leftover = null;
                break;
            case PeerDiffers peer when _leftover is var (start, at, trusted):
                // A cluster id of zero means that the peer knows no cluster.
                var isTrusted = peer.Cluster == 0
                    ? input.Now - at > configuration.Timing.Patience
                    : !start.IsEvidenceForeignTo(peer.Cluster);
                if (isTrusted) _leftover = (start, at, trusted + peer.Node);
                break;
        }
    }

    private void OnEntriesChanged(ClusterEntriesChanged changed, Effects effects)
    {
        if (changed.IsWhole) _entries.Clear();
        var isAffected = false;
        for (var i = 0; i < changed.Entries.Count; i++) isAffected |= _entries.Apply(changed.Entries[i]);
        // A node that replays the log must not go back through the revisions before its own file.
        _wasCurrent |= changed.IsCurrent;
        if (_wasCurrent && isAffected)
            foreach (var number in _entries.Numbers)
                if (number > _newest.Number)
                    Learn(_entries.Read(number), effects);

        // Write the revision again if the disks that had it are lost, or a member could commit a lower number next.
        if (!changed.IsCurrent || _newest.Number <= _entries.Newest) return;
        if (_newest.Text == "" || _newest.Text.Length > RevisionEntries.MaxTextAt(_level)) return;
        _restoring = new RevisionWriter(_newest, _entries);
        effects.Raise(_restoring.Next(_restoring));
    }

    /// <summary>
    /// Whether a received revision replaces the newest known one. Lost disks can leave two revisions with the same
    /// number. Then the greater text wins on all nodes, which is the later one because a text begins with its date. A
    /// hand-edited file is dropped once it excludes a peer that runs the revision; otherwise two nodes with such a file
    /// would fence that peer. An edit of the votes is kept, because that is how an operator regains quorum.
    /// </summary>
    /// <param name="text">The text of the revision, or only its first part.</param>
    private bool HasChanged(NodeId from, ulong number, string text, Effects effects)
    {
        if (_dropsEdit && number == _newest.Number) return true;
        if (number != _newest.Number || _newest.Text == "") return number > _newest.Number;
        var order = string.CompareOrdinal(text, 0, _newest.Text, 0, StateLimits.Value);
        // The sender has the losing text, so send it the winning one.
        if (order < 0) Give(from, _newest, part: 0, effects);
        return order > 0;
    }

    /// <summary>
    /// Asks a peer for newer revisions. A node that drops its hand-edited file also asks for that revision itself.
    /// </summary>
    private void Ask(NodeId peer, Effects effects) =>
        effects.Send(peer, new ChangeWanted(_dropsEdit ? _newest.Number - 1 : _newest.Number, DigestOf(_newest)));

    private ulong DigestOf(AgreedText revision)
    {
        if (revision.Text == "") return 0;
        if (revision.Text != _digested.Text) _digested = (revision.Text, StateDigest.Of(revision.Text));
        return _digested.Digest;
    }

    /// <summary>Sends a short revision whole, or one part of a long one, unless the peer must not get it.</summary>
    private void Give(NodeId to, AgreedText revision, int part, Effects effects)
    {
        var number = revision.Number;
        var text = revision.Text;
        var parts = RevisionEntries.CountParts(revision.Text);
        var isWithheld = _givesNothing || _leftover?.Trusted.Contains(to) == false;
        if (part >= parts || isWithheld) return;
        if (parts == 1)
            effects.Send(to, new ChangeGiven(number, text));
        else
            effects.Send(
                to, new RevisionPart(number, DigestOf(revision), part, parts, RevisionEntries.PartOf(text, part)));
    }

    /// <summary>
    /// Sends a peer the revisions after the one that it knows. The revision that this node runs goes first, because a
    /// later one may be one that no node can run.
    /// </summary>
    private void GiveNewer(NodeId to, ulong after, Effects effects)
    {
        var runs = configuration.Agreed;
        if (runs.Number > after) Give(to, runs, part: 0, effects);
        var isFetching = runs.Number > after && RevisionEntries.CountParts(runs.Text) > 1;
        if (!isFetching && _newest.Number > Math.Max(after, runs.Number)) Give(to, _newest, part: 0, effects);
        if (Settled.Number > 0 && _level >= FeatureLevel.ConfigurationChanges) effects.Send(to, Settled);
    }

    /// <summary>
    /// Records the running revision as settled once a majority has formed a view with its votes. All members of a view
    /// know its votes, so they have applied each removal that the votes reflect.
    /// </summary>
    private void Settle(View view, Effects effects)
    {
        var number = configuration.Agreed.Number;
        _unsettled = null;
        if (isRemote || number <= _written || view.Votes != VoteChange.HashOf(configuration)) return;
        var hasMajority = ViewQuorum.Of(view, configuration) is { } quorum
            ? quorum.Ruling.Outcome == QuorumOutcome.Won
            : new Votes(configuration.Nodes).IsMajority(view.Nodes);
        if (!hasMajority) return;
        // Votes do not show the removal of a remote node, but the hash in a heartbeat does.
        if (_connectivity?.Differing(view.Nodes, configuration).IsEmpty == false)
        {
            _unsettled = view;
            return;
        }

        Invariant.That(_level >= FeatureLevel.ConfigurationChanges); // Level 1 views have no votes.
        _written = number;
        effects.Write(new SettledRecord(number, configuration.AllNodes));
        if (number > Settled.Number) Settled = new ChangeSettled(number, configuration.AllNodes);
    }

    /// <summary>Sends the revisions unasked to the nodes that cannot request them, at most once per interval.</summary>
    private void Offer(Instant now, NodeId to, Effects effects)
    {
        _cannotAsk += to;
        if (now < _nextOffer) return;
        foreach (var node in _cannotAsk) GiveNewer(node, after: 0, effects);
        _cannotAsk = NodeSet.Empty;
        _nextOffer = now + BetweenOffers;
    }

    /// <summary>Makes a revision the newest known one, forwards it to the remote nodes, and reports it here.</summary>
    private void Learn(AgreedText revision, Effects effects)
    {
        Invariant.That(revision.Number >= _newest.Number);
        _newest = revision;
        _dropsEdit = false;
        foreach (var remote in _remotes) Give(remote, revision, part: 0, effects);
        effects.Raise(new ConfigurationAgreed(revision.Number, revision.Text));
    }
}
