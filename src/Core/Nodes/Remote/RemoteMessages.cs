using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>The coordinator of a view with quorum to the remote nodes that the view names: "work for me".</summary>
[Wire(29, 0), Since(2)]
public sealed partial record Attach(View View) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The newest protocol level of a view to which this remote node was attached.</summary>
[Wire(29, 32), Since(2)]
public sealed partial record AttachedRecord([Max(int.MaxValue)] int Level) : Record, ILevelRecord;

/// <summary>A remote node has waited long enough for the view after that one.</summary>
public sealed record DetachedTooLong(ViewId View) : Alarm;
