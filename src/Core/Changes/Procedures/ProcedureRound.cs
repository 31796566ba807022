using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Changes;

/// <summary>How a <see cref="ProcedureRound"/> has ended.</summary>
internal enum RoundEnd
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
internal sealed record ProcedureTools(
    ChangeContext Context, RevisionFollower Follower, ChangeQueue Changes, KeyRelay Keys, Tombstones Tombstones);

/// <summary>
/// The preliminary check of a procedure, or one attempt at its next step. A round is valid for one view and one
/// revision, and holds no state that the next round needs, so any member can continue after another has crashed.
/// </summary>
/// <param name="isCheck">True if the round only validates, and changes nothing.</param>
internal abstract class ProcedureRound(ProcedureTools tools, Procedure procedure, bool isCheck)
{
    private readonly ViewId? _view = tools.Context.View?.Id;

    // The id of the call that edits the file, or zero before it is made.
    private long _call;
    private Reply? _reply;
    private bool _isSubmitted;
    private ChangeDecided? _decided;

    public RoundEnd? End { get; private set; }

    /// <summary>The objections and notes for the operator that this round has collected.</summary>
    public List<Objection> Remarks { get; } = [];

    /// <summary>Whether the round has submitted a change that is undecided and may still be committed.</summary>
    public bool IsChanging => _isSubmitted && _decided is null;

    /// <summary>Whether the view or the configuration has changed, so that a new round must replace this one.</summary>
    public bool IsOutdated =>
        !IsChanging && (_view != Context.View?.Id || !ReferenceEquals(Cluster, Context.Configuration));

    protected ClusterConfiguration Cluster { get; } = tools.Context.Configuration;

    protected ProcedureTools Tools => tools;

    protected ChangeContext Context => tools.Context;

    protected Procedure Procedure => procedure;

    protected ProcedureGoal Goal => procedure.Goal;

    protected bool IsCheck => isCheck;

    /// <summary>
    /// Whether all members run the configured nodes and votes, so that the next procedure is checked against them.
    /// </summary>
    protected bool AreVotesInForce => Context.View?.Votes == VoteChange.HashOf(Cluster);

    /// <summary>Whether any remark blocks the procedure: it cannot be forced, or the procedure is not forced.</summary>
    protected bool HasObjection => Remarks.Exists(each => !each.CanBeForced || !procedure.IsForced);

    public virtual void Handle(Event @event)
    {
        if (@event is Reply reply && reply.Id == _call) _reply = reply;
    }

    public void Advance(Effects effects)
    {
        if (End is null && !IsChanging && tools.Follower is { IsAtRest: true, Running: { } running })
            End = Run(running, effects);
    }

    /// <summary>
    /// Advances the round. Called after each step of the node until it returns a result other than null.
    /// </summary>
    protected abstract RoundEnd? Run(ParsedFile running, Effects effects);

    /// <summary>Makes the reason the first remark, and returns the given result.</summary>
    protected RoundEnd Because(RoundEnd end, string why)
    {
        // A UTF-16 unit takes at most three bytes, so 666 of them fit the limit of 2000 bytes.
        Remarks.Insert(0, new Objection(why[..Math.Min(why.Length, 666)]));
        return end;
    }

    /// <summary>Edits the running file, and has the result validated or committed. A round does that once.</summary>
    /// <param name="onRefusal">What a refusal means at this step.</param>
    /// <returns>The result of the round, or null while the edit or the change is in progress.</returns>
    protected RoundEnd? Change(Func<long, EditFile> edit, RoundEnd onRefusal, Effects effects)
    {
        if (_call == 0)
        {
            _call = Context.NextId();
            effects.Ask(edit(_call));
        }
        if (_reply is not FileEdited edited) return null;
        if (edited.Error != "") return Because(onRefusal, edited.Error);
        if (!_isSubmitted)
        {
            _isSubmitted = true;
            var request = new ChangeConfiguration(
                edited.Content, Context.Revision, procedure.Timeout, procedure.IsForced, isCheck, By: procedure.By)
            {
                Author = procedure.Author, IsOfProcedure = true,
            };
            tools.Changes.Add(request, effects, decided => _decided = decided);
        }

        if (_decided is not { Outcome: var outcome }) return null;
        Remarks.AddRange(_decided.Objections);
        if (outcome == ChangeOutcome.Acceptable || (isCheck && outcome == ChangeOutcome.Unchanged))
            return RoundEnd.Acceptable;
        return outcome is ChangeOutcome.Refused or ChangeOutcome.Invalid ? onRefusal : RoundEnd.Again;
    }
}
