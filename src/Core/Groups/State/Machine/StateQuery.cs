using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Answers a client from the entries of a procedure. It changes nothing, and is not in the log.</summary>
internal interface IStateQuery
{
    ClientAnswer AnswerFrom(StateEditor state);
}

/// <summary>A component has a client answered once this node has everything that was written before.</summary>
internal sealed record StateQueried(ClientCall Call, IStateQuery Query) : Event;
