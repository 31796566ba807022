using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>The base of the events that end the current incarnation ("life"): the node must restart at once.</summary>
/// <param name="Why">The reason, as a clause about the node.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract record LifeOver(string Why) : Event;
