using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>How large may a message be, and does this node take more just now?</summary>
[Wire(11, 28), Since(2)]
public sealed partial record AskGroupService : ClientRequest;

/// <summary>The limits of messages, and the state of flow control. It is one for all groups on a node.</summary>
/// <param name="LargestAtomic">A message of up to so many bytes has one place in the order.</param>
/// <param name="MaxWaiting">The node takes no more when so many bytes wait for their place.</param>
/// <param name="Waiting">So many bytes do.</param>
/// <param name="IsBusy">A message would be refused now, because too many bytes or messages wait.</param>
[Wire(11, 29), Since(2)]
public sealed partial record GroupServiceTold(
    [Max(int.MaxValue)] int LargestAtomic, ulong MaxWaiting, ulong Waiting, bool IsBusy) : ClientAnswer;
