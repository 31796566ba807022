using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>An instance of a deleted resource on a member.</summary>
/// <param name="IsOrdered">The coordinator has ordered the action that fits its state.</param>
internal sealed record Orphan(NodeId Node, OrphanStatus Status, bool IsOrdered = false)
{
    public string Id => Status.Resource;

    public bool HasFailedToStop => Status.State == ResourceState.StopFailed;

    public bool IsBusy => IsOrdered || Status.State == ResourceState.Unknown || Status.State.IsChanging();

    public string Describe(ClusterConfiguration configuration) => HasFailedToStop
        ? $"the deleted {Id} could not be stopped on {configuration.NameOf(Node)} ({Status.Reason}): stop it by hand"
        : $"the deleted {Id} has yet to be stopped on {configuration.NameOf(Node)}";
}
