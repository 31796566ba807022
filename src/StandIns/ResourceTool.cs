using System.Xml.Linq;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.StandIns;

/// <summary>
/// The stand-in for Pacemaker's <c>crm_resource</c>. It locates, bans or fails a resource, reads its parameters, and
/// sets its utilization.
/// </summary>
internal sealed class ResourceTool(ToolCall call, ICibStore store, AgentCaller caller, Terminal terminal)
{
    /// <summary>The resource's id, without the instance number of a clone.</summary>
    private string Id => call.Require("resource").Split(':')[0];

    public Task RunAsync(CancellationToken cancellation)
    {
        if (call.Has("locate")) return LocateAsync();
        if (call.Has("ban")) return BanAsync(cancellation);
        if (call.Has("fail")) return FailAsync(cancellation);
        if (call["get-parameter"] is { } parameter) return PrintParameterAsync(parameter);
        var name = call["set-parameter"] ?? call["delete-parameter"];
        if (name is null) throw new UnsupportedCall(call.ToString());
        var value = call.Has("set-parameter") ? call.Require("parameter-value") : null;
        return SetUtilizationAsync(name, value);
    }

    private XElement RequireResource(XElement cib) => CibXml.ResourcesIn(cib).FindById(Id)
        ?? throw new CommandFailure(ExitCode.NoSuchObject, $"Resource '{Id}' not found");

    private async Task LocateAsync()
    {
        var cib = await store.ReadAsync();
        // A group or a clone runs on every node on which one of its primitives does.
        var instances = RequireResource(cib).DescendantsAndSelf("primitive")
            .SelectMany(each => CibStatus.ReadInstances(cib, each.Get("id"))).DistinctBy(each => each.Node).ToList();
        if (instances.Count == 0 && !call.Has("quiet")) terminal.Error.WriteLine($"resource {Id} is NOT running");
        foreach (var (node, state, _, _) in instances)
        {
            var role = state == ResourceState.Promoted ? " Promoted" : "";
            terminal.Output.WriteLine(call.Has("quiet") ? node : $"resource {Id} is running on: {node}{role}");
        }
    }

    /// <summary>
    /// Bans the resource from a node. Returns once the ban is committed, because the cluster cannot carry it out until
    /// the calling agent exits.
    /// </summary>
    private async Task BanAsync(CancellationToken cancellation)
    {
        // The empty name reads only the list of nodes.
        var snapshot = await store.ReadAttributesAsync("");
        var node = snapshot.ResolveNode(call["node"]).Name;
        var status = await store.Cluster.GetStatusAsync(GetStatus.InteractiveTimeout, explain: null, cancellation);
        // A ban applies to the whole group. The caller may name a member of the group, or the clone around it.
        var group = status.Resources.FirstOrDefault(each => each.Id == Id || $"{each.Group}-clone" == Id)?.Group ?? Id;
        await store.Cluster.Orders.RunAsync(new(OperatorAction.Ban, group, node) { NoWait = true }, cancellation);
    }

    /// <summary>Reports the resource as failed. Only the local node is supported.</summary>
    private async Task FailAsync(CancellationToken cancellation)
    {
        // The empty name reads only the list of nodes and the name of the local node.
        var snapshot = await store.ReadAttributesAsync("");
        if (snapshot.ResolveNode(call["node"]).Name != snapshot.Node)
            throw new UnsupportedCall($"{call} for another node");
        await RequireKnownResourceAsync();
        try
        {
            var isAccepted = await store.Cluster.Health.Of(Id)
                .ReportAsync(ResourceHealth.Failed, call.ToString(), evidence: "", cancellation);
            if (!isAccepted)
                throw new CommandFailure(ExitCode.NotReached, $"{Id} does not run here, or is under maintenance");
        }
        catch (RequestRefusedException)
        {
            throw new UnsupportedCall("crm_resource --fail of a resource without watch: {reports: true}");
        }
    }

    /// <summary>
    /// Throws unless the resource is configured. The calling agent's own resource is accepted without a lookup.
    /// </summary>
    private async Task RequireKnownResourceAsync()
    {
        if (Id != caller.Resource) RequireResource(await store.ReadConfigurationAsync());
    }

    private async Task PrintParameterAsync(string name)
    {
        if (await FindParameterAsync(name) is { } value) terminal.Output.WriteLine(value);
        else terminal.Error.WriteLine($"Attribute '{name}' not found for '{Id}'");
    }

    /// <summary>
    /// Returns a meta attribute (<c>--meta</c>), a utilization value (<c>--utilization</c>) or else a parameter of the
    /// resource. Returns null if it is not set.
    /// </summary>
    private async Task<string?> FindParameterAsync(string name)
    {
        // Prefer the agent's own environment to the CIB. PAF, the PostgreSQL agent, makes this query in every action,
        // even for a resource that is not yet or no longer configured, and so is not in the CIB.
        if (call.Has("meta") && Id == caller.Resource && caller.GetMetaAttribute(name) is { } fromEnvironment)
            return fromEnvironment;
        if (call.Has("meta")) return CibXml.FindMetaAttribute(RequireResource(await store.ReadAsync()), name);
        if (call.Has("utilization"))
        {
            // A value that was set at run time overrides the configured one.
            var snapshot = await store.ReadAttributesAsync(name);
            if (snapshot.Attributes.Find(UtilizationAttribute(name)) is { } amount) return amount;
        }

        var setName = call.Has("utilization") ? "utilization" : "instance_attributes";
        var resource = RequireResource(await store.ReadConfigurationAsync());
        return CibXml.FindPairValue(resource.AncestorsAndSelf().Elements(setName), name);
    }

    private AttributeName UtilizationAttribute(string name) => new(CibAttributes.ResourceUtilization, Id, name);

    /// <summary>Sets a utilization value, or deletes it if the value is null, and prints Pacemaker's message.</summary>
    private async Task SetUtilizationAsync(string name, string? value)
    {
        await RequireKnownResourceAsync();
        var snapshot = await store.ReadAttributesAsync(name);
        await store.SetAsync(snapshot, UtilizationAttribute(name), value);
        // The attributes were read before the write, so they show whether there was an earlier value.
        var isNew = snapshot.Attributes.Find(UtilizationAttribute(name)) is null;
        var option = $"id={Id}-utilization-{name}";
        var hadNothingToDelete = isNew && value is null;
        if (call.Has("quiet") || hadNothingToDelete) return;
        terminal.Output.WriteLine(value is null
            ? $"Deleted '{Id}' option: {option} name={name}"
            : $"Set '{Id}' option: {option}{(isNew ? $" set={Id}-utilization" : "")} name={name} value={value}");
    }
}
