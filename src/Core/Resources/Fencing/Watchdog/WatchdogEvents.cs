using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The others know this very incarnation of the node to be over: a device or an operator was wrong. Nobody would fence
/// the node if it were lost now, so it must begin another incarnation at once.
/// </summary>
public sealed record DeclaredOff() : LifeOver("lives, although it was declared off");

/// <summary>The watchdog of this node has answered this incarnation for the first time, or has first worked.</summary>
/// <param name="Armed">The default if the device cannot be used.</param>
internal sealed record WatchdogOpened(WatchdogTerms Armed) : Event;

/// <summary>Whether the others could fence this node by its watchdog. A node without one never raises it.</summary>
/// <param name="Obstacle">What has failed; empty while it is ready, or is being armed.</param>
internal sealed record SelfFencingChanged(bool IsReady, string Obstacle) : Event;
