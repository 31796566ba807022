using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>The state of this node is that after the entry at that point of the log. Told to checkers.</summary>
/// <param name="Digest">The same on every node that has come to the same state.</param>
/// <param name="IsFetched">The node has the state from another one, and did not apply what led to it.</param>
public sealed record StateApplied(LogPoint At, ulong Digest, bool IsFetched) : Event;
