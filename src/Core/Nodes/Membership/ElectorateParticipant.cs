using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Holds a member's persisted electorates (the voters and quorum rules), and plays its part in the two-phase protocol
/// that replaces them (paper 4.2.4). Once all members have caught up with the log, the coordinator's
/// <see cref="ElectorateProposer"/> proposes an electorate, called an attempt, and each member stores it. Once all have
/// stored it, it is established.
/// </summary>
/// <remarks>
/// The steps on each member of a view:
/// <list type="number">
/// <item>Its log catches up, and it sends <c>VoterReady</c> with attempt zero (<see cref="OnCaughtUp"/>).</item>
/// <item>It receives <c>ElectorateProposed</c>, stores the attempt, and sends <c>VoterReady</c> with its number.</item>
/// <item>It receives <c>ElectorateCommitted</c>, and stores that the attempt is the only electorate in force.</item>
/// </list>
/// <para>
/// Before a view is installed, its members <i>promise</i> it, which means that they accept its proposal. With that
/// promise, each member sends a <see cref="Report"/> of the electorates that it has stored.
/// </para>
/// A handover is an attempt by which leaving members pass the deciding vote to those that stay (the heirs).
/// </remarks>
internal sealed class ElectorateParticipant(NodeId self, ClusterConfiguration promisedConfiguration)
{
    // The persisted electorates; null if this node has stored none in the current generation.
    private ElectorateRecord? _stored;
    private ulong _generation;

    // The view that this node promised last, with its members and protocol level.
    private ViewId _promisedView;
    private NodeSet _promisedMembers;
    private int _promisedLevel;

    // The installed view, which may be older than the promised one; null before the first.
    private View? _view;

    // Null unless this node coordinates a view that has electorates.
    private ElectorateProposer? _proposer;

    // The last VoterReady sent to the coordinator in this view; null until the log has caught up in this view.
    private VoterReady? _lastSentReady;

    // The witness that this node reaches. Its identity is zero while there is none.
    private WitnessSeen _witness = new(0);

    /// <summary>
    /// The report that is sent with the acceptance of the promised proposal. Null if the protocol level has no
    /// electorates, or if this node has neither stored nor configured any.
    /// </summary>
    public ElectorateReport? Report
    {
        get
        {
            if (_promisedLevel < FeatureLevel.Electorates) return null;
            if (_stored is null && !Electorate.IsNeededBy(PromisedConfiguration)) return null;
            return new ElectorateReport(
                History, CaughtUpView.Packed, Electorate.FromConfiguration(PromisedConfiguration, _promisedMembers));
        }
    }

    /// <summary>The current electorates of the installed view; null if it has none.</summary>
    public ViewQuorum? Quorum { get; private set; }

    /// <summary>
    /// Whether the installed view has electorates, and is known to have quorum under them: it has inherited quorum, has
    /// got the only witness vote that it needs, or this node's log has caught up in it.
    /// </summary>
    public bool HasWonQuorum { get; private set; }

    /// <summary>Whether the change in progress can continue only in a new view.</summary>
    public bool NeedsNewView { get; private set; }

    /// <summary>The configuration with the votes of the promised view.</summary>
    public ClusterConfiguration PromisedConfiguration => promisedConfiguration;

    private ElectorateHistory History => _stored?.History ?? ElectorateHistory.Initial;

    /// <summary>The newest view in which this node's log has caught up.</summary>
    private ViewId CaughtUpView => _stored?.Known ?? ViewId.None;

    public void Restore(Started started)
    {
        _generation = started.Generation?.Number ?? 0;
        _stored = started.Records.OfType<ElectorateRecord>().SingleOrDefault(each => each.Generation == _generation);
    }

    public void OnPromised(ViewId view, NodeSet members, ClusterConfiguration configurationWithVotes, int level)
    {
        _promisedView = view;
        _promisedMembers = members;
        promisedConfiguration = configurationWithVotes;
        _promisedLevel = level;
    }

    /// <summary>
    /// Whether <paramref name="latest"/> changes the quorum rules of the promised configuration. Returns false if it
    /// changes the nodes' votes, because such a change causes a new view anyway.
    /// </summary>
    public bool IsOutdatedBy(ClusterConfiguration latest)
    {
        if (ReferenceEquals(latest, promisedConfiguration) || VoteChange.IsBetween(latest, promisedConfiguration))
            return false;
        if (!Electorate.IsNeededBy(latest) && !Electorate.IsNeededBy(promisedConfiguration)) return false;
        var latestElectorate = Electorate.FromConfiguration(latest, _promisedMembers);
        var promisedElectorate = Electorate.FromConfiguration(promisedConfiguration, _promisedMembers);
        return latestElectorate != promisedElectorate;
    }

