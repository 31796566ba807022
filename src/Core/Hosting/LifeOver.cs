using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>The node must begin another incarnation at once.</summary>
/// <param name="Why">A clause about the node.</param>
public abstract record LifeOver(string Why) : Event;
