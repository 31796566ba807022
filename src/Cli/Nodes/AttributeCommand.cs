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
                var owner = parsed.GetValue(node) is { } given
                    ? (await LocalNode.StatusAsync(parsed.GetValue<string?>("--socket"), stop)).Spell(given)
                    : (await cluster.GetMembershipAsync(stop)).Node;
                var scope = parsed.GetValue(transient) ? AttributeName.Transient : AttributeName.Permanent;
                var meant = new AttributeName(scope, owner, parsed.GetValue(name) ?? "");
                var wanted = parsed.GetValue(value);
                if (parsed.GetValue(node) is null && wanted?.Split('=', 2) is [var key, var text])
                    await RefuseFormOfPcsAsync(meant.Name, key, text, parsed.GetValue<string?>("--socket"), stop);
                if (parsed.GetValue(dryRun) && (wanted is not null || parsed.GetValue(remove)))
                {
                    var what = $"attribute {meant.Name} of {owner}";
                    var preview = await new Previews(what, parsed.GetValue<string?>("--socket"), terminal, stop)
                        .GetAsync(new PreviewAttribute(Checked(meant).Key, wanted));
                    Previews.Print(what, preview, terminal);
                }
                else if (wanted is not null)
                    await cluster.State.SetAsync(Checked(meant).Key, wanted, stop);
                else if (parsed.GetValue(remove))
                    await cluster.State.RemoveAsync(Checked(meant).Key, stop);
                else
                    await ShowAsync(cluster, meant, terminal, stop);
            });
        return command.With(node, transient, remove, dryRun);
    }

    /// <summary>
    /// Fails if the arguments follow the syntax of pcs, <c>NODE NAME=VALUE</c>. Here that would set an attribute that
    /// is named after the node.
    /// </summary>
    private static async Task RefuseFormOfPcsAsync(
        string first, string name, string value, string? socket, CancellationToken stop)
    {
        var status = await LocalNode.StatusAsync(socket, stop);
        if (status.Nodes.Any(each => each.Name == status.Spell(first)))
            throw new CommandFailure(
                ExitCode.Usage, $"'{first}' is a node; type 'ocf node attribute {name} {value} --node {first}'");
    }

    private static AttributeName Checked(AttributeName name) => name.IsValid
        ? name
        : throw new CommandFailure(ExitCode.Usage, "the name of an attribute is not empty, and has no '/'");

    /// <summary>
    /// Prints one attribute, or all of the node's if the name is empty. A value in the cluster's state hides one of the
    /// same name in the cluster file.
    /// </summary>
    private static async Task ShowAsync(
        Cluster cluster, AttributeName meant, Terminal terminal, CancellationToken stop)
    {
        terminal.DryRun.Changes = false;
        var found = new HashSet<string>();
        foreach (var entry in await cluster.State.ListAsync(AttributeName.Prefix, stop))
        {
            if (AttributeName.Of(entry.Key) is not { } name || name.Owner != meant.Owner) continue;
            if (name.Scope is not (AttributeName.Transient or AttributeName.Permanent)) continue;
            if (meant.Name != "" && name.Name != meant.Name) continue;
            found.Add(name.Name);
            var lasts = name.Scope == AttributeName.Transient ? " (until boot)" : "";
            terminal.Output.WriteLine(meant.Name == "" ? $"{name.Name} = {entry.Value}{lasts}" : entry.Value);
        }

        var running = await cluster.Configuration.GetAsync(stop);
        var nodes = Scenarios.ClusterFileReader.Read(running.File, fileName: "").Value?.Cluster.Nodes ?? [];
        foreach (var (name, value) in nodes.Where(each => each.Name == meant.Owner).SelectMany(each => each.Attributes))
            if ((meant.Name == "" || name == meant.Name) && found.Add(name))
                terminal.Output.WriteLine(meant.Name == "" ? $"{name} = {value} (cluster file)" : value);
        if (found.Count == 0 && meant.Name != "")
            throw new CommandFailure(ExitCode.NoSuchObject, $"{meant.Owner} has no attribute '{meant.Name}'");
    }
}
