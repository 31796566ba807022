using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>A client on this node sets an attribute for all nodes.</summary>
/// <param name="Value">Null: the attribute is removed.</param>
/// <param name="Delay">
/// How long the node waits for further changes before it submits the value (dampening), at most an hour. With a delay,
/// the answer only confirms that the change is pending.
/// </param>
[Wire(16, 0), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record SetAttribute(
    AttributeName Name, [Max(StateLimits.Value)] string? Value, TimeSpan Delay) : ClientRequest
{
    public static readonly TimeSpan MaxDelay = TimeSpan.FromHours(1);

    public override ClientAccess Needs => ClientAccess.Administer;
}

/// <summary>The answer to a <see cref="SetAttribute"/>, with the outcome of the change.</summary>
[Wire(16, 1), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record AttributeSet(StateOutcome Outcome) : ClientAnswer;

/// <summary>
/// Requests the attributes as this node's agents see them. It is answered at once, even without quorum. The answer
/// includes the node's pending changes to its own attributes, and omits the transient attributes of non-members.
/// </summary>
/// <param name="Name">Only those of this name; absent for all.</param>
[Wire(16, 2), Since(3)]
internal sealed partial record GetAttributes([Max(AttributeName.MaxPartLength)] string? Name) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;
}

/// <summary>
/// One part of the answer to <c>GetAttributes</c>. Each part repeats all fields other than the attributes.
/// </summary>
/// <param name="Node">The node that answers.</param>
/// <param name="Level">The protocol level of its view; zero without one.</param>
/// <param name="IsCatchingUp">The node has quorum, and may still lack changes from before its view.</param>
/// <param name="Generation">See <see cref="ClusterGeneration.Number"/>. It changes only when the node restarts.</param>
/// <param name="IsIncomplete">
/// The node has not had the current attributes since its start, so one that is not listed may exist.
/// </param>
[Wire(16, 3), Since(3)]
internal sealed partial record AttributesListed(
    [Max(AttributeName.MaxPartLength)] string Node, bool IsQuorate, int Level, bool IsCatchingUp,
    [Max(NodeSet.Capacity)] IReadOnlyList<AttributeOwner> Nodes,
    [Max(AttributesListed.MaxAttributes)] IReadOnlyList<ListedAttribute> Attributes,
    [Since(FeatureLevel.Databases)] ulong Generation = 0,
    [Since(FeatureLevel.UnknownAttributes)] bool IsIncomplete = false) : ClientAnswer
{
    /// <summary>The number of attributes that fit into a frame even with the longest values.</summary>
    public const int MaxAttributes = 24;

    internal override bool IsObservation => true;
}

/// <summary>A configured node, as listed in <see cref="AttributesListed"/>.</summary>
/// <param name="Id">The node's index plus one, because agents read zero as no node.</param>
[Wire]
internal sealed partial record AttributeOwner(
    [Max(AttributeName.MaxPartLength)] string Name, int Id, bool IsMember, bool IsRemote);

/// <summary>An attribute and its value.</summary>
[Wire]
internal sealed partial record ListedAttribute(AttributeName Name, [Max(StateLimits.Value)] string Value);

/// <summary>The current value of an attribute. A null value means that there is no attribute of that name.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct AttributeValue(AttributeName Name, string? Value)
{
    /// <summary>
    /// The revision of the attribute's entry if its scope is <see cref="AttributeName.DatabaseScope"/>; else zero.
    /// </summary>
    internal ulong Revision { get; private init; }

    internal static AttributeValue FromEntry(AttributeName name, ClusterEntry entry) =>
        new(name, entry.Value) { Revision = name.Scope == AttributeName.DatabaseScope ? entry.Revision : 0 };
}

/// <summary>Reports committed attribute changes to the components of this node.</summary>
/// <param name="IsWhole">The list holds all attributes, and not only the changed ones.</param>
/// <param name="IsCurrent">
/// This node has caught up with the others for the first time since its start, so nothing older is missing.
/// </param>
public sealed record AttributesChanged(
    IReadOnlyList<AttributeValue> Changes, bool IsWhole, bool IsCurrent = false) : Event
{
    /// <summary>The number of the cluster's generation. It is set when the list holds all attributes.</summary>
    internal ulong Generation { get; init; }
}

/// <summary>
/// Reports on the coordinator that its attributes are up to date: every <see cref="AttributesChanged"/> for the current
/// replicated state has been raised before this event.
/// </summary>
internal sealed record AttributesCurrent(StateCurrent State) : Event;

/// <summary>
/// Lists the resources whose agents on this node changed their promotion score (the attribute that ranks the nodes for
/// promotion), and exited before the change was committed. The coordinator may therefore see the new state of a
/// resource together with its old score.
/// </summary>
internal sealed record ScoresOverdue(IReadOnlyList<string> Resources) : Event;

/// <summary>
/// The timer that ends the <see cref="SetAttribute.Delay"/> of the attribute with this key. It names no particular
/// change, so a timer that was set for an earlier change of the attribute may end a later change's delay early.
/// </summary>
internal sealed record DelayOver(string Key) : Alarm;

/// <summary>The timer that ends a client's wait for the commit of its <see cref="SetAttribute"/>.</summary>
internal sealed record AnswerDue(ClientCall Call) : Alarm;
