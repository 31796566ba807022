using Ocf.Groups;

namespace Ocf.Sim;

/// <summary>What one transaction does in the store of one node.</summary>
/// <param name="Keys">The lists that it reads, and whether it appends to them.</param>
internal sealed record AppendPart(SimNode Store, IReadOnlyList<(string Key, bool IsAppended)> Keys)
{
    private StoreTold? _readResult;
    private int _disk;

    public string Name => AppendWorkload.NameOf(Store);

    public bool IsRead => _readResult is not null;

    /// <summary>
    /// Whether the disk that was read has been replaced. The store is not replicated, so the new disk holds a different
    /// store.
    /// </summary>
    public bool IsGone => IsRead && _disk != Disk;

    private int Disk => Store.Disk.Number;

    public ReadStore Question => new([.. Keys.Select(each => each.Key)]);

    /// <summary>The values that were read, keyed by a list name that is unique across all stores.</summary>
    public IEnumerable<KeyValuePair<string, IReadOnlyList<string>>> Reads => Keys.Select((each, place) =>
        KeyValuePair.Create<string, IReadOnlyList<string>>(
            ListOf(each.Key), ValueAt(place).Split(' ', StringSplitOptions.RemoveEmptyEntries)));

    public IEnumerable<string> Appends => Keys.Where(each => each.IsAppended).Select(each => ListOf(each.Key));

    public void Learn(StoreTold response)
    {
        _readResult = response;
        _disk = Disk;
    }

    public PrepareBranch Prepare(string branch, string value, bool isAlone) => new(
        branch,
        [.. Keys.Select((each, place) => new StoreRead(each.Key, _readResult?.Entries[place].Version ?? 0))],
        [
            .. from each in Keys.Index()
               where each.Item.IsAppended
               select new StoreWrite(each.Item.Key, $"{ValueAt(each.Index)} {value}"),
        ],
        isAlone);

    private string ListOf(string key) => _disk == 0 ? $"{Name}/{key}" : $"{Name}/{key} on disk {_disk + 1}";

    private string ValueAt(int place) => _readResult?.Entries[place].Value ?? "";
}
