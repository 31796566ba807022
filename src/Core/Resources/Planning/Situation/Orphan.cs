using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>An instance of a deleted resource on a member.</summary>
/// <param name="IsOrdered">The coordinator has ordered the action that fits its state.</param>
internal sealed record Orphan(NodeId Node, OrphanStatus Status, bool IsOrdered = false)
{
    public static readonly FindingKind StopFailed = new(
        "deleted-resource-stop-failed",
        "knows that the deleted {resource} could not be stopped on {place} ({why}): {remedy}",
        "stop it by hand") { Form = FindingForm.Shared };

    public static readonly FindingKind NotStopped = new(
        "deleted-resource-runs", "knows that the deleted {resource} has yet to be stopped on {place}",
        "wait, or end the maintenance or the failed stop of a dependent that keeps it running")
    {
        Form = FindingForm.Shared,
    };

    public string Id => Status.Resource;

    public bool HasFailedToStop => Status.State == ResourceState.StopFailed;

    public bool IsBusy => IsOrdered || Status.State == ResourceState.Unknown || Status.State.IsChanging();

    public Finding FindingIn(ClusterConfiguration configuration) => HasFailedToStop
        ? StopFailed.About(Id, configuration.NameOf(Node), Status.Reason)
        : NotStopped.About(Id, configuration.NameOf(Node));
}
