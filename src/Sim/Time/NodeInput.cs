namespace Ocf.Sim;

/// <summary>The kinds of input that a simulated node can receive, as codes of a <see cref="ScheduledEvent"/>.</summary>
internal static class NodeInput
{
    public const int Message = 0;

    public const int Timer = 1;

    /// <summary>A write to the node's store has become durable.</summary>
    public const int Durable = 2;

    /// <summary>The answer to a component's call to the outside, such as to an agent or a fence device.</summary>
    public const int Reply = 3;

    /// <summary>A client's request, or a notification from the node's own machine.</summary>
    public const int Command = 4;

    public const int Boot = 5;

    /// <summary>A slow processor is done with an input.</summary>
    public const int ProcessingDone = 6;

    public const int StoreFailed = 7;
}
