using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Asks for the size limit of messages, and whether this node currently accepts more.</summary>
[Wire(11, 28), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record AskGroupService : ClientRequest;

/// <summary>
/// The answer to <see cref="AskGroupService"/>: the limits of messages and the state of flow control, which all groups
/// on a node share.
/// </summary>
/// <param name="LargestAtomic">The size in bytes of the largest message that is ordered as a single item.</param>
/// <param name="MaxWaiting">The node accepts no more messages once this many bytes are waiting to be ordered.</param>
/// <param name="Waiting">The number of bytes that are waiting to be ordered.</param>
/// <param name="IsBusy">A message would be refused now, because too many bytes or messages wait.</param>
[Wire(11, 29), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record GroupServiceTold(
    [Max(int.MaxValue)] int LargestAtomic, ulong MaxWaiting, ulong Waiting, bool IsBusy) : ClientAnswer;
