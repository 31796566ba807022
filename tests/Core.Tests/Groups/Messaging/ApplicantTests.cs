using Ocf.Groups;
using Ocf.Kernel;
using static Ocf.Tests.Groups.GroupSteps;

namespace Ocf.Tests.Groups;

/// <summary>
/// A client waits to be let in while partitions meet that have made its group with different rules. The
/// client is on n1, the member that it has asked on n0, and the member whose rules win on n2.
/// </summary>
public sealed class ApplicantTests
{
    private static readonly GroupRules Asking = new(false, AsksMembers: true);
    private static readonly GroupRules Open = new(false, false, GroupQuorumRule.Cluster);
    private static readonly GroupRules Guarded = Open with { AsksMembers = true };

    [Fact]
    public void A_client_without_rules_comes_in_if_the_winning_rules_ask_no_member()
    {
        var apart = new Apart(winning: Open).Meet();
        Assert.Equal(["+winner", "+applicant"], apart.HeardByApplicant.Order().Reverse());
        Assert.Equal(["+winner", "+loser", "-Expelled", "+applicant"], apart.HeardByWinner);
    }

    /// <summary>Without partitions: the refusal has its place before the admission.</summary>
    [Fact]
    public void Only_the_first_answer_counts()
    {
        var cluster = Formed(1);
        var node = cluster.Nodes[0];
        var member = Join(node, "member", cluster, Asking);
        var applicant = Join(node, "applicant", cluster);
        var asked = node.Told<ClientAnswer>(member).OfType<GroupAsked>().Single().Program.Id;
        Act(node, member, GroupItemKind.Allowed, asked);
        Act(node, member, GroupItemKind.Refused, asked);
        cluster.RunSeconds(1);
        Assert.Equal(["+member", "+applicant"], Heard(node, applicant));
    }

    /// <summary>Without partitions: the only member that was asked lets another client in, and leaves.</summary>
    [Fact]
    public void A_client_asks_again_when_all_members_that_it_has_asked_are_gone()
    {
        var cluster = Formed(1);
        var node = cluster.Nodes[0];
        var first = Join(node, "first", cluster, Asking);
        Join(node, "applicant", cluster);
        var later = Join(node, "later", cluster);
        Act(node, first, GroupItemKind.Allowed, node.Told<ClientAnswer>(first).OfType<GroupAsked>().Last().Program.Id);
        cluster.RunSeconds(1);
        node.Raise(new CallEnded(first));
        cluster.RunSeconds(1);
        Assert.Equal("applicant", Assert.Single(node.Told<ClientAnswer>(later).OfType<GroupAsked>()).Program.Text);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_client_that_has_named_the_losing_rules_is_refused(bool doesWinnerAsk)
    {
        var apart = new Apart(doesWinnerAsk ? Guarded : Open, named: Asking).Meet();
        Assert.Equal([new SaidInGroup(GroupOutcome.OtherRules)], apart.ToldToApplicant);
        Assert.Equal(["+winner", "+loser", "-Expelled"], apart.HeardByWinner);
    }

    [Theory]
    [InlineData(GroupItemKind.Allowed)]
    [InlineData(GroupItemKind.Refused)]
    public void The_members_with_the_winning_rules_decide(GroupItemKind answer)
    {
        var apart = new Apart(Guarded).Meet();
        Assert.Empty(apart.ToldToApplicant);
        apart.Answer(node: 2, answer);
        apart.Cluster.RunSeconds(1);
        Assert.Equal(answer == GroupItemKind.Allowed, apart.HeardByWinner.Contains("+applicant"));
        if (answer == GroupItemKind.Allowed) Assert.Contains("+applicant", apart.HeardByApplicant);
        else Assert.Equal([new SaidInGroup(GroupOutcome.Refused)], apart.ToldToApplicant);
    }

    /// <summary>
    /// The losing member says yes at each moment around the meeting. An early yes makes a member that is put out. After
    /// a late one the client still waits, and the winning member can let it in.
    /// </summary>
    [Fact]
    public void The_yes_of_a_member_that_is_put_out_lets_no_client_in()
    {
        var step = TimeSpan.FromMicroseconds(250);
        var rehearsal = new Apart(Guarded).Cluster;
        var steps = 0;
        for (rehearsal.Heal(); rehearsal.Nodes[0].View?.Nodes.Count != 3; steps++) rehearsal.Run(step);
        var wasIn = new SortedSet<bool>();
        for (var moment = steps - 24; moment < steps + 12; moment++)
        {
            var apart = new Apart(Guarded);
            apart.Cluster.Heal();
            apart.Cluster.Run(step * moment);
            apart.Answer(node: 0, GroupItemKind.Allowed);
            apart.Cluster.RunSeconds(1);
            wasIn.Add(apart.ToldToApplicant is not []);
            if (apart.ToldToApplicant is [.., var last])
            {
                Assert.Equal(new SaidInGroup(GroupOutcome.OtherRules), last);
                continue;
            }

            apart.Answer(node: 2, GroupItemKind.Allowed);
            apart.Cluster.RunSeconds(1);
            Assert.Equal(["+winner", "+loser", "-Expelled", "+applicant"], apart.HeardByWinner);
        }

        Assert.Equal([false, true], wasIn);
    }

    /// <summary>The two partitions before they meet.</summary>
    private sealed class Apart
    {
        private readonly ClientCall[] _calls = new ClientCall[3];

        /// <param name="winning">The rules on n2.</param>
        /// <param name="named">The rules that the waiting client names.</param>
        public Apart(GroupRules winning, GroupRules named = default)
        {
            Cluster.Isolate(2);
            Cluster.RunSeconds(3);
            _calls[0] = Join(Cluster.Nodes[0], "loser", Cluster, Asking);
            _calls[2] = Join(Cluster.Nodes[2], "winner", Cluster, winning);
            _calls[1] = Join(Cluster.Nodes[1], "applicant", Cluster, named);
        }

        public MiniCluster Cluster { get; } = Formed(3);

        public ClientAnswer[] ToldToApplicant => [.. Cluster.Nodes[1].Told<ClientAnswer>(_calls[1])];

        public string[] HeardByApplicant => Heard(Cluster.Nodes[1], _calls[1]);

        public string[] HeardByWinner => Heard(Cluster.Nodes[2], _calls[2]);

        public Apart Meet()
        {
            Cluster.Heal();
            Cluster.RunSeconds(5);
            return this;
        }

        /// <summary>The member on that node answers. It must have been asked.</summary>
        public void Answer(int node, GroupItemKind answer)
        {
            var asked = Cluster.Nodes[node].Told<ClientAnswer>(_calls[node]).OfType<GroupAsked>().Last();
            Act(Cluster.Nodes[node], _calls[node], answer, asked.Program.Id);
        }
    }
}
