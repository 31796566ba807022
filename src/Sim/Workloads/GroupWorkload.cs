using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Programs on the nodes that join groups, speak there for a while, and leave or die. MODEL: each is on a node whose
/// daemon runs, and ends with it. It counts its own messages as it hears them: each must come back once, in order. It
/// also keeps the state of its group (<see cref="GroupReplica"/>), and now and then sends another member away. Some
/// messages are long ones, whose parts are a pause apart.
/// </summary>
internal sealed class GroupWorkload(World world, Workload workload) : ProgramWorkload(world, workload)
{
    // The state of all replicas after each message.
    private readonly Dictionary<HeardInGroup, ulong> _states = [];
    private ulong _replicas;

    protected override void BeginOn(SimNode node, Dice dice) =>
        new Member(this, node, dice).Join($"g{dice.Below(Keys)}");

    private ulong NextNumber() => ++_replicas;

    private bool IsSame(HeardInGroup heard, ulong state) =>
        _states.TryAdd(heard, state) || _states[heard] == state;

    private sealed class Member(GroupWorkload workload, SimNode node, Dice dice) : IWorkingProgram
    {
        private ClientCall _call;
        private string _group = "";
        private long _left = 1 + dice.Below(20);
        private int _said;
        private int _heard;
        private readonly List<ProgramCall> _others = [];
        private readonly GroupReplica _replica = new(workload.NextNumber(), workload.IsSame);
        private readonly LongMessageJudge _long = new(workload.World.BlameAnswer);
        private int _parts;
        private ProgramCall? _self;
        private GroupViewEnds? _ends;
        private bool _isOver;

        public void Join(string group)
        {
            _group = group;
            _call = node.Programs.Connect(this);
            var text = $"{_call.Session}";
            var rules = new GroupRules(false, false, group == "g1" ? GroupQuorumRule.LastView : GroupQuorumRule.None);
            var join = new JoinGroup(group, text, true, rules, KeepsState: true) { Call = _call };
            node.Schedule(0, NodeInput.Command, 0, join);
            workload.Work(this, dice);
        }

        /// <summary>Says something, or has said enough.</summary>
        public void GoOn()
        {
            if (_isOver) return;
            if (_left-- == 0)
            {
                node.Schedule(0, NodeInput.Command, 0, new CallEnded(_call, HasDied: dice.Below(2) == 0));
                node.Programs.Disconnect(_call);
                Ended();
                return;
            }

            if (_others.Count > 0 && dice.Below(20) == 0)
                Act(GroupItemKind.Expelled, _others[(int)dice.Below(_others.Count)], default);
            var say = _parts % LongMessageJudge.Parts > 0 || dice.Below(6) == 0 ? NextPart() : NextMessages();
            // The second call of the same program: nothing waits for its answer.
            node.Schedule(0, NodeInput.Command, 0, say with { Call = _call with { Number = _call.Number + 1 } });
            workload.Work(this, dice);
        }

        private SayInGroup NextMessages()
        {
            var messages = new Payload[1 + dice.Below(3)];
            for (var i = 0; i < messages.Length; i++) messages[i] = new Payload(BitConverter.GetBytes(++_said));
            return new SayInGroup(_group, _call.Number, messages, IsSafe: dice.Below(5) == 0, IsPart: false);
        }

        /// <summary>Long messages have negative numbers, since a new view may drop those that need quorum.</summary>
        private SayInGroup NextPart()
        {
            var (message, place) = Math.DivRem(_parts++, LongMessageJudge.Parts);
            return new SayInGroup(
                _group, _call.Number, [LongMessageJudge.PartOf(-1 - message, place)], IsSafe: false,
                IsPart: place < LongMessageJudge.Parts - 1, NeedsQuorum: message % 2 == 0);
        }

        public void Told(ClientAnswer answer, bool isLast)
        {
            var world = workload.World;
            answer = _long.Hear(answer);
            if (answer is GroupChanged changed)
            {
                foreach (var joined in changed.Joined)
                    if (joined.Node == world.Configuration.NameOf(node.Id) && joined.Text == $"{_call.Session}")
                        _self ??= joined.Id;
                    else _others.Add(joined.Id);
                foreach (var (gone, reason) in changed.Gone)
                {
                    _others.Remove(gone);
                    if (reason == GoneReason.NodeGone && _ends?.Together.Contains(gone.Node) != false)
                        world.BlameAnswer("a member goes with its node, and no transitional view has said so");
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
            else if (answer is SaidInGroup { Outcome: GroupOutcome.Expelled })
            {
                node.Programs.Disconnect(_call);
                Ended();
            }
            else if (answer is GroupSaid said)
            {
                for (var i = 0; i < said.Messages.Count; i++)
                    if (said.Messages[i] is { IsRest: false } message && message.From == _self
                        && BitConverter.ToInt32(message.Content.Bytes.Span) != ++_heard)
                        world.BlameAnswer("a program does not hear what it has said itself, once and in order");
            }

            if (!_replica.Hear(answer)) world.BlameAnswer("a program has another state of its group than others have");
        }

        private void Act(GroupItemKind kind, ProgramCall to, Payload content, ulong about = 0) => node.Schedule(
            0, NodeInput.Command, 0,
            new ActInGroup(_group, _call.Number, kind, to, content, IsPart: false, about)
            {
                Call = _call with { Number = _call.Number + 1 },
            });

        public void Ended()
        {
            if (_isOver) return;
            _isOver = true;
            workload.BeginAnother(dice);
        }
    }
}
