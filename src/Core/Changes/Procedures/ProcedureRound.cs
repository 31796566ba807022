using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Changes;

/// <summary>How a <see cref="ProcedureRound"/> has ended.</summary>
internal enum RoundResult
{
    /// <summary>The goal is reached.</summary>
    Reached,

    /// <summary>The check found no objection to the procedure.</summary>
    Acceptable,

    /// <summary>Another round follows, with no time limit.</summary>
    Again,

    /// <summary>Another round follows, unless the procedure is overdue.</summary>
    Blocked,

    /// <summary>Nothing has changed, and no round follows.</summary>
    Refused,
}

/// <summary>The collaborators that the rounds of a procedure use.</summary>
internal sealed record ProcedureDependencies(
    ChangeContext Context, RevisionFollower Follower, ChangeQueue ChangeQueue, KeyStepRelay KeyRelay,
    Tombstones Tombstones);

/// <summary>
/// The preliminary check of a procedure, or one attempt at its next step. A procedure is a change of several steps,
/// such as adding a node. A round is valid for one view and one revision, and holds no state that the next round needs,
/// so any member can continue after another has crashed.
/// </summary>
/// <param name="isCheck">True if the round only validates, and changes nothing.</param>
internal abstract class ProcedureRound(ProcedureDependencies dependencies, Procedure procedure, bool isCheck)
{
    private readonly ViewId? _view = dependencies.Context.View?.Id;

    // The progress of EditAndSubmit. First the file is edited: the id of that call is zero before it is made, and its
    // reply is null until it arrives.
    private long _editCallId;
    private Reply? _editReply;

    // Then the edited file is submitted to the change queue, whose decision is null until it arrives.
    private bool _isSubmitted;
    private ChangeDecided? _changeResult;

    /// <summary>Null until the round has ended.</summary>
    public RoundResult? Result { get; private set; }

    /// <summary>The objections and notes for the operator that this round has collected.</summary>
    public List<Objection> Remarks { get; } = [];

    /// <summary>Whether the round has submitted a change that is undecided and may still be committed.</summary>
    public bool HasPendingChange => _isSubmitted && _changeResult is null;

    /// <summary>Whether the view or the configuration has changed, so that a new round must replace this one.</summary>
    public bool IsOutdated =>
        !HasPendingChange && (_view != Context.View?.Id || !ReferenceEquals(Cluster, Context.Configuration));

    /// <summary>The configuration with which the round began.</summary>
    protected ClusterConfiguration Cluster { get; } = dependencies.Context.Configuration;

    protected ProcedureDependencies Dependencies => dependencies;

    protected ChangeContext Context => dependencies.Context;

    protected Procedure Procedure => procedure;

    protected ProcedureGoal Goal => procedure.Goal;

    protected bool IsCheck => isCheck;

    /// <summary>
    /// Whether all members run the configured nodes and votes, so that the next procedure is checked against them. The
    /// view carries a hash of the nodes and votes that it uses.
    /// </summary>
    protected bool AreVotesInForce => Context.View?.Votes == VoteChange.HashOf(Cluster);

    /// <summary>Whether any remark blocks the procedure: it cannot be forced, or the procedure is not forced.</summary>
    protected bool HasBlockingObjection => Remarks.Exists(each => !each.CanBeForced || !procedure.IsForced);

    public virtual void Handle(Event @event)
    {
        if (@event is Reply reply && reply.Id == _editCallId) _editReply = reply;
    }

    public void Advance(Effects effects)
    {
        if (Result is not null || HasPendingChange) return;
        // A round derives its step from the running file, so that file must be read, and not about to be replaced.
        if (dependencies.Follower is { IsIdleOrAwaitingRemoval: true, RunningFile: { } running })
            Result = Run(running, effects);
    }

    /// <summary>
    /// Advances the round. Called after each step of the node until it returns a result other than null.
    /// </summary>
    protected abstract RoundResult? Run(ParsedFile runningFile, Effects effects);

    /// <summary>Makes the reason the first remark, and returns the given result.</summary>
    protected RoundResult EndWithReason(RoundResult result, string reason)
    {
        // A UTF-16 unit takes at most three bytes, so this many fit an objection's limit of 2000 bytes.
        const int maxLength = 666;
        Remarks.Insert(0, new Objection(reason[..Math.Min(reason.Length, maxLength)]));
        return result;
    }

    /// <summary>
    /// Edits the running file, and has the result validated (in a check) or committed. Call it repeatedly until it
    /// returns a result: it makes the edit and the submission only once.
    /// </summary>
    /// <param name="resultOnRefusal">The result to return if the edit fails or the change is refused.</param>
    /// <returns>The result of the round, or null while the edit or the change is in progress.</returns>
    protected RoundResult? EditAndSubmit(
        Func<long, EditFile> createEditCall, RoundResult resultOnRefusal, Effects effects)
    {
        if (_editCallId == 0)
        {
            _editCallId = Context.NextId();
            effects.Ask(createEditCall(_editCallId));
        }
        if (_editReply is not FileEdited edited) return null;
        if (edited.Error != "") return EndWithReason(resultOnRefusal, edited.Error);
        if (!_isSubmitted)
        {
            _isSubmitted = true;
            var request = new ChangeConfiguration(
                edited.Content, Context.Revision, procedure.Timeout, procedure.IsForced, isCheck, By: procedure.By)
            {
                Author = procedure.Author, IsProcedureStep = true,
            };
            dependencies.ChangeQueue.Add(request, effects, decided => _changeResult = decided);
        }

        if (_changeResult is not { Outcome: var outcome }) return null;
        Remarks.AddRange(_changeResult.Objections);
        if (outcome == ChangeOutcome.Acceptable || (isCheck && outcome == ChangeOutcome.Unchanged))
            return RoundResult.Acceptable;
        if (outcome is ChangeOutcome.Refused or ChangeOutcome.Invalid) return resultOnRefusal;
        // The change is committed, or its outcome is open. Either way the next round finds out which step follows.
        return RoundResult.Again;
    }
}
