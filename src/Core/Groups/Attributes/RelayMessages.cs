using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// A remote node's subscription: it asks the coordinator of that view for all attributes, and then for each change.
/// </summary>
[Wire(30, 0), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record AttributesWanted(ViewId View) : Message
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>One page of attributes that the coordinator sends to a remote node.</summary>
/// <param name="Number">The page number. It counts from one in each view, so that a missing page is noticed.</param>
/// <param name="IsWhole">The page is part of a list of all attributes, and not of a list of changes.</param>
/// <param name="IsLast">The page is the last one of its list.</param>
[Wire(30, 1), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record AttributesRelayed(
    ViewId View,
    ulong Number,
    bool IsWhole,
    bool IsLast,
    [Max(AttributesRelayed.MaxEntries)] IReadOnlyList<RelayedEntry> Entries) : Message
{
    public const int MaxEntries = 1000;

    public override Channel Channel => Channel.Reliable;

    /// <summary>
    /// The first page of a view must be part of a list of all attributes. Such a list has no removals (null values).
    /// </summary>
    internal override bool IsPlausible =>
        (IsWhole || Number > 1) && !(IsWhole && Entries.Any(each => each.Value is null));
}

/// <summary>A <see cref="ClusterEntry"/> on its way to a remote node.</summary>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct RelayedEntry(
    [Max(StateLimits.Key)] string Key, [Max(StateLimits.Value)] string? Value, ulong Revision);

/// <summary>A remote node asks the coordinator of that view to change an attribute.</summary>
/// <param name="Number">Grows with each command of an incarnation of the node.</param>
[Wire(30, 2), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record CommandRelayed(ViewId View, ulong Number, StateCommand Command) : Message
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>The coordinator's answer to a <see cref="CommandRelayed"/>, with the result of the command.</summary>
[Wire(30, 3), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record RelayedCommandDone(ViewId View, ulong Number, StateResult Result) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The timer at which a remote node repeats its requests to the coordinator of that view.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RelayDue(ViewId View) : Alarm;
