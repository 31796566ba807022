using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload of clients that join process groups, send messages for a while, and then leave or die. MODEL: each client
/// runs on a node whose daemon is running, and ends with that daemon. It checks that it receives each of its own
/// messages once and in order. It also replicates its group's state (<see cref="GroupReplica"/>), and occasionally
/// expels another member. Some messages are long, and are sent in parts with a pause between them.
/// </summary>
internal sealed class GroupWorkload(IClientStage stage, Workload workload) : ClientWorkload(stage, workload)
{
    // The state that all replicas must have after each message.
    private readonly Dictionary<HeardInGroup, ulong> _states = [];
    private readonly MessageOrderJudge _order = new(stage.ReportWrongAnswer);
    private ulong _replicas;

    protected override void BeginOn(NodeId node, RandomSource random) =>
        new Member(this, node, random).Join($"g{random.Below(Keys)}");

    private ulong NextNumber() => ++_replicas;

    /// <summary>Records the first replica's state after an event, and compares later replicas with it.</summary>
    private bool IsSame(HeardInGroup heard, ulong state) =>
        _states.TryAdd(heard, state) || _states[heard] == state;

    /// <summary>One client, which is a member of one process group.</summary>
    private sealed class Member(GroupWorkload workload, NodeId node, RandomSource random) : IWorkingClient
    {
        /// <summary>
        /// The number of the call that joins the group. Later requests use it to name the membership.
        /// </summary>
        private const ulong Place = 1;

        private IClientLink? _link;
        private ulong _call = Place;
        private string _group = "";
        private long _left = 1 + random.Below(20);
        private int _sentCount;
        private int _receivedCount;
        private readonly List<ProgramCall> _others = [];
        private readonly GroupReplica _replica = new(workload.NextNumber(), workload.IsSame);
        private readonly LongMessageJudge _long = new(workload.Stage.ReportWrongAnswer);
        private int _parts;

        // This client's id in the group; null until it has seen its own join.
        private ProgramCall? _self;

        // The latest transitional view, which lists the nodes that stay together.
        private GroupViewEnds? _ends;
        private MessageTold? _last;
        private bool _isOver;

        public void Join(string group)
        {
            _group = group;
            _link = workload.Stage.Connect(node, this);
            // Some clients specify no rules, so separate partitions may create the same group with different rules.
            var groupRules = group == "g1"
                ? new GroupRules(IsClosed: false, AsksMembers: false, GroupQuorumRule.LastView)
                : new GroupRules(IsClosed: true, AsksMembers: false);
            var rules = _link.Session % 4 == 0 ? default : groupRules;
            var join = new JoinGroup(group, $"{_link.Session}", IsMember: true, rules, KeepsState: true);
            workload.Stage.Note(node, new ProgramTalked(this, join));
            _link.Ask(Place, join);
            workload.Work(this, random);
        }

        /// <summary>Sends the next message, or ends the client once it has sent enough.</summary>
        public void OnWake()
        {
            if (_isOver) return;
            var isFinished = _left == 0;
            _left--;
            if (isFinished)
            {
                _link?.End(Place, hasDied: random.Below(2) == 0);
                Ended();
                return;
            }

            if (_others.Count > 0 && random.Below(20) == 0)
                Act(GroupItemKind.Expelled, _others[(int)random.Below(_others.Count)], content: default);
            var isInLongMessage = _parts % LongMessageJudge.Parts > 0;
            var say = isInLongMessage || random.Below(6) == 0 ? NextPart() : NextMessages();
            _link?.Ask(++_call, say);
            workload.Work(this, random);
        }

        private SayInGroup NextMessages()
        {
            var messages = new Payload[1 + random.Below(3)];
            for (var i = 0; i < messages.Length; i++) messages[i] = new Payload(BitConverter.GetBytes(++_sentCount));
            return new SayInGroup(_group, Place, messages, IsSafe: random.Below(5) == 0, IsPart: false);
        }

        /// <summary>
        /// Returns the next part of a long message. Long messages are numbered separately, with negative numbers,
        /// because a new view may drop those that need quorum.
        /// </summary>
        private SayInGroup NextPart()
        {
            var (message, place) = Math.DivRem(_parts, LongMessageJudge.Parts);
            _parts++;
            return new SayInGroup(
                _group, Place, [LongMessageJudge.PartOf(-1 - message, place)], IsSafe: message % 4 == 2,
                IsPart: place < LongMessageJudge.Parts - 1, NeedsQuorum: message % 2 == 0);
        }

        public void OnAnswer(ClientAnswer answer, bool isLast)
        {
            var stage = workload.Stage;
            if (answer is GroupChanged or GroupQuorumTold) stage.Note(node, new ProgramTalked(this, answer));
            answer = _long.Receive(answer);
            if (answer is GroupChanged changed)
            {
                foreach (var joined in changed.Joined)
                {
                    // A client recognizes itself by its node, and by the session number that it gave as its text.
                    var isSelf = joined.Node == stage.Cluster.NameOf(node) && joined.Text == $"{_link?.Session}";
                    if (isSelf) _self ??= joined.Id;
                    else _others.Add(joined.Id);
                }

                foreach (var (gone, reason) in changed.Gone)
                {
                    _others.Remove(gone);
                    // A member may be lost with its node only after a transitional view without that node.
                    if (reason == GoneReason.NodeGone && _ends?.Together.Contains(gone.Node) != false)
                        stage.ReportWrongAnswer("a member goes with its node, and no transitional view has said so");
                }
            }
            else if (answer is GroupViewEnds ends)
            {
                _ends = ends;
            }
            else if (answer is GroupStateTold { Step: GroupStateStep.Wanted, Member: var joiner } wanted)
            {
                Act(GroupItemKind.StateGiven, joiner, _replica.Content, wanted.Request);
            }
            else if (answer is SaidInGroup { Outcome: GroupOutcome.Expelled or GroupOutcome.OtherRules })
            {
                Ended();
            }
            else if (answer is GroupSaid delivered)
            {
                for (var i = 0; i < delivered.Messages.Count; i++) Receive(delivered.Messages[i]);
            }

            if (!_replica.Receive(answer))
                stage.ReportWrongAnswer("a client has another state of its group than others have");
        }

        private void Receive(MessageTold message)
        {
            workload._order.Receive(message, ref _last);
            if (message.IsRest || message.From != _self) return;
            _receivedCount++;
            if (BitConverter.ToInt32(message.Content.Bytes.Span) != _receivedCount)
                workload.Stage.ReportWrongAnswer("a client does not hear what it has said itself, once and in order");
        }

        private void Act(GroupItemKind kind, ProgramCall to, Payload content, ulong about = 0) =>
            _link?.Ask(++_call, new ActInGroup(_group, Place, kind, to, content, IsPart: false, about));

        public void Ended()
        {
            if (_isOver) return;
            _isOver = true;
            // A null message tells the checkers that the client has ended.
            workload.Stage.Note(node, new ProgramTalked(this, What: null));
            _link?.Close();
            workload.BeginAnother(random);
        }
    }
}
