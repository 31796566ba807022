using Ocf.Groups;

namespace Ocf.Sim;

/// <summary>What one transaction does in the store of one node.</summary>
/// <param name="Keys">The lists that it reads, and whether it appends to them.</param>
internal sealed record AppendPart(SimNode Store, IReadOnlyList<(string Key, bool IsAppended)> Keys)
{
    private StoreTold? _readResult;
    private int _diskNumberAtRead;

    public string Name => AppendWorkload.GetStoreName(Store);

    public bool IsRead => _readResult is not null;

    /// <summary>
    /// Whether the disk that was read has been replaced. The store is not replicated, so the new disk holds a different
    /// store.
    /// </summary>
    public bool IsDiskReplaced => IsRead && _diskNumberAtRead != CurrentDiskNumber;

    private int CurrentDiskNumber => Store.Disk.ReplacementCount;

    public ReadStore ReadRequest => new([.. Keys.Select(each => each.Key)]);

    /// <summary>The values that were read, keyed by a list name that is unique across all stores.</summary>
    public IEnumerable<KeyValuePair<string, IReadOnlyList<string>>> Reads => Keys.Select((each, index) =>
        KeyValuePair.Create<string, IReadOnlyList<string>>(
            GetListName(each.Key), ValueAt(index).Split(' ', StringSplitOptions.RemoveEmptyEntries)));

    public IEnumerable<string> Appends => Keys.Where(each => each.IsAppended).Select(each => GetListName(each.Key));

    public void RecordReadResult(StoreTold response)
    {
        _readResult = response;
        _diskNumberAtRead = CurrentDiskNumber;
    }

    public PrepareBranch CreatePrepareRequest(string branch, string value, bool isOnePhase) => new(
        branch,
        [.. Keys.Select((each, index) => new StoreRead(each.Key, _readResult?.Entries[index].Version ?? 0))],
        [
            .. from each in Keys.Index()
               where each.Item.IsAppended
               select new StoreWrite(each.Item.Key, $"{ValueAt(each.Index)} {value}"),
        ],
        isOnePhase);

    private string GetListName(string key) =>
        _diskNumberAtRead == 0 ? $"{Name}/{key}" : $"{Name}/{key} on disk {_diskNumberAtRead + 1}";

    private string ValueAt(int index) => _readResult?.Entries[index].Value ?? "";
}
