using System.Globalization;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Reads and lays out the revisions of the configuration in the replicated state. A revision is one entry. If its text
/// is too long for one value, that entry holds only the number of parts, and the parts are written before it. Here a
/// "revision" is a version of the configuration, and a "state revision" is a version of the replicated state.
/// </summary>
internal sealed class RevisionEntries
{
    public const int MaxParts = 16;

    private const int MaxRevisions = 20;

    /// <summary>
    /// The most bytes that the kept revisions may take. The replicated state sets space aside for them (see
    /// <see cref="StateSpaceTracker"/>), and this limit leaves enough of that space free to write the next revision.
    /// </summary>
    private const int MaxHistoryBytes = 1400 << 10;

    // The entry of a revision that is stored in parts has this text, followed by the number of parts.
    private const string PartCountPrefix = "parts ";

    /// <summary>
    /// The prefix of the keys of parts. Clients of earlier releases know no parts, and mistake any such key for
    /// revision 0. The leading dot sorts these keys before the key of the real revision 0, so those clients read the
    /// real one last, and it overwrites the mistaken ones.
    /// </summary>
    private const string PartPrefix = ConfigurationChanges.Prefix + ".parts/";

    // By key: the entry's value, and the state revision that last wrote it.
    private readonly SortedDictionary<string, (string Value, ulong Changed)> _entries = new(StringComparer.Ordinal);

    /// <summary>The numbers of the revisions that are kept, oldest first. The keys of parts are skipped.</summary>
    public IEnumerable<ulong> Numbers =>
        from key in _entries.Keys
        let number = ConfigurationChanges.NumberOf(key)
        where key == ConfigurationChanges.KeyOf(number)
        select number;

    /// <summary>The number of the newest revision; zero if there is none.</summary>
    public ulong NewestNumber => Numbers.LastOrDefault();

    public static RevisionEntries FromEntries(IEnumerable<ClusterEntry> entries)
    {
        var revisions = new RevisionEntries();
        foreach (var entry in entries) revisions.Apply(entry);
        return revisions;
    }

    /// <summary>Returns the maximum length of a revision's text at a protocol level.</summary>
    public static int GetMaxTextLength(int level) =>
        StateLimits.Value * (level < FeatureLevel.RevisionParts ? 1 : MaxParts);

    public static int CountParts(string text) => (text.Length + StateLimits.Value - 1) / StateLimits.Value;

    public static string PartOf(string text, int index) =>
        text[(index * StateLimits.Value)..Math.Min(text.Length, (index + 1) * StateLimits.Value)];

    /// <summary>Returns the writes that store a revision. The last one commits it.</summary>
    public static IEnumerable<StateAction> CreateWrites(AgreedText revision)
    {
        var number = revision.Number;
        var text = revision.Text;
        var partCount = CountParts(revision.Text);
        if (partCount > 1)
            for (var i = 0; i < partCount; i++)
                yield return new(StateActionKind.Set, PartKeyOf(number, i), PartOf(text, i));
        var headValue = partCount > 1 ? PartCountPrefix + partCount.ToString(CultureInfo.InvariantCulture) : text;
        yield return new(StateActionKind.Set, ConfigurationChanges.KeyOf(number), headValue);
    }

    /// <summary>Applies the write or the removal of an entry of the replicated state.</summary>
    /// <returns>False if the entry does not belong to a revision.</returns>
    public bool Apply(ClusterEntry entry)
    {
        if (!entry.Key.StartsWith(ConfigurationChanges.Prefix, StringComparison.Ordinal)) return false;
        if (entry.Value is null) _entries.Remove(entry.Key);
        else _entries[entry.Key] = (entry.Value, entry.Revision);
        return true;
    }

    public void Clear() => _entries.Clear();

    /// <summary>Returns a revision with its whole text, which is joined from its parts if necessary.</summary>
    public AgreedText Read(ulong number)
    {
        var headValue = ValueOf(ConfigurationChanges.KeyOf(number));
        if (!headValue.StartsWith(PartCountPrefix, StringComparison.Ordinal)) return new(number, headValue);
        var countText = headValue.AsSpan(PartCountPrefix.Length);
        var hasCount = int.TryParse(countText, NumberStyles.None, CultureInfo.InvariantCulture, out var partCount);
        // A malformed count is returned as the text itself.
        if (!hasCount || partCount > MaxParts) return new(number, headValue);
        return new(number, string.Concat(Enumerable.Range(0, partCount).Select(i => ValueOf(PartKeyOf(number, i)))));
    }

    /// <summary>
    /// Returns the highest revision number that any node may have, given the current state revision.
    /// <para>
    /// Suppose n1 of a two-node cluster has taken over without n2. Meanwhile n2 may have committed revisions alone. If
    /// n2 returned with a higher number than n1's next revision, n2's file would win and undo n1's change. So n1 skips
    /// a range of revision numbers for each takeover since its last change.
    /// </para>
    /// </summary>
    public ulong GetHighestPossibleNumber(ulong stateRevision)
    {
        // Find the state revision from which to count takeovers. If the configuration was never changed, count from
        // the beginning: revision 0 is written only just before the first change, later than those takeovers.
        var lastChangeStateRevision =
            NewestNumber == 0 ? 0 : Math.Min(stateRevision, _entries[ConfigurationChanges.KeyOf(NewestNumber)].Changed);

        // Each takeover skips a fixed number of epochs, and so makes the state revision jump by a fixed amount.
        var stateRevisionsPerTakeover = EpochGaps.Takeover * EpochGaps.RevisionsPerEpoch;
        var numbersPerTakeover = EpochGaps.Takeover / EpochGaps.EpochsPerFileRevision;
        var takeovers = (stateRevision - lastChangeStateRevision) / stateRevisionsPerTakeover;
        return NewestNumber + takeovers * numbersPerTakeover;
    }

    /// <summary>Returns a condition that holds while that revision's entry is unchanged, or still absent.</summary>
    public StateCondition CreateUnchangedCondition(ulong number) =>
        new(ConfigurationChanges.KeyOf(number), _entries.GetValueOrDefault(ConfigurationChanges.KeyOf(number)).Changed);

    /// <summary>
    /// Returns the keys to remove to make room for another revision, oldest first, including parts left by failed
    /// attempts.
    /// </summary>
    public IEnumerable<string> GetKeysToEvict(AgreedText next)
    {
        var expired = new List<string>();
        // Add up the revisions from the new one back to the oldest. Those beyond either limit are evicted.
        var count = 1;
        var bytes = next.Text.Length;
        foreach (var number in Numbers.Reverse())
        {
            var partKeys =
                Enumerable.Range(0, MaxParts).Select(i => PartKeyOf(number, i)).TakeWhile(_entries.ContainsKey);
            string[] keys = [.. partKeys.Reverse(), ConfigurationChanges.KeyOf(number)];
            bytes += keys.Sum(key => ValueOf(key).Length);
            count++;
            if (count > MaxRevisions || bytes > MaxHistoryBytes) expired.InsertRange(0, keys);
        }

        return expired;
    }

    private static string PartKeyOf(ulong number, int part) =>
        string.Create(CultureInfo.InvariantCulture, $"{PartPrefix}{number:D10}/{part:D2}");

    private string ValueOf(string key) => _entries.TryGetValue(key, out var entry) ? entry.Value : "";
}
