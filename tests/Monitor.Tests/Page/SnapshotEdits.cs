using Ocf.Monitor;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>The steps of a failover, applied to a sample. Times are seconds after <see cref="Samples.Now"/>.</summary>
internal static class SnapshotEdits
{
    public static Snapshot At(this Snapshot snapshot, double seconds) =>
        snapshot with { TakenAt = Samples.Now.AddSeconds(seconds), Status = snapshot.Status with { } };

    public static Snapshot WithResource(this Snapshot snapshot, string id, Func<ResourceSummary, ResourceSummary> edit)
    {
        var resources = snapshot.Status.Resources.Select(each => each.Id == id ? edit(each) : each);
        return snapshot with { Status = snapshot.Status with { Resources = [.. resources] } };
    }

    public static Snapshot WithDetails(this Snapshot snapshot, Func<StatusDetails, StatusDetails> edit) =>
        snapshot with { Status = snapshot.Status with { Details = edit(snapshot.Status.Details) } };

    public static Snapshot Placing(
        this Snapshot snapshot, string id, string node, ResourceState state = ResourceState.Started) =>
        snapshot.WithResource(id, each => each with { Instances = [new(node, state, 0, "")] });

    public static Snapshot Ordering(this Snapshot snapshot, int at, string action, string id, string node, string why)
    {
        var time = Samples.Now.AddSeconds(at).ToUnixTimeMilliseconds();
        return snapshot with { Actions = [.. snapshot.Actions, new(time, id, action, node, why)] };
    }

    public static Snapshot UnheardBy(this Snapshot snapshot, params string[] nodes) =>
        snapshot with { Peers = [.. snapshot.Peers.Select(one => one with { IsOneWay = nodes.Contains(one.Node) })] };

    /// <summary>The node has been silent for three seconds.</summary>
    public static Snapshot Losing(this Snapshot snapshot, string node, bool isUnclean = true)
    {
        var nodes = snapshot.Status.Nodes.Select(each => each.Name != node ? each
            : each with { IsMember = false, HasReported = false, IsUnclean = isUnclean });
        var resources = snapshot.Status.Resources.Select(
            each => each with { Instances = [.. each.Instances.Where(one => one.Node != node)] });
        var peers = snapshot.Peers.Select(each => each.Node != node ? each
            : each with { Condition = PeerCondition.Dead, Silence = TimeSpan.FromSeconds(3) });
        var status = snapshot.Status with { Nodes = [.. nodes], Resources = [.. resources] };
        return snapshot with { Status = status, Peers = [.. peers] };
    }
}
