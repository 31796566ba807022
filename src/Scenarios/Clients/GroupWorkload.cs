using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload of clients that join process groups, send messages for a while, and then leave or die. MODEL: each client
/// runs on a node whose daemon is running, and ends with that daemon. It checks that it receives each of its own
/// messages once and in order. It also replicates its group's state (<see cref="GroupReplica"/>), and occasionally
/// expels another member. Some messages are long, and are sent in parts with a pause between them.
/// </summary>
internal sealed class GroupWorkload(IClientEnvironment stage, Workload workload) : ClientWorkload(stage, workload)
{
    // The state that all replicas must have after each message.
    private readonly Dictionary<ReceivedGroupEvent, ulong> _expectedStates = [];
    private readonly MessageOrderChecker _orderChecker = new(stage.ReportWrongAnswer);
    private ulong _replicaCount;

    protected override void StartClient(NodeId node, RandomSource random) =>
        new Member(this, node, random).Join($"g{random.Below(KeyCount)}");

    private ulong NextReplicaId() => ++_replicaCount;

    /// <summary>Records the first replica's state after an event, and compares later replicas with it.</summary>
    private bool MatchesOtherReplicas(ReceivedGroupEvent groupEvent, ulong state) =>
        _expectedStates.TryAdd(groupEvent, state) || _expectedStates[groupEvent] == state;

    /// <summary>One client, which is a member of one process group.</summary>
    private sealed class Member(GroupWorkload workload, NodeId node, RandomSource random) : ITimedClient
    {
        /// <summary>
        /// The number of the call that joins the group. Later requests use it to name the membership.
        /// </summary>
        private const ulong JoinCall = 1;

        private IClientConnection? _connection;
        private ulong _lastCall = JoinCall;
        private string _group = "";

        // On each turn, the client sends one request. It ends after one to twenty turns.
        private long _remainingTurns = 1 + random.Below(20);
        private int _sentCount;
        private int _receivedCount;
        private readonly List<ProgramCall> _otherMembers = [];
        private readonly GroupReplica _replica = new(workload.NextReplicaId(), workload.MatchesOtherReplicas);
        private readonly LongMessageChecker _longMessageChecker = new(workload.Stage.ReportWrongAnswer);

        // How many parts of long messages have been sent. Each long message has the same number of parts.
        private int _sentPartCount;

        // This client's id in the group; null until it has seen its own join.
        private ProgramCall? _self;

        // The latest transitional view. It arrives before a new view, and lists the nodes that stay together.
        private GroupViewEnds? _transitionalView;
        private MessageTold? _lastMessage;
        private bool _hasEnded;

        public void Join(string group)
        {
            _group = group;
            _connection = workload.Stage.Connect(node, this);
            // The group "g1" is open to outsiders and has a quorum rule; the others are closed. One client in four
            // specifies no rules, so separate partitions may create the same group with different rules.
            var groupRules = group == "g1"
                ? new GroupRules(IsClosed: false, AsksMembers: false, GroupQuorumRule.LastView)
                : new GroupRules(IsClosed: true, AsksMembers: false);
            var rules = _connection.Session % 4 == 0 ? default : groupRules;
            var join = new JoinGroup(group, $"{_connection.Session}", IsMember: true, rules, KeepsState: true);
            workload.Stage.RecordExchange(node, new ProgramTalked(this, join));
            _connection.Send(JoinCall, join);
            workload.WakeAfterThinkTime(this, random);
        }

        /// <summary>Sends the next message, or ends the client once it has sent enough.</summary>
        public void OnWake()
        {
            if (_hasEnded) return;
            var isFinished = _remainingTurns == 0;
            _remainingTurns--;
            if (isFinished)
            {
                // Half of the clients leave cleanly, and the others die.
                _connection?.EndCall(JoinCall, hasDied: random.Below(2) == 0);
                OnEnded();
                return;
            }

            // One turn in twenty also expels a random other member.
            if (_otherMembers.Count > 0 && random.Below(20) == 0)
                SendGroupAction(
                    GroupItemKind.Expelled, _otherMembers[(int)random.Below(_otherMembers.Count)], content: default);
            var isInLongMessage = _sentPartCount % LongMessageChecker.PartsPerMessage > 0;
            // Finish a long message that has begun. Otherwise one turn in six begins a new one.
            var sendRequest =
                isInLongMessage || random.Below(6) == 0 ? CreateNextPartRequest() : CreateShortMessagesRequest();
            _connection?.Send(++_lastCall, sendRequest);
            workload.WakeAfterThinkTime(this, random);
        }

