using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The contents of the status other than nodes and resources. They are sent in parts, each of which repeats the fields
/// that are not lists.
/// </summary>
/// <param name="Node">The node that answers.</param>
/// <param name="Version">The version of the program that runs this node.</param>
/// <param name="Revision">The revision of the configuration that this node runs; zero before the first change.</param>
/// <param name="View">Absent until the node is a member.</param>
/// <param name="IsQuorate">
/// Whether the view has enough votes. A node of a two-node cluster has quorum alone, but its clients must also wait
/// until the other node is fenced.
/// </param>
/// <param name="IsCoordinator">This node decides for the others now.</param>
/// <param name="IsStable">This node coordinates, and has nothing left to do.</param>
/// <param name="HasLeft">This node has left the cluster and is about to end; the view is its last one.</param>
/// <param name="Fencing">This node's <c>pending</c> fencing actions, followed by the history, newest first.</param>
/// <param name="Bans">The operators' bans, and the negative scores in the configuration that name a node.</param>
/// <param name="Places">
/// For the resource that the request wanted explained: why it runs on each node, or does not. Empty if the answering
/// node cannot know that.
/// </param>
/// <param name="Components">The status of each component, lowest layer first.</param>
/// <param name="Missing">Agents of the configuration that this node cannot run, each with the reason.</param>
/// <param name="Mismatches">Nodes and packets with another configuration, release or key.</param>
/// <param name="Concerns">Problems on this node that should be fixed, but keep nothing from running.</param>
/// <param name="Waits">What the cluster as a whole is waiting for, and then each resource; at most 50.</param>
/// <param name="ChangedAt">When the configuration was changed, in seconds since 1970; zero if unknown.</param>
/// <param name="ChangedBy">Such as <c>root@alice</c>; empty for a file that was edited by hand.</param>
[Wire]
public sealed partial record StatusDetails(
    [Max(WireBounds.Text)] string Cluster,
    [Max(MemberTold.MaxName)] string Node,
    [Max(WireBounds.Id)] string Version,
    ulong Revision,
    View? View,
    bool IsQuorate,
    bool IsCoordinator,
    bool IsStable,
    bool HasLeft,
    [Max(StatusDetails.MaxItems)] IReadOnlyList<FenceLine> Fencing,
    [Max(StatusDetails.MaxDevices)] IReadOnlyList<DeviceSummary> Devices,
    [Max(StatusDetails.MaxItems)] IReadOnlyList<LocationSummary> Bans,
    [Max(StatusDetails.MaxItems)] IReadOnlyList<LocationSummary> Moves,
    [Max(NodeSet.Capacity)] IReadOnlyList<PlaceSummary> Places,
    [Max(1)] IReadOnlyList<StatusSection> Components,
    [Max(StatusDetails.MaxItems, WireBounds.Text)] IReadOnlyList<string> Missing,
    [Max(StatusDetails.MaxItems, WireBounds.Text)] IReadOnlyList<string> Mismatches,
    [Max(StatusDetails.MaxItems, WireBounds.Text)] IReadOnlyList<string> Concerns,
    [Max(WaitSummary.MaxListed)] IReadOnlyList<WaitSummary> Waits,
    long ChangedAt,
    [Max(255)] string ChangedBy)
{
    // The limits of a list in one part.
    // A part has only one long list, and this many items of maximum length fit in one frame.
    private const int MaxItems = 400;
    private const int MaxDevices = 40;

    public static StatusDetails Empty { get; } =
        new(
            Cluster: "",
            Node: "",
            Version: "",
            Revision: 0,
            View: null,
            IsQuorate: false,
            IsCoordinator: false,
            IsStable: false,
            HasLeft: false,
            Fencing: [],
            Devices: [],
            Bans: [],
            Moves: [],
            Places: [],
            Components: [],
            Missing: [],
            Mismatches: [],
            Concerns: [],
            Waits: [],
            ChangedAt: 0,
            ChangedBy: "");

    /// <summary>Reassembles the parts that <see cref="Split"/> has produced; null if there are none.</summary>
    internal static StatusDetails? Join(IReadOnlyList<StatusDetails> parts) =>
        parts is [var first, ..] ? first.WithListsOf(parts) : null;

    /// <summary>Splits the details into parts that each fit in one frame.</summary>
    internal IReadOnlyList<StatusDetails> Split()
    {
        var withoutLists = WithListsOf([]);
        return
        [
            withoutLists with { Places = Places, Waits = Waits },
            .. Fencing.Chunk(MaxItems).Select(chunk => withoutLists with { Fencing = chunk }),
            .. Devices.Chunk(MaxDevices).Select(chunk => withoutLists with { Devices = chunk }),
            .. Bans.Chunk(MaxItems).Select(chunk => withoutLists with { Bans = chunk }),
            .. Moves.Chunk(MaxItems).Select(chunk => withoutLists with { Moves = chunk }),
            .. Components.Select(section => withoutLists with { Components = [section] }),
            .. Missing.Chunk(MaxItems).Select(chunk => withoutLists with { Missing = chunk }),
            .. Mismatches.Chunk(MaxItems).Select(chunk => withoutLists with { Mismatches = chunk }),
            .. Concerns.Chunk(MaxItems).Select(chunk => withoutLists with { Concerns = chunk }),
        ];
    }

    /// <summary>Returns these details with each list replaced by the concatenation of that list in the parts.</summary>
    private StatusDetails WithListsOf(IReadOnlyList<StatusDetails> parts) => this with
    {
        Places = [.. parts.SelectMany(part => part.Places)],
        Fencing = [.. parts.SelectMany(part => part.Fencing)],
        Devices = [.. parts.SelectMany(part => part.Devices)],
        Bans = [.. parts.SelectMany(part => part.Bans)],
        Moves = [.. parts.SelectMany(part => part.Moves)],
        Components = [.. parts.SelectMany(part => part.Components)],
        Missing = [.. parts.SelectMany(part => part.Missing)],
        Mismatches = [.. parts.SelectMany(part => part.Mismatches)],
        Concerns = [.. parts.SelectMany(part => part.Concerns)],
        Waits = [.. parts.SelectMany(part => part.Waits)],
    };
}

