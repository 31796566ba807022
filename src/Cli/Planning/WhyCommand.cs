using System.CommandLine;
using System.Globalization;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary><c>ocf why</c>: why a resource runs where it runs, or does not run.</summary>
internal static class WhyCommand
{
    public static Command Create(Terminal terminal)
    {
        var resource = new Argument<string>("RESOURCE") { Description = "Its id, or that of its group" };
        var node = new Argument<string[]>("NODE")
        {
            Description = "Only why it runs there, or does not; 'on NODE' means the same",
            Arity = new ArgumentArity(0, 2),
        };
        var history = new Option<bool>("--history")
        {
            Description = "Say when it was started, stopped and moved, and why (for administrators)",
        };
        var socket = LocalNode.SocketOption();
        resource.CompleteResources();
        node.CompleteNodes();
        var command = new Command("why", "Say why a resource runs where it does, or does not run")
        {
            resource, node, history, socket,
        };
        command.SetAction(async (parsed, stop) =>
        {
            var place = parsed.GetValue(node) ?? [];
            if (place is [not "on", _])
                throw new CommandFailure(ExitCode.Usage, "name one node, as in 'ocf why vip on alice'");
            var asked = new ControlRequest("status", place.LastOrDefault(), parsed.GetValue(resource));
            var answer = LocalNode.Ask(parsed.GetValue(socket), asked);
            if (answer.Status is not { } status)
                throw new CommandFailure(ExitCode.NoSuchObject, answer.Error ?? "the node told no status");
            if (parsed.GetValue(history))
                return await ClientCommand.RunAsync(
                    () => WriteHistoryAsync(parsed.GetValue(socket), status, asked, terminal.Output), stop);
            Write(status, asked, terminal.Output);
            return ExitCode.Success;
        });
        return command;
    }

    public static void Write(NodeStatus status, ControlRequest asked, TextWriter writer)
    {
        var id = status.Resources.FirstOrDefault(each => each.Id == asked.Resource)?.Group is { Length: > 0 } group
            ? group
            : asked.Resource;
        var known = status.Groups.FirstOrDefault(each => each.Id == id);
        if (known is { Disabled: true }) writer.WriteLine($"{id} is disabled: 'ocf resource enable {id}' lets it run");
        else if (known is { Obstacle: not "" }) writer.WriteLine($"{id}: {known.Obstacle}");
        if (status.Places.Count == 0)
        {
            writer.WriteLine($"{status.Node} does not know the other members, or is in a partition without quorum");
            return;
        }

        foreach (var place in status.Places)
            if (asked.Node is null || asked.Node == place.Node)
                writer.WriteLine($"{place.Node} {place.Text}{Score(place.Score)}");
    }

    private static async Task<int> WriteHistoryAsync(
        string? socket, NodeStatus status, ControlRequest asked, TextWriter writer)
    {
        using var patience = new CancellationTokenSource(LocalNode.Patience);
        var entries = await new Cluster(LocalNode.PathOf(socket)).State
            .ListAsync(StateTopic.PrefixOf(ResourceHistory.Key), patience.Token);
        var meant = status.Resources.Where(each => each.Id == asked.Resource || each.Group == asked.Resource)
            .Select(each => each.Id).ToHashSet();
        var lines = new List<string>();
        foreach (var order in entries.SelectMany(entry => entry.Value.Split('\n')))
            if (order.Split(' ', 5) is [var date, var id, var action, var node, var reason]
                && uint.TryParse(date, CultureInfo.InvariantCulture, out var seconds)
                && meant.Contains(id) && (asked.Node ?? node) == node)
                lines.Add($"{DateTimeOffset.FromUnixTimeSeconds(seconds):u} {action} {id} on {node}: {reason}");
        foreach (var line in lines.DefaultIfEmpty("the cluster remembers no order about it"))
            writer.WriteLine(line);
        return ExitCode.Success;
    }

    private static string Score(int? score) => score switch
    {
        null => "",
        >= Resources.Score.Infinity => ", score INFINITY",
        _ => string.Create(CultureInfo.InvariantCulture, $", score {score}"),
    };
}
