using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>How a client judges its own resource, and which recovery it recommends.</summary>
public enum ResourceHealth
{
    /// <summary>The resource works as it should.</summary>
    Ok,

    /// <summary>The resource works, but not as it should. The status shows that, and nothing is recovered.</summary>
    Degraded,

    /// <summary>The resource is to be recovered as after a failed monitor.</summary>
    Failed,

    /// <summary>The resource is to be recovered on another node, because this node is the cause.</summary>
    FailedHere,
}

/// <summary>How the node handled a <see cref="ReportHealth"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum HealthOutcome
{
    /// <summary>The node has applied the report.</summary>
    Accepted,

    /// <summary>The instance does not run on this node: it is being stopped, or was replaced.</summary>
    NotRunning,

    /// <summary>The node is under maintenance, and watches nothing.</summary>
    NotWatched,

    /// <summary>The configuration has no resource with that id.</summary>
    NoSuchResource,

    /// <summary>The configuration allows no reports about the resource.</summary>
    NotAllowed,
}

/// <summary>
/// A client reports the health of a resource to its node (paper 4.4.2). Each report is also a heartbeat.
/// </summary>
/// <param name="Token">
/// The value of <c>OCF_TOKEN</c> in the environment of the resource's instance that the report is about; zero for
/// whichever instance runs.
/// </param>
/// <param name="Reason">One line for the status.</param>
/// <param name="Evidence">For a failure, details that help to find its cause.</param>
/// <param name="Instance">
/// An optional second way to identify the instance: the number from an earlier <see cref="HealthNoted"/>. The report is
/// ignored if the resource has restarted since, so a retried report cannot affect the next instance. Zero only asks for
/// the current number. With null, the token alone identifies the instance.
/// </param>
[Wire(6, 16), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ReportHealth(
    [Max(WireBounds.Id)] string Resource,
    ulong Token,
    ResourceHealth Health,
    [Max(TraceEntry.MaxBytes)] string Reason,
    [Max(TraceEntry.MaxBytes)] string Evidence,
    ulong? Instance = null) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>The answer to a <see cref="ReportHealth"/>.</summary>
/// <param name="Instance">
/// Identifies the instance that ran when the report arrived, and is valid until this node restarts. Zero if none ran.
/// </param>
[Wire(6, 17), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record HealthNoted(HealthOutcome Outcome, ulong Instance = 0) : ClientAnswer;
