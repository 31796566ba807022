using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>An instance of a resource that was deleted from the configuration, and is still on a member.</summary>
/// <param name="Node">The member that has the instance.</param>
/// <param name="Status">What that member reports about it.</param>
/// <param name="IsActionSent">Whether the coordinator has sent the next action for the instance to its node.</param>
internal sealed record Orphan(NodeId Node, OrphanStatus Status, bool IsActionSent = false)
{
    /// <summary>The finding that is reported to operators if an orphan could not be stopped.</summary>
    public static readonly FindingKind StopFailed = new(
        "deleted-resource-stop-failed",
        "knows that the deleted {resource} could not be stopped on {place} ({why}): {remedy}",
        "stop it by hand") { Form = FindingForm.Shared };

    /// <summary>The finding that is reported to operators while an orphan has yet to be stopped.</summary>
    public static readonly FindingKind NotStopped = new(
        "deleted-resource-runs", "knows that the deleted {resource} has yet to be stopped on {place}",
        "wait, or end the maintenance or the failed stop of a dependent that keeps it running")
    {
        Form = FindingForm.Shared,
    };

    public string Id => Status.Resource;

    public bool HasFailedToStop => Status.State == ResourceState.StopFailed;

    /// <summary>Whether an action has been sent or is under way, or the state is not known yet.</summary>
    public bool IsBusy => IsActionSent || Status.State == ResourceState.Unknown || Status.State.IsChanging();

    public Finding ToFinding(ClusterConfiguration configuration) => HasFailedToStop
        ? StopFailed.About(Id, configuration.NameOf(Node), Status.Reason)
        : NotStopped.About(Id, configuration.NameOf(Node));
}
