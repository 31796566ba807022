using System.CommandLine;
using Ocf.Client;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf group</c>: lists and joins process groups, and sends and prints their messages (paper 4.3.1 and 4.3.3).
/// </summary>
internal static class GroupCommand
{
    public static Command Create(Terminal terminal)
    {
        var group = new Argument<string>("GROUP") { Description = "Its name" };
        var text = new Argument<string>("TEXT") { Description = "The message" };
        return new Command("group", "List, join and send to process groups")
        {
            ClientCommand.Create("list", "Print the groups and how many members they have", arguments: [],
                async (_, cluster, stop) =>
                {
                    foreach (var (name, members) in await cluster.ListGroupsAsync(stop))
                        terminal.Output.WriteLine($"{name}: {HumanFormat.Count(members, "member")}");
                }),
            CreateJoinCommand(group, terminal),
            ClientCommand.CreateLongRunning("cat", "Print what happens in a group, without being a member", [group],
                async (parsed, cluster, stop) => await PrintAsync(
                    await cluster.ListenAsync(parsed.GetRequiredValue(group), stop), terminal, stop)),
            ClientCommand.Create("send", "Send a message to a group", [group, text], async (parsed, cluster, stop) =>
            {
                await using var connection = await cluster.ListenAsync(parsed.GetRequiredValue(group), stop);
                await connection.SendAsync(parsed.GetRequiredValue(text));
            }),
            TestbedCommand.Create(terminal, "group bench", "Measure how many messages a second the nodes can carry"),
            TestbedCommand.Create(terminal, "group report", "Write table and plot of what 'bench' has measured"),
        };
    }

    private static Command CreateJoinCommand(Argument<string> group, Terminal terminal)
    {
        var memberText = new Argument<string>("TEXT")
        {
            Description = "A description for the other members",
            Arity = ArgumentArity.ZeroOrOne,
            DefaultValueFactory = _ => "",
        };
        var onExpel = ExpelOption.Create();
        return ClientCommand.CreateLongRunning(
            "join", "Be a member until the command is stopped, and print what happens", [group, memberText],
            async (parsed, cluster, stop) =>
            {
                var name = parsed.GetRequiredValue(group);
                var text = parsed.GetRequiredValue(memberText);
                var connection = await cluster.JoinAsync(name, text, stop);
                await ExpelOption.WatchAsync(PrintAsync(connection, terminal, stop), parsed.GetValue(onExpel), stop);
                return ExitCode.Success;
            }).With(onExpel);
    }

    private static async Task<int> PrintAsync(Group connection, Terminal terminal, CancellationToken stop)
    {
        await using (connection)
        {
            await foreach (var groupEvent in connection.ReadAsync(stop))
            {
                terminal.Output.WriteLine(groupEvent switch
                {
                    GroupMessage { From: { } from } message => $"{NameOf(from)}: {message.Text}",
                    GroupMessage message => $"(no member): {message.Text}",
                    GroupMembers members => $"members: {string.Join(", ", members.Members.Select(NameOf))}",
                    GroupTransition transition =>
                        $"going on together: {string.Join(", ", transition.Together.Select(NameOf))}",
                    GroupQuorumChanged quorum => quorum.HasQuorum ? "the group has quorum" : "the group has no quorum",
                    GroupApplication application => $"wants to join: {NameOf(application.Program)}",
                    _ => $"{groupEvent}",
                });
                terminal.Output.Flush();
            }
        }

        return ExitCode.Success;
    }

    private static string NameOf(GroupMember member) =>
        member.Text == "" ? member.Node : $"{member.Text} on {member.Node}";
}
