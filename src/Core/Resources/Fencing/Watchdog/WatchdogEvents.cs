using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The other nodes consider this running incarnation ended, because a device or an operator was wrong. Nobody would
/// fence the node if it were lost now, so it must start a new incarnation at once.
/// </summary>
public sealed record DeclaredOff() : LifeOver("lives, although it was declared off");

/// <summary>Raised when this node's watchdog first replies to this incarnation, and when it first works.</summary>
/// <param name="Armed">The armed settings; the default value if the device cannot be used.</param>
internal sealed record WatchdogOpened(WatchdogTerms Armed) : Event;

/// <summary>
/// Reports whether the other nodes could fence this one by its watchdog. A node without a watchdog never raises it.
/// </summary>
/// <param name="Obstacle">What has failed; empty if the watchdog is ready, or is still being armed.</param>
internal sealed record SelfFencingChanged(bool IsReady, string Obstacle) : Event;
