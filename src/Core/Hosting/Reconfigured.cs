using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// The node switches to a new configuration without a restart (paper 4.7). The environment delivers this event once the
/// configuration is on disk. All components receive it before any event that is raised in response.
/// </summary>
/// <param name="Next">
/// The new configuration. It changes no setting that is fixed for an incarnation
/// (<see cref="ComponentKind.KeepsForLife"/>), and includes every member of the view.
/// </param>
/// <param name="Date">The machine's current wall-clock time, in seconds since 1970.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Reconfigured(ClusterConfiguration Next, long Date) : Event;
