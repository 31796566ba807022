using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.ViewCount;

/// <summary>
/// A component that the product does not have: it counts the incarnations of its node, and the views in each, and tells
/// the other members how many views it has counted. A client can have it count these anew.
/// </summary>
public sealed class ViewTally : IComponent, IReported
{
    private int _incarnations;
    private int _count;
    private int _mostHeard;
    private NodeSet _members;

    public static ComponentKind Kind { get; } = new("view-count", "sample", ComponentKind.FirstPluginFamily)
    {
        Create = _ => new ViewTally(),
        Messages = [CountTold.Wire, CountAnew.Wire],
        Records = [LifeCounted.Wire],
        Hears = [typeof(ViewInstalled)],
        Tells = [typeof(ViewCounted)],
        Commands = [typeof(CountAnew)],
    };

    public IEnumerable<StatusValue> Status =>
        [new("lives", _incarnations), new("views", _count), new("most-heard", _mostHeard)];

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                _incarnations = 1 + (started.Records is [LifeCounted last] ? last.Lives : 0);
                effects.Write(new LifeCounted(_incarnations));
                break;
            case ViewInstalled installed:
                _members = installed.View.Nodes;
                Count(_count + 1, effects);
                break;
            case CountAnew:
                Count(0, effects);
                break;
            case CountTold told:
                _mostHeard = Math.Max(_mostHeard, told.Count);
                break;
        }
    }

    private void Count(int count, Effects effects)
    {
        _count = count;
        effects.Raise(new ViewCounted(count));
        effects.Send(_members, new CountTold(count));
    }
}

/// <summary>How many views the sender has counted.</summary>
[Wire(ComponentKind.FirstPluginFamily, 0)]
public sealed partial record CountTold(int Count) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>A client wants the node to count anew.</summary>
[Wire(ComponentKind.FirstPluginFamily, 1)]
public sealed partial record CountAnew : Message;

/// <summary>How many incarnations the node has had, this one included.</summary>
[Wire(ComponentKind.FirstPluginFamily, 2)]
public sealed partial record LifeCounted(int Lives) : Record;

/// <summary>For observers: the count of a node has changed.</summary>
public sealed record ViewCounted(int Count) : Event;
