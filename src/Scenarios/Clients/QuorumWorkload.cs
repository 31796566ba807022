using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload that tests the quorum rules of process groups. Its clients only join groups, and send no messages. Each
/// group has its normal rules, but a few clients ask for none or for those of another group. Separate partitions can
/// therefore create the same group with different rules. Members admit every client that asks to join.
/// </summary>
internal sealed class QuorumWorkload(IClientEnvironment stage, Workload workload) : ClientWorkload(stage, workload)
{
    private static readonly GroupRules[] Rules =
    [
        new(IsClosed: false, AsksMembers: false, GroupQuorumRule.LastView),
        new(IsClosed: false, AsksMembers: true, GroupQuorumRule.Majority),
        new(IsClosed: false, AsksMembers: true, GroupQuorumRule.LastView, NeedsCluster: true),
        new(IsClosed: false, AsksMembers: false, GroupQuorumRule.Cluster),
    ];

    protected override void StartClient(NodeId node, RandomSource random)
    {
        var group = random.Below(KeyCount);
        // One client in twelve specifies no rules, and one in twelve those of the next group.
        var rules = random.Below(12) switch
        {
            0 => default,
            1 => Rules[(group + 1) % Rules.Length],
            _ => Rules[group % Rules.Length],
        };
        var join = new JoinGroup($"{Id}/{group}", Text: "", IsMember: true, rules);
        new Member(this, node, random, join.Group).Start(join);
    }

    private sealed class Member(QuorumWorkload workload, NodeId node, RandomSource random, string group)
        : CheckedClient(workload, node, random)
    {
        protected override void OnTurn()
        {
            // The client does nothing, because only its membership matters.
        }

        protected override void Receive(ClientAnswer answer)
        {
            if (answer is GroupAsked admissionRequest)
            {
                // Admit the client that asks to join. FirstCall is the call by which this member itself joined.
                Send(new ActInGroup(
                    group, FirstCall, GroupItemKind.Allowed, admissionRequest.Program.Id, Content: default,
                    IsPart: false));
            }
            else if (answer is SaidInGroup { Outcome: GroupOutcome.OtherRules })
            {
                // The group has other rules than this client asked for. End the client, so that a new one replaces it.
                OnEnded();
            }
        }
    }
}
