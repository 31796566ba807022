using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Programs that are asked before their node leaves, and veto, agree, hang or die. MODEL: one program in eight is an
/// operator instead, and orders a member to leave. A step of the scenario must start that node again.
/// </summary>
internal sealed class LeaveWorkload(IProgramStage stage, Workload workload) : ProgramWorkload(stage, workload)
{
    /// <summary>The orders of the verb <c>restart</c> have this time too.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    protected override void BeginOn(NodeId node, Dice dice)
    {
        if (dice.Below(8) == 0) new Operator(this, node, dice).Begin(new WatchMembership());
        else new Watcher(this, node, dice).Begin(new WatchLeave("watcher"));
    }

    private sealed class Operator(LeaveWorkload workload, NodeId node, Dice dice) : JudgedProgram(workload, node, dice)
    {
        private bool _hasOrdered;

        protected override void TakeTurn()
        {
        }

        protected override void Hear(ClientAnswer answer)
        {
            if (_hasOrdered || answer is not MembershipTold { Members: [_, ..] members }) return;
            _hasOrdered = true;
            var member = members[(int)Dice.Below(members.Count)];
            Ask(new OrderGiven(OperatorAction.Leave, member.Name, "", Patience, true, Life: member.Incarnation));
        }
    }

    private sealed class Watcher : JudgedProgram
    {
        private readonly IProgramStage _stage;
        private readonly NodeId _node;
        private readonly bool _hangs;
        private LeaveStepTold? _last;
        private bool _hasReplied;

        // A node without quorum does not wait for the work.
        private bool _lacksQuorum;

        // Until then the node must wait for its work. The margin is for answers that are late and clocks that drift.
        private long _worksUntil;

        public Watcher(LeaveWorkload workload, NodeId node, Dice dice)
            : base(workload, node, dice) => (_stage, _node, _hangs) = (workload.Stage, node, dice.Below(6) == 0);

        protected override void TakeTurn()
        {
            if (_hangs || _hasReplied || _last is not { Step: LeaveStep.Validate or LeaveStep.Start }) return;
            (_hasReplied, _worksUntil) = (true, 0);
            Ask(new FinishLeaveStep(Place, _last.Number, Dice.Below(3) == 0 ? "it is busy" : ""));
        }

        protected override void Hear(ClientAnswer answer)
        {
            if (answer is MembershipTold { Members: [_, ..] } membership) _lacksQuorum = !membership.IsQuorate;
            if (_lacksQuorum) _worksUntil = 0;
            if (answer is not LeaveStepTold told || told.Number == _last?.Number) return;
            if (_last is null) Ask(new WatchMembership());
            if (_last is { Step: var last } && !MayFollow(last, told.Step)) Blame($"is told {told.Step} after {last}");
            if (_stage.Now < _worksUntil) Blame("has yet to finish its work, and its node has left");
            if (_last is not null && told.Step == LeaveStep.Start && !_lacksQuorum)
                _worksUntil = _stage.Now + Patience.Ticks / 4;
            (_last, _hasReplied) = (told, false);
        }

        private static bool MayFollow(LeaveStep last, LeaveStep next) => last switch
        {
            LeaveStep.Validate => next is LeaveStep.Start or LeaveStep.Aborted,
            LeaveStep.Start => next is LeaveStep.Completed,
            _ => last != LeaveStep.Completed && next is LeaveStep.Validate or LeaveStep.Start,
        };

        private void Blame(string what) => _stage.Blame($"a program on {_stage.Cluster.NameOf(_node)} {what}");
    }
}
