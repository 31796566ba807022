using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>The base of the timers with which a node monitors one resource.</summary>
/// <param name="Resource">
/// The resource's number, which stays the same for as long as the daemon runs. It equals the resource's index in the
/// configuration until the configuration changes.
/// </param>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract record WatchAlarm(int Resource) : Alarm;

/// <summary>
/// Fires when a monitor of a resource is due. The generation grows with each change of the resource's state, and a
/// timer of an earlier generation is ignored.
/// </summary>
/// <param name="Monitor">
/// Zero for the default monitor; numbers from 1 are the monitors of <see cref="WatchOptions"/>.
/// </param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record MonitorDue(int Resource, long Generation, int Monitor = 0) : WatchAlarm(Resource);

/// <summary>
/// Fires when it is time to check whether a resource has sent a heartbeat. The timer is ignored if the resource's state
/// has changed since it was set.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record NoReportDue(int Resource, long Generation) : WatchAlarm(Resource);

/// <summary>Fires at the end of the <c>start-grace</c> period that began in the given generation.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record StartGraceOver(int Resource, long Generation) : WatchAlarm(Resource);

/// <summary>
/// The host reports that a process, control group, port or file that it watches for a resource has disappeared.
/// </summary>
/// <param name="Call">The id of the last agent call after which the watched object still existed.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ResourceProcessEnded(string Resource, long Call, string Reason = "its process has ended") : Event;

/// <summary>Reports to observers that a resource has failed, as detected by something other than its agent.</summary>
/// <param name="Evidence">What the reporting client added, such as a stack trace.</param>
/// <param name="LeavesNode">The resource is not to be started on this node again.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FailureNoticed(int Resource, string Reason, string Evidence = "", bool LeavesNode = false) : Event;
