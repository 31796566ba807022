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
/// <param name="KeyFile">For a removed node: the file of the last cluster key that it had.</param>
/// <param name="RetiredKey">
/// The content of that key. It is stored when a rotation replaces the key, so that members can still talk to the
/// removed node, and is dropped once <c>Tombstone</c> is no longer <c>Open</c>.
/// </param>
[Wire, Since(FeatureLevel.Stages)]
internal sealed partial record StageEntry(
    NodeStage Stage,
    NodeContact Node,
    ulong Awaits = 0,
    NodeId Sponsor = default,
    bool WasRemoved = false,
    [Since(FeatureLevel.Tombstones)] ulong Revision = 0,
    [Since(FeatureLevel.Tombstones), Max(4096)] string KeyFile = "",
    [Since(FeatureLevel.Tombstones)] TombstoneState Tombstone = TombstoneState.Open,
    [Since(FeatureLevel.Tombstones), Max(256)] Payload RetiredKey = default)
{
    public const string Prefix = ClusterEntry.Prefix + "stages/";

    public string Key => KeyOf(Node.Id);

    public static string KeyOf(NodeId node) => Prefix + node.Index.ToString(CultureInfo.InvariantCulture);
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
