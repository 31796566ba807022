using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Translates Pacemaker's globally unique clones, whose instances differ from each other, and its bundles, which are
/// replicated containers, into a <see cref="UniqueClone"/>. The "pattern" is the group that each instance runs.
/// </summary>
internal static class UniqueImport
{
    /// <summary>Builds a globally unique clone of <paramref name="pattern"/> from its meta attributes.</summary>
    public static UniqueClone CreateClone(ResourceGroup pattern, Attributes meta, int nodeCount, bool isPromotable)
    {
        var max = meta.ConsumeClampedInteger("clone-max", nodeCount, min: 1, UniqueClone.MostInstances);
        var nodeMax = meta.ConsumeClampedInteger("clone-node-max", defaultValue: 1, min: 1, max);

        // Pacemaker allows these options on any clone, but Ocf only on an anonymous one, whose instances are identical.
        foreach (var name in (string[])["notify", "interleave"])
            if (meta.ConsumeBoolean(name, defaultValue: false))
                meta.AddRemark(name, ImportImpact.Placement, "is left out: only an anonymous clone has it here");
        return new UniqueClone(pattern, max, nodeMax)
        {
            IsOrdered = meta.ConsumeBoolean("ordered", defaultValue: false),
            PromotedMax = isPromotable ? ConsumePromotedLimit(ResourceImport.PromotedMaxOption, max) : 0,
            PromotedNodeMax = isPromotable ? ConsumePromotedLimit(ResourceImport.PromotedNodeMaxOption, nodeMax) : 1,
        };

        // A configured limit of zero is accepted, but becomes 1.
        int ConsumePromotedLimit(string option, int upperLimit) =>
            Math.Max(1, meta.ConsumeClampedInteger(option, defaultValue: 1, min: 0, upperLimit));
    }

    /// <summary>Converts a bundle to a group with one resource, which runs the container.</summary>
    public static ResourceDefinition ToContainerGroup(ResourceDefinition bundle, ContainerDefinition container)
    {
        // These are the timeouts that the container agents recommend. A start may have to pull the image.
        (string Name, long IntervalMs, string Timeout)[] operations =
            [("start", 0, "90s"), ("stop", 0, "90s"), ("monitor", 60_000, "30s")];
        var containerResource = new ResourceDefinition(ResourceKind.Primitive, $"{bundle.Id}-{container.Technology}")
        {
            Class = "ocf",
            Provider = "heartbeat",
            Type = container.Technology,
            Parameters = [new AttributeBlock(Id: "", Score: 0, Rule: null, container.Parameters)],
            Operations =
            [
                .. operations.Select(each => new OperationDefinition(
                    Id: "",
                    each.Name,
                    each.IntervalMs,
                    Role.Unknown,
                    Enabled: true,
                    OnFail: null,
                    each.Timeout,
                    Meta: [])),
            ],
        };
        return bundle with { Kind = ResourceKind.Group, Children = [containerResource] };
    }

    /// <summary>Whether nothing tells the replicas apart, so that they can be an anonymous clone.</summary>
    public static bool AreReplicasIdentical(ContainerDefinition container) =>
        container is { ReplicasPerHost: 1, FirstAddress: null, Replicas: > 0 }
        && !container.Parameters.Any(each => each.Value.Contains("${instance}", StringComparison.Ordinal));

    /// <summary>Reports the parts of a bundle that Ocf cannot run: an inner resource, and promoted replicas.</summary>
    public static void ReportLosses(ResourceDefinition bundle, ContainerDefinition container, ImportLedger ledger)
    {
        foreach (var inner in bundle.Children)
            ledger.ReportOmitted(
                inner.Id, ImportImpact.Placement,
                $"{inner.Id} is left out: Ocf runs no agent inside a container; have the image or 'run_cmd' start it");
        if (container.PromotedMax > 0)
            ledger.AddRemark(
                bundle.Id, ImportImpact.Placement,
                $"promoted-max={container.PromotedMax} of {bundle.Id} is left out: replicas have no roles here");

        // These two attributes only matter if the replicas have addresses, so they need no remark otherwise.
        if (container.FirstAddress is null)
            ledger.FindElement(bundle.Id)?.ReadChild("network")?.IgnoreAttributes("host-netmask", "host-interface");
    }

    /// <summary>Builds the unique clone whose instances are the replicas of a bundle.</summary>
    public static UniqueClone CreateBundle(
        ResourceGroup pattern, string id, ContainerDefinition container, ImportLedger ledger)
    {
        var max = Math.Clamp(container.Replicas, 1, UniqueClone.MostInstances);
        if (max != container.Replicas)
            ledger.AddRemark(
                id, ImportImpact.Placement,
                $"replicas={container.Replicas} of {id} became {max}: Ocf allows 1 to {UniqueClone.MostInstances}");
        return new UniqueClone(pattern, max, Math.Clamp(container.ReplicasPerHost, 1, max))
        {
            IsBundle = true,
            Network = container.FirstAddress is null ? [] : container.Network,
        };
    }
}