    public void OnInstalled(View view)
    {
        _view = view;
        Quorum = ViewQuorum.ForView(view, promisedConfiguration);
        _lastSentReady = null;
        NeedsNewView = false;
        _proposer = Quorum is not null && view.Coordinator == self ? new ElectorateProposer(view) : null;

        // A view inherits quorum if it directly follows a quorate view and has all its members. Any other view proves
        // its quorum later, by a witness's vote or when the log catches up.
        var inheritsQuorum = view.Electorates?.Inherits == true;
        var mayStillHaveQuorum = Quorum is { Ruling.IsLost: false };
        HasWonQuorum = inheritsQuorum && mayStillHaveQuorum;
    }

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case WitnessSeen seen:
                OnWitnessSeen(seen, effects);
                break;
            case VoteGranted vote when vote.View == _view?.Id:
                // The vote settles quorum only if the view needs the vote of exactly one witness, and this is that one.
                HasWonQuorum |= Quorum?.VoteRequest?.Identities is [var only] && only == vote.Identity;
                break;
            case ElectorateMessage message when IsFromWrongSender(input.From, message):
                effects.ReportInvalid(input.From, message);
                break;
            case VoterReady ready when ready.View == _view?.Id:
                _proposer?.OnReady(input.From, ready, effects);
                break;
            case HandoverWanted wanted when wanted.View == _view?.Id:
                _proposer?.OnHandoverWanted(wanted.Heirs);
                break;
            case HandoverStored stored when stored.View == _view?.Id:
                _proposer?.OnHandoverStored(input.From, stored, effects);
                break;
            case ShrinkDue due when due.View == _view?.Id:
                _proposer?.OnShrinkDue();
                break;
            case ElectorateProposed proposed when proposed.View == _lastSentReady?.View:
                OnProposed(proposed, effects);
                break;
            case ElectorateCommitted done when done.View == _view?.Id && done.Attempt == _lastSentReady?.Attempt:
                OnCommitted(_view, done, effects);
                break;
        }

        // After any input, the coordinator checks whether it has something to report or to propose.
        _proposer?.ReportWitnessReachability(History.Newest.Identity, effects);
        if (Quorum is not null) _proposer?.ProposeNextIfNeeded(Quorum, History, promisedConfiguration, effects);
    }

    private void OnWitnessSeen(WitnessSeen seen, Effects effects)
    {
        _witness = seen;
        // VoterReady also says which witness this node reaches, so repeat it with the new witness.
        if (_lastSentReady is not null) SendReady(_lastSentReady.Attempt, effects);
    }

    /// <summary>
    /// Called when the view's quorum is confirmed. Stores the view's electorates, unless <see cref="OnCaughtUp"/> has
    /// done so. A node with a new disk must store them before it regains its vote. Otherwise it could vote under an old
    /// electorate.
    /// </summary>
    public void OnQuorumConfirmed(Effects effects)
    {
        var hasCaughtUp = _lastSentReady is not null;
        if (_view?.Electorates is { } electorates && !hasCaughtUp)
            Store(electorates.History, CaughtUpView, effects);
    }

    /// <summary>
    /// Called when this node's log has caught up in the view, which proves that the view has quorum. Stores the view's
    /// electorates, and tells the coordinator that this node is ready for an attempt.
    /// </summary>
    public void OnCaughtUp(Effects effects)
    {
        Invariant.That(_view?.Electorates is not null && _lastSentReady is null, _view, _lastSentReady is null);
        HasWonQuorum = true;
        Store(_view.Electorates.History, _view.Id, effects);
        if (Quorum is null) return;
        SendReady(attempt: 0, effects);
        // With last-man-standing, the coordinator may shrink the electorate to the members once the window has passed.
        if (_proposer is not null && promisedConfiguration.Quorum.LastManStanding is { } options)
            effects.After(options.Window, new ShrinkDue(_view.Id));
    }

    /// <summary>Whether a message of this view comes from a node that may not send it, such as a non-member.</summary>
    private bool IsFromWrongSender(NodeId from, ElectorateMessage message) => _view is { } view && message switch
    {
        VoterReady ready => ready.View == view.Id && !view.Contains(from),
        ElectorateProposed proposed => proposed.View == view.Id && from != view.Coordinator,
        ElectorateCommitted done => done.View == view.Id && from != view.Coordinator,
        _ => false,
    };

    private void OnCommitted(View view, ElectorateCommitted committed, Effects effects)
    {
        Store(History.MarkEstablished(view.Nodes), CaughtUpView, effects);
        Quorum = Quorum?.WithEstablished(History.Newest);
        _proposer?.OnEstablished();
        effects.Raise(new ElectorateEstablished(committed.View, History.Newest));
        var isHandoverOfThisView = History.Newest.HandedOverIn == committed.View.Packed;
        if (isHandoverOfThisView)
            effects.Send(view.Coordinator, new HandoverStored(committed.View, committed.Attempt));
    }

    private void OnProposed(ElectorateProposed proposed, Effects effects)
    {
        // If this node has promised a later view, it has already reported its electorates for that view. An attempt
        // that it stored now would be unknown to that view.
        var hasPromisedLaterView = _promisedView != proposed.View;

        // The coordinator makes a second attempt only after committing the first, which leaves one electorate in the
        // history. If this node still has several, it has missed that commit.
        var hasMissedCommit = proposed.Attempt > 1 && History.Attempts.Count > 1;
        NeedsNewView |= hasPromisedLaterView || hasMissedCommit;
        if (NeedsNewView) return;
        var attempt = new ElectorateAttempt(proposed.View.Packed, proposed.Attempt, proposed.Electorate);
        Store(History.WithAttempt(attempt), CaughtUpView, effects);
        SendReady(proposed.Attempt, effects);
    }

    private void SendReady(uint attempt, Effects effects)
    {
        Invariant.That(_view is not null);
        _lastSentReady = new VoterReady(_view.Id, attempt, _witness.Identity, _witness.IsDegraded, _witness.Address);
        effects.Send(_view.Coordinator, _lastSentReady);
    }

    private void Store(ElectorateHistory history, ViewId caughtUpView, Effects effects)
    {
        _stored = new ElectorateRecord(_generation, history, caughtUpView);
        effects.Write(_stored);
    }
}