/// <summary>A fence device.</summary>
/// <param name="AnsweredSecondsAgo">Seconds since it last answered a member correctly; absent if it never has.</param>
/// <param name="Problem">Which members cannot rely on it, and why; empty if there are none.</param>
/// <param name="Targets">The nodes that it can fence.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record DeviceSummary(
    [Max(WireBounds.Id)] string Id,
    [Max(WireBounds.Text)] string Agent,
    long? AnsweredSecondsAgo,
    [Max(4 * WireBounds.Text)] string Problem,
    [Max(NodeSet.Capacity, MemberTold.MaxName)] IReadOnlyList<string> Targets)
{
    /// <summary>Whether all members can rely on it; null until it has answered or failed.</summary>
    internal bool? IsUsable
    {
        get
        {
            if (Problem != "") return false;
            return AnsweredSecondsAgo is null ? null : true;
        }
    }
}

/// <summary>A ban of a group from a node, or its move to one.</summary>
/// <param name="Id">Pacemaker's name for the constraint. An operator's constraint begins with <c>cli-</c>.</param>
/// <param name="Until">When it ends by itself, in seconds since 1970; zero for never.</param>
/// <param name="IsPromotedOnly">The ban keeps the promoted role off the node, and no other.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LocationSummary(
    [Max(WireBounds.Text)] string Id,
    [Max(WireBounds.Text)] string Resource,
    [Max(MemberTold.MaxName)] string Node,
    int Score,
    long Until = 0,
    bool IsPromotedOnly = false);

/// <summary>Why a group runs on a node, or does not.</summary>
/// <param name="Text">Such as "could run it" or "is in standby".</param>
/// <param name="Score">How much the group wants to be there; absent where that does not matter.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record PlaceSummary(
    [Max(MemberTold.MaxName)] string Node, [Max(WireBounds.Text)] string Text, int? Score);

/// <summary>Describes what the cluster or a resource is waiting for.</summary>
/// <param name="Subject"><c>cluster</c>, or the id of a resource or group.</param>
/// <param name="Remedies">Each removes one cause. Empty if the wait ends by itself.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record WaitSummary(
    [Max(WireBounds.Id)] string Subject,
    [Max(WireBounds.Text)] string Reason,
    [Max(WaitSummary.MaxRemedies)] IReadOnlyList<Remedy> Remedies)
{
    /// <summary>The subject of the wait that concerns the whole cluster.</summary>
    internal const string ClusterSubject = "cluster";
    internal const int MaxRemedies = 8;

    /// <summary>The maximum number of waits in a status. Each resource also reports its own obstacle.</summary>
    internal const int MaxListed = 50;
}

/// <summary>A command that ends a wait.</summary>
/// <param name="Condition">Where to run it, or what to make sure of first; may be empty.</param>
/// <param name="Command">For a shell. The operator fills in <c>FILE</c> and <c>NODE</c>.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record Remedy([Max(500)] string Condition, [Max(500)] string Command);
