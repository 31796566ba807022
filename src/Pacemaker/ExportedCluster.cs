using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>Adds to a <see cref="ClusterDescription"/> the fence devices, and settings that no plan needs.</summary>
internal static class ExportedCluster
{
    private static readonly string[] Meta =
        ["target-role", "is-managed", "maintenance", "multiple-active", "failure-timeout", "allow-migrate", "requires"];

    public static SchedulerInput Of(ClusterConfiguration cluster)
    {
        var input = ClusterDescription.Of(cluster);
        // A cluster file has Pacemaker's names, with few exceptions.
        var settings = SettingList.Of(cluster).All.ToLookup(
            each => each.Path[..Math.Max(0, each.Path.LastIndexOf('.'))],
            each => (Name: each.Path[(each.Path.LastIndexOf('.') + 1)..], each.Value));
        var options = settings["properties"]
            .Where(each => each.Name is not ("fencing-enabled" or "resource-stickiness"))
            .Select(each => each.Name == "fencing-timeout" ? ("stonith-timeout", each.Value) : each);
        var whole = input with
        {
            Options = [.. input.Options, Block([("cluster-name", cluster.Name), .. options])],
            Resources = [.. cluster.Fencing.Select(each => Device(each, cluster)), .. input.Resources.Select(WithMeta)],
        };
        return cluster.Groups.Select(group => group.Instance).OfType<CloneInstance>().Where(each => each.Number == 0)
            .Aggregate(whole, (all, first) => new ExportedInstances(cluster, first.Owner).Into(all));

        ResourceDefinition WithMeta(ResourceDefinition resource) => resource with
        {
            Children = [.. resource.Children.Select(WithMeta)],
            Meta =
            [
                .. resource.Meta,
                Block(resource.Kind == ResourceKind.Clone
                    ? settings[$"resources.{resource.Children[0].Id}.clone"]
                    : settings[$"resources.{resource.Id}"]
                        .Where(each => Meta.Contains(each.Name) && each.Value is not ("Started" or "0s"))),
            ],
        };
    }

    private static ResourceDefinition Device(FencingDevice device, ClusterConfiguration cluster)
    {
        var targets = cluster.Names.Where(name => cluster.FindNode(name) is { } node && device.Targets.Contains(node));
        var own = Block(
        [
            ("pcmk_host_list", string.Join(' ', targets)), ("pcmk_off_timeout", Text(device.Timeout)),
            ("pcmk_delay_base", Text(device.Delays.DefaultIfEmpty().Max())),
        ]);
        return new ResourceDefinition(ResourceKind.Primitive, device.Id)
        {
            Class = "stonith",
            Type = device.Agent,
            Parameters = [new AttributeBlock("", 0, null, device.Parameters), own],
        };
    }

    private static string Text(TimeSpan span) => $"{(long)span.TotalMilliseconds}ms";

    public static AttributeBlock Block(IEnumerable<(string Name, string Value)> values) =>
        new("", 0, null, [.. values.Select(each => KeyValuePair.Create(each.Name, each.Value))]);
}
