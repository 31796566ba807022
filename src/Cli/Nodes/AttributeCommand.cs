using System.CommandLine;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf node attribute</c>: shows, sets and removes the node attributes that resource agents and operators use.
/// </summary>
internal static class AttributeCommand
{
    public static Command Create(Terminal terminal)
    {
        var name = new Argument<string?>("NAME")
        {
            Description = "The attribute (default: all of the node)",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var value = new Argument<string?>("VALUE")
        {
            Description = "The new value",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var node = new Option<string?>("--node") { Description = "Which node (default: the one asked)" };
        var transient = new Option<bool>("--until-boot")
        {
            Description = "Only until the machine boots or the node leaves the cluster",
        };
        var remove = new Option<bool>("--remove") { Description = "Remove the attribute" };
        var dryRun = ChangeCommand.DryRunOption();
        node.CompleteNodes();
        var command = ClientCommand.Create(
            "attribute", "Show or set node attributes", [name, value], async (parsed, cluster, stop) =>
            {
                // The owner is the node that has the attribute: the one given by --node, or else the local node.
                var owner = parsed.GetValue(node) is { } nodeName
                    ? (await LocalNode.StatusAsync(parsed.GetValue<string?>("--socket"), stop))
                        .NormalizeNodeName(nodeName)
                    : (await cluster.GetMembershipAsync(stop)).Node;
                var scope = parsed.GetValue(transient) ? AttributeName.Transient : AttributeName.Permanent;
                var attribute = new AttributeName(scope, owner, parsed.GetValue(name) ?? "");
                var newValue = parsed.GetValue(value);
                if (parsed.GetValue(node) is null && newValue?.Split('=', 2) is [var key, var text])
                    await RejectPcsSyntaxAsync(attribute.Name, key, text, parsed.GetValue<string?>("--socket"), stop);
                var isChange = newValue is not null || parsed.GetValue(remove);
                if (parsed.GetValue(dryRun) && isChange)
                {
                    var label = $"attribute {attribute.Name} of {owner}";
                    var preview = await new DryRunRunner(label, parsed.GetValue<string?>("--socket"), terminal, stop)
                        .GetAsync(new PreviewAttribute(RequireValid(attribute).Key, newValue));
                    DryRunRunner.Print(label, preview, terminal);
                }
                else if (newValue is not null)
                    await cluster.State.SetAsync(RequireValid(attribute).Key, newValue, stop);
                else if (parsed.GetValue(remove))
                    await cluster.State.RemoveAsync(RequireValid(attribute).Key, stop);
                else
                    await ShowAsync(cluster, attribute, terminal, stop);
            });
        return command.With(node, transient, remove, dryRun);
    }

    /// <summary>
    /// Fails if the arguments follow the syntax of pcs, <c>NODE NAME=VALUE</c>. Here that would set an attribute that
    /// is named after the node.
    /// </summary>
    private static async Task RejectPcsSyntaxAsync(
        string firstWord, string name, string value, string? socket, CancellationToken stop)
    {
        var status = await LocalNode.StatusAsync(socket, stop);
        if (status.Nodes.Any(each => each.Name == status.NormalizeNodeName(firstWord)))
            throw new CommandFailure(
                ExitCode.Usage,
                $"'{firstWord}' is a node; type 'ocf node attribute {name} {value} --node {firstWord}'");
    }

    private static AttributeName RequireValid(AttributeName name) => name.IsValid
        ? name
        : throw new CommandFailure(ExitCode.Usage, "the name of an attribute is not empty, and has no '/'");

    /// <summary>
    /// Prints one attribute, or all of the node's if the name is empty. A value in the cluster's state hides one of the
    /// same name in the cluster file.
    /// </summary>
    private static async Task ShowAsync(
        Cluster cluster, AttributeName attribute, Terminal terminal, CancellationToken stop)
    {
        // Showing changes nothing, which the report of a --dry-run must say.
        terminal.DryRun.WouldChange = false;
        var showsAll = attribute.Name == "";
        var printedNames = new HashSet<string>();
        foreach (var entry in await cluster.State.ListAsync(AttributeName.Prefix, stop))
        {
            if (AttributeName.Of(entry.Key) is not { } name || name.Owner != attribute.Owner) continue;
            // Other scopes hold attributes that are not a node's, such as the states of tickets.
            if (name.Scope is not (AttributeName.Transient or AttributeName.Permanent)) continue;
            if (!showsAll && name.Name != attribute.Name) continue;
            printedNames.Add(name.Name);
            var lifetimeNote = name.Scope == AttributeName.Transient ? " (until boot)" : "";
            terminal.Output.WriteLine(showsAll ? $"{name.Name} = {entry.Value}{lifetimeNote}" : entry.Value);
        }

        var running = await cluster.Configuration.GetAsync(stop);
        var nodes = Scenarios.ClusterFileReader.Read(running.File, fileName: "").Value?.Cluster.Nodes ?? [];
        var fileAttributes = nodes.Where(each => each.Name == attribute.Owner).SelectMany(each => each.Attributes);
        foreach (var (name, value) in fileAttributes)
        {
            if (!showsAll && name != attribute.Name) continue;
            var isFirstValue = printedNames.Add(name);
            if (isFirstValue) terminal.Output.WriteLine(showsAll ? $"{name} = {value} (cluster file)" : value);
        }

        if (printedNames.Count == 0 && !showsAll)
            throw new CommandFailure(ExitCode.NoSuchObject, $"{attribute.Owner} has no attribute '{attribute.Name}'");
    }
}
