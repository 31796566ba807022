using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// The node goes on with another configuration, within its incarnation (paper 4.7). Its world tells that when the
/// configuration is on its disk. All components hear it before anything that one of them raises because of it.
/// </summary>
/// <param name="Next">
/// No setting differs that a component <see cref="ComponentKind.KeepsForLife"/>, and no member of the view is missing.
/// </param>
/// <param name="Date">In seconds since 1970, as the clock of the machine has it now.</param>
public sealed record Reconfigured(ClusterConfiguration Next, long Date) : Event;
