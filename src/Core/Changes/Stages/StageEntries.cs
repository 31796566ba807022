using System.Buffers.Text;
using System.Globalization;
using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// A node's stage (learner, voter or removed), as stored in the replicated state.
/// </summary>
/// <remarks>
/// A node is added or removed in three steps:
/// <list type="number">
/// <item>This entry is written. It counts only while the node is not in the configuration.</item>
/// <item>The revision that adds or removes the node is committed. That commit alone decides the outcome.</item>
/// <item>The entry is "settled": rewritten to show whether the revision was committed.</item>
/// </list>
/// The entry of a removed node is called its tombstone.
/// </remarks>
/// <param name="Awaits">
/// The revision that is to add or remove the node; zero once <see cref="NodeStageTracker"/> has settled the entry.
/// </param>
/// <param name="Sponsor">The member that tries to commit that revision.</param>
/// <param name="WasRemoved">For a learner: it becomes a removed node again if the addition fails.</param>
/// <param name="Revision">For a settled entry: the revision that added or removed the node.</param>
/// <param name="Keys">
/// The cluster keys that the machine may have, oldest first. They are recorded for a removed node, and for a voter that
/// was away when the cluster dropped a key.
/// </param>
[Wire, Since(FeatureLevel.Stages)]
internal sealed partial record StageEntry(
    NodeStage Stage,
    NodeContact Node,
    ulong Awaits,
    NodeId Sponsor,
    bool WasRemoved,
    [Since(FeatureLevel.Tombstones)] ulong Revision,
    [Since(FeatureLevel.Tombstones), Max(StageEntry.MaxKeys)] IReadOnlyList<HeldKey> Keys,
    [Since(FeatureLevel.Tombstones)] TombstoneState Tombstone = TombstoneState.Open)
{
    /// <summary>The two keys of the first rotation that the node has missed, and two that were in use later.</summary>
    public const int MaxKeys = 4;

    public const string Prefix = ClusterEntry.Prefix + "stages/";

    public string Key => KeyOf(Node.Id);

    public static string KeyOf(NodeId node) => Prefix + node.Index.ToString(CultureInfo.InvariantCulture);

    /// <summary>Creates a settled entry that records nothing but the stage.</summary>
    public static StageEntry Create(NodeStage stage, NodeContact node) =>
        new(stage, node, Awaits: 0, Sponsor: default, WasRemoved: false, Revision: 0, Keys: []);

    /// <summary>Returns the entry with the oldest of its earlier keys, followed by those that are in use.</summary>
    public StageEntry WithKeysInUse(IReadOnlyList<string> files)
    {
        var olderKeys = Keys.Where(key => !key.IsAmong(files)).Take(MaxKeys - files.Count);
        return this with { Keys = [.. olderKeys, .. files.Reverse().Select(file => new HeldKey(file))] };
    }
}

/// <summary>A cluster key that the machine of an absent or removed node may have.</summary>
/// <param name="File">The file that had the key, in the form that the setting <c>key-file</c> has.</param>
/// <param name="Digest">
/// Identifies the key once the cluster has dropped ("retired") it, so that it is not put to use again. Zero until then.
/// </param>
/// <param name="Secret">
/// The content of a retired key, with which the members can still talk to the node after its removal. Empty once the
/// tombstone is no longer open.
/// </param>
[Wire, Since(FeatureLevel.Tombstones)]
internal sealed partial record HeldKey(
    [Max(4096)] string File, [Fixed64] ulong Digest = 0, [Max(256)] Payload Secret = default)
{
    public bool IsRetired => Digest != 0;

    /// <summary>Whether one of the files has this key. A later key may reuse the file name of a retired one.</summary>
    public bool IsAmong(IReadOnlyList<string> files) => !IsRetired && files.Contains(File);
}

/// <summary>What is known of the machine of a removed node.</summary>
internal enum TombstoneState
{
    /// <summary>The node may not know of its removal, and may act as a member when it starts.</summary>
    Open,

    /// <summary>The node has stored its removal, and runs nothing.</summary>
    Acknowledged,

    /// <summary>An operator has confirmed that the node's cluster file, key and data are deleted.</summary>
    Wiped,
}

/// <summary>Encodes a wire record as the Base64 value of an entry in the replicated state, and decodes it.</summary>
internal static class EntryCodec
{
    /// <summary>Returns the action that stores the record under the key.</summary>
    public static StateAction CreateWriteAction<T>(string key, T record)
        where T : IWirePart<T> => new(StateActionKind.Set, key, Convert.ToBase64String(record.Pack().Bytes.Span));

    /// <returns>
    /// Null if the value is missing or invalid, for example because an administrator wrote it by hand.
    /// </returns>
    public static T? Read<T>(string? value)
        where T : class, IWirePart<T>
    {
        if (value is null || !Base64.IsValid(value)) return null;
        var data = new Payload(Convert.FromBase64String(value));
        return data.DecodesAs<T>(_ => true) ? data.Unpack<T>() : null;
    }
}
