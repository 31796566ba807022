using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>Translates what makes a <see cref="UniqueClone"/> of a resource: a clone's attributes, a bundle.</summary>
internal static class UniqueImport
{
    public static UniqueClone Clone(ResourceGroup pattern, string id, Attributes meta, int nodes, ImportRemarks remarks)
    {
        var max = Bounded(id, "clone-max", meta.Score("clone-max", nodes), remarks);
        var nodeMax = Math.Clamp(meta.Score("clone-node-max", 1), 1, max);
        var promoted = Math.Clamp(meta.Score("promoted-max", meta.Score("master-max", 1)), 1, max);
        var promotedOnNode = Math.Clamp(meta.Score("promoted-node-max", meta.Score("master-node-max", 1)), 1, nodeMax);
        foreach (var name in (string[])["notify", "interleave"])
            if (meta.Flag(name, false))
                remarks.Add(name, $"{name} of {id} is left out: only an anonymous clone has it here", id);
        var isPromotable = meta.Flag("promotable", false);
        return new UniqueClone(pattern, max, nodeMax)
        {
            IsOrdered = meta.Flag("ordered", false),
            PromotedMax = isPromotable ? promoted : 0,
            PromotedNodeMax = isPromotable ? promotedOnNode : 1,
        };
    }

    /// <summary>A bundle as a group of one resource, which starts the container.</summary>
    public static ResourceDefinition GroupOf(ResourceDefinition bundle, ContainerDefinition container)
    {
        // The times that the agents of containers ask for: a start may have to fetch the image.
        (string Name, long IntervalMs, string Timeout)[] operations =
            [("start", 0, "90s"), ("stop", 0, "90s"), ("monitor", 60_000, "30s")];
        var engine = new ResourceDefinition(ResourceKind.Primitive, $"{bundle.Id}-{container.Technology}")
        {
            Class = "ocf",
            Provider = "heartbeat",
            Type = container.Technology,
            Parameters = [new AttributeBlock("", 0, null, container.Parameters)],
            Operations =
            [
                .. operations.Select(each => new OperationDefinition(
                    "", each.Name, each.IntervalMs, Role.Unknown, true, null, each.Timeout, [])),
            ],
        };
        return bundle with { Kind = ResourceKind.Group, Children = [engine] };
    }

    public static UniqueClone Bundle(
        ResourceGroup pattern, ResourceDefinition bundle, ContainerDefinition container, ImportRemarks remarks)
    {
        foreach (var inner in bundle.Children)
            remarks.Add(
                inner.Id,
                $"{inner.Id} is left out: Ocf runs no agent inside a container; have the image or 'run_cmd' start it");
        if (container.PromotedMax > 0)
            remarks.Add(bundle.Id, $"promoted-max of {bundle.Id} is left out: replicas have no roles here");
        var max = Bounded(bundle.Id, "replicas", container.Replicas, remarks);
        return new UniqueClone(pattern, max, Math.Clamp(container.ReplicasPerHost, 1, max))
        {
            IsBundle = true,
            Network = container.FirstAddress is null ? [] : container.Network,
        };
    }

    private static int Bounded(string id, string name, int given, ImportRemarks remarks)
    {
        var bounded = Math.Clamp(given, 1, UniqueClone.MostInstances);
        if (bounded != given)
            remarks.Add(id, $"{name}={given} of {id} became {bounded}: Ocf allows 1 to {UniqueClone.MostInstances}");
        return bounded;
    }
}
