using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// A workload of clients that are consulted before a node leaves, and that veto, agree, hang or die. MODEL: one client
/// in eight is an operator instead, and commands a member to leave. The workload does not start that node again, so the
/// scenario must do that. A quarter of the other clients watch all members, not only their own node.
/// </summary>
internal sealed class LeaveWorkload(IClientEnvironment stage, Workload workload) : ClientWorkload(stage, workload)
{
    /// <summary>The timeout of a leave command, the same as that of the verb <c>restart</c>.</summary>
    private static readonly TimeSpan LeaveTimeout = TimeSpan.FromSeconds(20);

    protected override void StartClient(NodeId node, RandomSource random)
    {
        if (random.Below(8) == 0) new Operator(this, node, random).Start(new WatchMembership());
        else new Watcher(this, node, random).Start(new WatchLeave("watcher", OfAllMembers: random.Below(4) == 0));
    }

    /// <summary>Commands one random member to leave, as soon as it has learned the membership.</summary>
    private sealed class Operator(LeaveWorkload workload, NodeId node, RandomSource random)
        : CheckedClient(workload, node, random)
    {
        private bool _hasSentCommand;

        protected override void OnTurn()
        {
        }

        protected override void Receive(ClientAnswer answer)
        {
            if (_hasSentCommand || answer is not MembershipTold { Members: [_, ..] members }) return;
            _hasSentCommand = true;
            var member = members[(int)RandomSource.Below(members.Count)];
            Send(new OrderGiven(
                OperatorAction.Leave,
                member.Name,
                Subject: "",
                LeaveTimeout,
                IsToBeCarriedOut: true,
                Life: member.Incarnation));
        }
    }

    /// <summary>
    /// A client that answers the steps of a leave, checks their order, and checks that its node waits for its answer.
    /// A leave has these steps. At <c>Validate</c> a client may veto the leave, and <c>Aborted</c> then follows. At
    /// <c>Start</c> the node waits until its clients have finished their work. <c>Completed</c> says that the node has
    /// left.
    /// </summary>
    private sealed class Watcher : CheckedClient
    {
        private readonly IClientEnvironment _stage;
        private readonly NodeId _node;

        // One watcher in six never answers a step.
        private readonly bool _neverAnswers;

        // The last step received, by the name of the leaving node. The name is empty for the client's own node.
        private readonly SortedDictionary<string, LeaveStepTold> _lastStepByNode = new(StringComparer.Ordinal);

        // The steps that this client has yet to answer.
        private readonly List<LeaveStepTold> _unansweredSteps = [];
        // A node without quorum does not wait for the client's work. Assume no quorum until the node reports otherwise.
        private bool _lacksQuorum = true;

        // The node must wait for the client's work until this time; zero if it need not wait. The time is a quarter of
        // the leave's timeout after the Start step, which leaves a margin for late answers and clock drift.
        private long _nodeMustWaitUntil;

        public Watcher(LeaveWorkload workload, NodeId node, RandomSource random)
            : base(workload, node, random)
        {
            _stage = workload.Stage;
            _node = node;
            _neverAnswers = random.Below(6) == 0;
        }

        protected override void OnTurn()
        {
            if (_neverAnswers || _unansweredSteps is not [var leaveStep, ..]) return;
            _unansweredSteps.RemoveAt(0);
            // The answer ends this client's work, so its node need not wait any longer.
            if (IsAboutOwnNode(leaveStep)) _nodeMustWaitUntil = 0;
            // One answer in three is a veto. FirstCall is the number of this client's WatchLeave request.
            var veto = RandomSource.Below(3) == 0 ? "it is busy" : "";
            Send(new FinishLeaveStep(FirstCall, leaveStep.Number, veto, leaveStep.Node));
        }

        protected override void Receive(ClientAnswer answer)
        {
            if (answer is MembershipTold { Members: [_, ..] } membership) _lacksQuorum = !membership.IsQuorate;
            if (_lacksQuorum) _nodeMustWaitUntil = 0;
            if (answer is not LeaveStepTold leaveStep) return;

            var previous = _lastStepByNode.GetValueOrDefault(leaveStep.Node);
            var isRepetition = leaveStep.Number == previous?.Number;
            if (isRepetition) return;

            // The new step replaces any unanswered step of the same node. Only Validate and Start need an answer.
            _lastStepByNode[leaveStep.Node] = leaveStep;
            _unansweredSteps.RemoveAll(each => each.Node == leaveStep.Node);
            if (leaveStep.Step is LeaveStep.Validate or LeaveStep.Start) _unansweredSteps.Add(leaveStep);
            if (previous is not null && !MayFollow(previous.Step, leaveStep))
                ReportViolation($"is told {leaveStep.Step} after {previous.Step}");
            if (!IsAboutOwnNode(leaveStep)) return;

            // The remaining checks concern only the leave of the client's own node. They need to know whether that
            // node has quorum, so the client starts to watch the membership at the first step.
            if (previous is null) Send(new WatchMembership());
            // No further step may arrive while the node must wait for this client.
            if (_stage.Now < _nodeMustWaitUntil) ReportViolation("has yet to finish its work, and its node has left");
            if (previous is not null && leaveStep.Step == LeaveStep.Start && !_lacksQuorum)
                _nodeMustWaitUntil = _stage.Now + LeaveTimeout.Ticks / 4;
        }

        private static bool IsAboutOwnNode(LeaveStepTold leaveStep) => leaveStep.Node == "";

        /// <summary>
        /// Returns whether a leave step may follow the previous one. A new leave may begin after an aborted one. After
        /// a completed leave, a new one is possible only for another member, which may have rejoined meanwhile.
        /// </summary>
        private static bool MayFollow(LeaveStep previous, LeaveStepTold next) => (previous, next.Step) switch
        {
            (LeaveStep.Validate, var step) => step is LeaveStep.Start or LeaveStep.Aborted,
            (LeaveStep.Start, var step) => step is LeaveStep.Completed,
            (_, LeaveStep.Validate or LeaveStep.Start) => previous != LeaveStep.Completed || !IsAboutOwnNode(next),
            _ => false,
        };

        private void ReportViolation(string description) =>
            _stage.ReportWrongAnswer($"a client on {_stage.Cluster.NameOf(_node)} {description}");
    }
}
