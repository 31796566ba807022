using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Asks a node with another configuration for the revisions that the sender does not know.</summary>
/// <param name="After">The number of the last revision that the sender knows.</param>
/// <param name="Digest">The digest of that revision's text; zero if the sender does not have the text.</param>
[Wire(12, 0), Since(2), ReleasedAt(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ChangeWanted(ulong After, [Since(3), Fixed64] ulong Digest) : Message
{
    internal override int PeerLevel => FeatureLevel.ConfigurationChanges;
}

/// <summary>Carries the whole text of a committed revision of the configuration to a peer.</summary>
/// <param name="Number">The revision number.</param>
[Wire(12, 1), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ChangeGiven(ulong Number, [Max(StateLimits.Value)] string Text) : Message
{
    internal override int PeerLevel => FeatureLevel.ConfigurationChanges;
}

/// <summary>A part of a revision that is too long for a <see cref="ChangeGiven"/>.</summary>
/// <param name="Digest">The digest of the whole text.</param>
[Wire(12, 3), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record RevisionPart(
    ulong Number,
    [Fixed64] ulong Digest,
    [Max(RevisionEntries.MaxParts)] int Index,
    [Max(RevisionEntries.MaxParts)] int Count,
    [Max(StateLimits.Value)] string Text) : Message
{
    internal override int PeerLevel => FeatureLevel.RevisionParts;
}

/// <summary>Asks the sender of a <see cref="RevisionPart"/> for another one.</summary>
[Wire(12, 4), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record RevisionPartWanted(ulong Number, [Max(RevisionEntries.MaxParts)] int Index) : Message
{
    internal override int PeerLevel => FeatureLevel.RevisionParts;
}

/// <summary>
/// Reports that the revision with this number has settled: a majority of its nodes has formed a view under it. That
/// majority knew that the nodes which the revision removed were off.
/// </summary>
/// <param name="Nodes">All nodes of the configuration after the change.</param>
[Wire(12, 2), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ChangeSettled(ulong Number, NodeSet Nodes) : Message;

/// <summary>
/// The record on disk of the newest revision that this node has itself seen settle (see <see cref="ChangeSettled"/>).
/// </summary>
[Wire(12, 32), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record SettledRecord(ulong Number, NodeSet Nodes) : Record;

/// <summary>A peer has reported a newer <see cref="ChangeSettled"/>.</summary>
internal sealed record RevisionSettled(ChangeSettled Change) : Event;

/// <summary>
/// Allows this node to accept revisions from a node that is missing from its configuration, because that node may have
/// the revision that adds it.
/// </summary>
internal sealed record StrangerTrusted(NodeId Node) : Event;
