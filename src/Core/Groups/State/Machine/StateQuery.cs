using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Answers a client from the entries of a procedure. It changes nothing, and is not in the log.</summary>
internal interface IStateQuery
{
    ClientAnswer CreateAnswer(StateEditor state);
}

/// <summary>Asks for a client's query to be answered once this node has applied all earlier writes.</summary>
internal sealed record StateQueried(ClientCall Call, IStateQuery Query) : Event;
