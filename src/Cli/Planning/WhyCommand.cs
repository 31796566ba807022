using System.CommandLine;
using System.Globalization;
using Ocf.Changes;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary><c>ocf why</c>: explains why a resource runs where it does, or why it does not run.</summary>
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
            Description = "Show when it was started, stopped and moved, and why (for administrators)",
        };
        var socket = LocalNode.SocketOption();
        resource.CompleteResources();
        node.CompleteNodes();
        var command = new Command("why", "Explain why a resource runs where it does, or does not run")
        {
            resource, node, history, socket,
        };
        command.SetAction(async (parsed, stop) =>
        {
            // The node may be given as "NODE" or as "on NODE".
            var nodeWords = parsed.GetValue(node) ?? [];
            var namesTwoNodes = nodeWords is [not "on", _];
            if (namesTwoNodes)
                throw new CommandFailure(ExitCode.Usage, "name one node, as in 'ocf why vip on alice'");
            var id = parsed.GetRequiredValue(resource);
            var nodeFilter = nodeWords.LastOrDefault();
            // The history needs no explanation of the placement, and an empty id requests none.
            var idToExplain = parsed.GetValue(history) ? "" : id;
            var status = await LocalNode.StatusWithFactsAsync(parsed.GetValue(socket), idToExplain, stop);
            var resolved = status.ResolveCloneName(id);
            if (resolved != id)
            {
                // The name was a pcs-style clone name, so request the explanation again with the real id.
                id = resolved;
                if (idToExplain != "") status = await LocalNode.StatusWithFactsAsync(parsed.GetValue(socket), id, stop);
            }

            if (nodeFilter is not null) nodeFilter = status.NormalizeNodeName(nodeFilter);
            if (nodeFilter is not null && status.Nodes.All(each => each.Name != nodeFilter))
                throw new CommandFailure(ExitCode.NoSuchObject, $"there is no node '{nodeFilter}'");
            if (!status.Resources.Any(each => each.Id == id || each.Group == id))
                throw new CommandFailure(ExitCode.NoSuchObject, $"there is no resource or group '{id}'");
            if (parsed.GetValue(history))
                return await ClientCommand.RunAsync(
                    () => WriteHistoryAsync(parsed.GetValue(socket), status, id, nodeFilter, terminal.Output), stop);
            Write(status, id, nodeFilter, terminal.Output);
            return ExitCode.Success;
        });
        return command;
    }

    /// <summary>
    /// Prints the explanation for a resource or group. If <paramref name="nodeFilter"/> is not null, the lines about
    /// other nodes are left out.
    /// </summary>
    public static void Write(ClusterStatus status, string subject, string? nodeFilter, TextWriter writer)
    {
        var resource = status.Resources.First(each => each.IsPartOf(subject));
        var groupId = resource.Group;
        var localNode = status.Details.Node;
        var members = status.Resources.Where(each => each.Group == groupId).ToList();
        WriteDisabled(status, groupId, members, writer);

        if (!resource.IsDisabled) WriteWait(status, resource, listsAllNodes: nodeFilter is null, writer);
        // Mention any procedure (an operator command with several steps) that is still running.
        foreach (var notice in status.Facts.Notices)
            if (notice.IsOfKind(ProcedureDriver.UnderWayFinding) || notice.IsOfKind(ProcedureDriver.FinishingFinding))
                writer.WriteLine(notice.Sentence);
        // Places has one entry for each node, which says why the resource does or does not run there.
        if (status.Details.Places.Count == 0)
        {
            writer.WriteLine(
                $"{localNode} cannot explain the placement, because it has no quorum or has not heard from all online "
                + "nodes; see 'ocf status'");
            return;
        }

        foreach (var place in status.Details.Places)
            if (nodeFilter is null || nodeFilter == place.Node)
                writer.WriteLine($"{place.Node} {place.Text}{FormatScoreSuffix(place.Score)}");
    }

    /// <summary>Prints which of a group and its members are disabled, and how to enable them.</summary>
    private static void WriteDisabled(
        ClusterStatus status, string groupId, List<ResourceSummary> members, TextWriter writer)
    {
        var groupAndMemberIds = members.Select(each => each.Id).Prepend(groupId);
        var disabled = status.Facts.Disabled.Intersect(groupAndMemberIds).ToList();
        foreach (var name in disabled)
            writer.WriteLine($"{name} is disabled: 'ocf resource enable {name}' "
                + (disabled.Count == 1 ? "lets it run" : "ends that"));

        // A node of an earlier release sends no list of what is disabled, but only a flag for each resource. Disabling
        // a group sets the flag of its first member, so that flag may mean either the member or the group.
        var firstDisabled = members.FindIndex(each => each.IsDisabled);
        if (disabled.Count == 0 && firstDisabled >= 0)
        {
            var name = members[firstDisabled].Id;
            var mayBeWholeGroup = firstDisabled == 0 && name != groupId;
            var caveat = mayBeWholeGroup ? $", unless its group {groupId} is disabled" : "";
            writer.WriteLine($"{name} is disabled: 'ocf resource enable {name}' lets it run{caveat}");
        }
    }

    /// <summary>Prints what the resource is waiting for, and the commands that end the wait.</summary>
    private static void WriteWait(ClusterStatus status, ResourceSummary resource, bool listsAllNodes, TextWriter writer)
    {
        var waits = status.Details.Waits;
        var wait = waits.FirstOrDefault(each => each.Subject == resource.Group);
        // The obstacle is why the resource cannot reach its desired state. It is empty if there is none.
        var reason = resource.Obstacle == "" ? wait?.Reason : resource.Obstacle;
        if (reason is null) return;
        writer.WriteLine($"{resource.Group}: {(listsAllNodes ? RemoveNodeExplanations(reason, status) : reason)}");
        // A cluster-wide wait applies to every resource that it blocks.
        wait ??= waits.FirstOrDefault(each => each.Subject == WaitSummary.ClusterSubject);
        // Leave out the advice to run 'ocf why', which is this command.
        foreach (var remedy in (wait?.Remedies ?? []).Except([Waits.AdviseWhyCommand(resource.Group).Remedy]))
            writer.WriteLine($"  {StatusText.Format(remedy)}");
    }

    /// <summary>
    /// Removes the per-node explanations from the reason, because each node gets a line of its own afterwards.
    /// </summary>
    private static string RemoveNodeExplanations(string reason, ClusterStatus status)
    {
        if (status.Details.Places.Count == 0) return reason;
        var places = string.Join("; ", status.Details.Places.Select(place => $"{place.Node} {place.Text}"));
        return reason.Replace($"{places}; ", "").Replace($": {places}", "");
    }

    /// <summary>
    /// Prints the starts, stops and moves that the cluster has recorded in its replicated state. Each recorded line has
    /// the form "SECONDS ID ACTION NODE REASON", with the time in seconds since 1970.
    /// </summary>
    private static async Task<int> WriteHistoryAsync(
        string? socket, ClusterStatus status, string subject, string? nodeFilter, TextWriter writer)
    {
        using var timeout = new CancellationTokenSource(LocalNode.Timeout);
        var entries = await new Cluster(LocalNode.ResolveSocketPath(socket)).State
            .ListAsync(StateTopic.PrefixOf(ResourceHistory.Key), timeout.Token);
        var resourceIds = status.Resources.Where(each => each.IsPartOf(subject)).Select(each => each.Id).ToHashSet();
        var lines = new List<string>();
        foreach (var historyLine in entries.SelectMany(entry => entry.Value.Split('\n')))
        {
            if (historyLine.Split(' ', 5) is not [var date, var id, var action, var node, var reason]) continue;
            if (!uint.TryParse(date, CultureInfo.InvariantCulture, out var seconds)) continue;
            if (resourceIds.Contains(id) && (nodeFilter is null || nodeFilter == node))
                lines.Add($"{DateTimeOffset.FromUnixTimeSeconds(seconds):u} {action} {id} on {node}: {reason}");
        }

        foreach (var line in lines.DefaultIfEmpty($"the cluster has no record of starting or stopping {subject}"))
            writer.WriteLine(line);
        return ExitCode.Success;
    }

    private static string FormatScoreSuffix(int? score) => score switch
    {
        null => "",
        >= Resources.Score.Infinity => ", score INFINITY",
        _ => string.Create(CultureInfo.InvariantCulture, $", score {score}"),
    };
}
