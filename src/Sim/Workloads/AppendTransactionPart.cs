using Ocf.Groups;

namespace Ocf.Sim;

/// <summary>
/// The part of an <see cref="AppendTransaction"/> that takes place in the store of one node. Each key of a store holds
/// a list of values, separated by spaces. The transaction reads some lists, and appends its value to some of those.
/// </summary>
/// <param name="Store">The node that has the store.</param>
/// <param name="Keys">The lists that the transaction reads, and whether it appends to each.</param>
internal sealed record AppendTransactionPart(SimNode Store, IReadOnlyList<(string Key, bool IsAppended)> Keys)
{
    private StoreTold? _readResult;
    private int _diskNumberAtRead;

    public string Name => AppendWorkload.GetStoreName(Store);

    public bool HasBeenRead => _readResult is not null;

    /// <summary>
    /// Whether the disk that was read has been replaced. The store is not replicated, so the new disk holds a different
    /// store.
    /// </summary>
    public bool IsDiskReplaced => HasBeenRead && _diskNumberAtRead != CurrentDiskNumber;

    private int CurrentDiskNumber => Store.Disk.ReplacementCount;

    public ReadStore ReadRequest => new([.. Keys.Select(each => each.Key)]);

    /// <summary>The values that were read, keyed by a list name that is unique across all stores.</summary>
    public IEnumerable<KeyValuePair<string, IReadOnlyList<string>>> Reads => Keys.Select((each, index) =>
        KeyValuePair.Create<string, IReadOnlyList<string>>(
            GetListName(each.Key), GetValueReadAt(index).Split(' ', StringSplitOptions.RemoveEmptyEntries)));

    /// <summary>The names of the lists to which the transaction appends.</summary>
    public IEnumerable<string> Appends => Keys.Where(each => each.IsAppended).Select(each => GetListName(each.Key));

    public void RecordReadResult(StoreTold response)
    {
        _readResult = response;
        _diskNumberAtRead = CurrentDiskNumber;
    }

    /// <summary>
    /// Creates the request that prepares this part. It names the versions that were read, so that the store can detect
    /// a conflict, and gives each appended list its new content.
    /// </summary>
    public PrepareBranch CreatePrepareRequest(string branch, string value, bool isOnePhase)
    {
        var reads = Keys.Select((each, index) => new StoreRead(each.Key, _readResult?.Entries[index].Version ?? 0));
        var writes = Keys.Index()
            .Where(each => each.Item.IsAppended)
            .Select(each => new StoreWrite(each.Item.Key, $"{GetValueReadAt(each.Index)} {value}"));
        return new(branch, [.. reads], [.. writes], isOnePhase);
    }

    /// <summary>Names a list. A replacement disk holds a different store, so its lists get different names.</summary>
    private string GetListName(string key) =>
        _diskNumberAtRead == 0 ? $"{Name}/{key}" : $"{Name}/{key} on disk {_diskNumberAtRead + 1}";

    private string GetValueReadAt(int index) => _readResult?.Entries[index].Value ?? "";
}
