using System.Text;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Tests.Groups;

/// <summary>What clients on the nodes of a <see cref="MiniCluster"/> do in the group "g", and hear there.</summary>
internal static class GroupSteps
{
    public static GroupStateStep[] Steps(MiniNode node, ClientCall call) =>
        [.. node.Told<ClientAnswer>(call).OfType<GroupStateTold>().Select(told => told.Step)];

    public static ClientCall Join(MiniNode node, string text) =>
        StateClients.Ask(node, call => new JoinGroup("g", text, IsMember: true) { Call = call });

    public static ClientCall Join(
        MiniNode node, string text, MiniCluster cluster, GroupRules rules = default, bool keepsState = false)
    {
        var call = StateClients.Ask(
            node, call => new JoinGroup("g", text, IsMember: true, rules, keepsState) { Call = call });
        cluster.RunSeconds(1);
        return call;
    }

    public static void Act(
        MiniNode node, ClientCall member, GroupItemKind kind, ProgramCall to, string text = "", ulong about = 0) =>
        node.Raise(new ActInGroup("g", member.Number, kind, to, new(Encoding.UTF8.GetBytes(text)), false, about)
        {
            Call = member with { Number = member.Number + 1 },
        });

    public static GroupOutcome Outcome(MiniNode node, ClientCall call, MiniCluster cluster)
    {
        cluster.RunSeconds(1);
        return node.Told<ClientAnswer>(call).OfType<SaidInGroup>().Single().Outcome;
    }

    public static ClientCall Send(MiniNode node, string text, bool isSafe = false) => StateClients.Ask(
        node, call => new SayInGroup("g", 0, [new Payload(Encoding.UTF8.GetBytes(text))], isSafe, false)
        {
            Call = call,
        });

    public static string[] Heard(MiniNode node, ClientCall call) =>
    [
        .. node.Answers.Where(each => each.Call == call).SelectMany(each => each.Answer switch
        {
            GroupChanged changed => changed.Joined.Select(joined => $"+{joined.Text}")
                .Concat(changed.Gone.Select(gone => $"-{gone.Reason}")),
            GroupSaid said => said.Messages.Select(message => Encoding.UTF8.GetString(message.Content.Bytes.Span)),
            _ => [],
        }),
    ];

    public static MiniCluster Formed(int nodes)
    {
        var cluster = new MiniCluster(nodes).BootAll();
        cluster.RunSeconds(5);
        return cluster;
    }
}