        /// <summary>Returns a request with one to three short messages, each of which holds its own number.</summary>
        private SayInGroup CreateShortMessagesRequest()
        {
            var messages = new Payload[1 + random.Below(3)];
            for (var i = 0; i < messages.Length; i++) messages[i] = new Payload(BitConverter.GetBytes(++_sentCount));
            // One request in five asks for safe delivery.
            return new SayInGroup(_group, JoinCall, messages, IsSafe: random.Below(5) == 0, IsPart: false);
        }

        /// <summary>
        /// Returns the next part of a long message. Long messages are numbered separately, as -1, -2 and so on. A new
        /// view may drop a long message that needs quorum, and with shared numbers the check of the short messages
        /// would mistake that for a gap.
        /// </summary>
        private SayInGroup CreateNextPartRequest()
        {
            var (messageIndex, partIndex) = Math.DivRem(_sentPartCount, LongMessageChecker.PartsPerMessage);
            _sentPartCount++;
            // Every second long message needs quorum, and every second of those is sent as a safe message too.
            return new SayInGroup(
                _group, JoinCall, [LongMessageChecker.CreatePart(-1 - messageIndex, partIndex)],
                IsSafe: messageIndex % 4 == 2,
                IsPart: partIndex < LongMessageChecker.PartsPerMessage - 1, NeedsQuorum: messageIndex % 2 == 0);
        }

        public void OnAnswer(ClientAnswer answer, bool isLast)
        {
            var stage = workload.Stage;
            if (answer is GroupChanged or GroupQuorumTold) stage.RecordExchange(node, new ProgramTalked(this, answer));
            // From here on the answer has only complete messages, and a long one is represented by its last part.
            answer = _longMessageChecker.Receive(answer);
            if (answer is GroupChanged changed)
            {
                ApplyMembershipChange(changed);
            }
            else if (answer is GroupViewEnds transitionalView)
            {
                _transitionalView = transitionalView;
            }
            else if (answer is GroupStateTold { Step: GroupStateStep.Wanted, Member: var joiner } stateRequest)
            {
                // The group asks this member to give its state to one that is joining.
                SendGroupAction(GroupItemKind.StateGiven, joiner, _replica.SerializedState, stateRequest.Request);
            }
            else if (answer is SaidInGroup { Outcome: GroupOutcome.Expelled or GroupOutcome.OtherRules })
            {
                OnEnded();
            }
            else if (answer is GroupSaid delivered)
            {
                for (var i = 0; i < delivered.Messages.Count; i++) CheckMessage(delivered.Messages[i]);
            }

            if (!_replica.Receive(answer))
                stage.ReportWrongAnswer("a client has another state of its group than others have");
        }

        /// <summary>Updates the list of members, and checks that each loss of a node was announced.</summary>
        private void ApplyMembershipChange(GroupChanged changed)
        {
            var stage = workload.Stage;
            foreach (var joined in changed.Joined)
            {
                // A client recognizes itself by its node, and by the session number that it gave as its text.
                var isSelf = joined.Node == stage.Cluster.NameOf(node) && joined.Text == $"{_connection?.Session}";
                if (isSelf) _self ??= joined.Id;
                else _otherMembers.Add(joined.Id);
            }

            foreach (var (gone, reason) in changed.Gone)
            {
                _otherMembers.Remove(gone);
                // A member may be lost with its node only after a transitional view without that node.
                var wasAnnounced = _transitionalView is not null && !_transitionalView.Together.Contains(gone.Node);
                if (reason == GoneReason.NodeGone && !wasAnnounced)
                    stage.ReportWrongAnswer("a member goes with its node, and no transitional view has said so");
            }
        }

        private void CheckMessage(MessageTold message)
        {
            workload._orderChecker.CheckDelivery(message, ref _lastMessage);
            // Check that this client receives its own short messages in order. IsRest marks the end of a long message.
            if (message.IsRest || message.From != _self) return;
            _receivedCount++;
            if (BitConverter.ToInt32(message.Content.Bytes.Span) != _receivedCount)
                workload.Stage.ReportWrongAnswer("a client does not hear what it has said itself, once and in order");
        }

        private void SendGroupAction(GroupItemKind kind, ProgramCall target, Payload content, ulong requestId = 0) =>
            _connection?.Send(
                ++_lastCall, new ActInGroup(_group, JoinCall, kind, target, content, IsPart: false, requestId));

        public void OnEnded()
        {
            if (_hasEnded) return;
            _hasEnded = true;
            // A null message tells the checkers that the client has ended.
            workload.Stage.RecordExchange(node, new ProgramTalked(this, What: null));
            _connection?.Close();
            workload.StartReplacementClient(random);
        }
    }
}
