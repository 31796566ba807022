using System.Text.Json;

namespace Ocf.Monitor;

/// <summary>
/// Builds a table of the SNMP MIB, with one method call for each column. The same calls define both the values that the
/// SNMP subagent serves and the text of the generated OCF-MIB file. Columns and enumeration values are numbered in
/// order, so new ones must go last. A null value means unknown, and is not served.
/// </summary>
/// <remarks>
/// SNMP addresses a row by its index, a sequence of numbers. <see cref="Key"/> and <see cref="Index"/> each append a
/// part to that index. A table without such parts is a group of scalars, and has a single row.
/// </remarks>
internal sealed class TableBuilder<TRow>(uint number, string tableName, IEnumerable<TRow> rows, string summary)
{
    private readonly List<(MibObject Definition, Func<TRow, uint[]> Read)> _indexParts = [];
    private readonly List<MibColumn> _columns = [];

    /// <summary>The rows in index order. <see cref="Build"/> sets them, and the columns read them later.</summary>
    private TRow[] _sortedRows = [];

    /// <summary>
    /// Adds a text as a part of the row index. The index may shorten the text, so a column with the full text is added
    /// too.
    /// </summary>
    public TableBuilder<TRow> Key(string name, Func<TRow, string> read, string description)
    {
        _indexParts.Add(
            (new($"{name}Key", "OcfKey", $"The key of ocf{tableName}{name}."), row => MibText.EncodeKey(read(row))));
        return Text(name, read, description);
    }

    /// <summary>Adds a number as a part of the row index.</summary>
    public TableBuilder<TRow> Index(string name, Func<TRow, long> read, string description)
    {
        _indexParts.Add(
            (new(name, "Unsigned32 (0..4294967295)", description), row => [uint.CreateTruncating(read(row))]));
        return this;
    }

    public TableBuilder<TRow> Text(string name, Func<TRow, string?> read, string description) => AddColumn(
        new(name, "OcfText", description),
        row => read(row) is { } text ? new(SnmpType.OctetString, Octets: MibText.Encode(text)) : null);

    /// <summary>Adds a TruthValue column, in which 1 is true and 2 is false (RFC 2579).</summary>
    public TableBuilder<TRow> Truth(string name, Func<TRow, bool?> read, string description) => AddColumn(
        new(name, "TruthValue", description),
        row => read(row) is { } truth ? new(SnmpType.Integer, truth ? 1u : 2u) : null);

    /// <summary>Adds an enumeration column, whose values are numbered from 1.</summary>
    public TableBuilder<TRow> Choice<T>(string name, Func<TRow, T?> read, string description) where T : struct, Enum
    {
        var values = Enum.GetValues<T>();
        var labels = values.Select((value, i) => $"{JsonNamingPolicy.CamelCase.ConvertName($"{value}")}({i + 1})");
        return AddColumn(
            new(name, $"INTEGER {{ {string.Join(", ", labels)} }}", description),
            row => read(row) is { } value ? new(SnmpType.Integer, (uint)(Array.IndexOf(values, value) + 1)) : null);
    }

    public TableBuilder<TRow> Number(string name, Func<TRow, long?> read, string description) =>
        AddColumn(new(name, "Unsigned32", description), row => ToSaturatedGauge(read(row)));

    public TableBuilder<TRow> Gauge(string name, Func<TRow, long?> read, string description) =>
        AddColumn(new(name, "Gauge32", description), row => ToSaturatedGauge(read(row)), isMeasurement: true);

    public TableBuilder<TRow> Counter(string name, Func<TRow, long?> read, string description) => AddColumn(
        new(name, "Counter32", description),
        row => read(row) is { } count ? new(SnmpType.Counter32, uint.CreateTruncating(count)) : null,
        isMeasurement: true);

    /// <summary>Adds a DateAndTime column. <paramref name="read"/> returns milliseconds since 1970.</summary>
    public TableBuilder<TRow> Time(string name, Func<TRow, long?> read, string description) => AddColumn(
        new(name, "DateAndTime", description),
        row => read(row) is { } at ? ToDateAndTime(DateTimeOffset.FromUnixTimeMilliseconds(at)) : null);

    public MibTable Build()
    {
        SortedDictionary<uint[], TRow> byIndex = new(MibTable.OidComparer);
        foreach (var row in rows)
        {
            // The single row of a group of scalars has the index 0.
            uint[] index = _indexParts.Count == 0 ? [0] : [.. _indexParts.SelectMany(key => key.Read(row))];
            byIndex[index] = row;
        }

        _sortedRows = [.. byIndex.Values];
        return new(number, tableName, summary, [.. _indexParts.Select(key => key.Definition)], [.. _columns],
            [.. byIndex.Keys]);
    }

    private static SnmpValue? ToSaturatedGauge(long? value) =>
        value is { } known ? new(SnmpType.Gauge32, uint.CreateSaturating(known)) : null;

    /// <summary>Encodes a UTC time as in RFC 2579: date, time, tenths of a second, and the offset +0:00.</summary>
    private static SnmpValue ToDateAndTime(DateTimeOffset at) => new(SnmpType.OctetString, Octets:
    [
        (byte)(at.Year >> 8), (byte)(at.Year & 0xff), (byte)at.Month, (byte)at.Day,
        (byte)at.Hour, (byte)at.Minute, (byte)at.Second, (byte)(at.Millisecond / 100), (byte)'+', 0, 0,
    ]);

    private TableBuilder<TRow> AddColumn(MibObject definition, Func<TRow, SnmpValue?> read, bool isMeasurement = false)
    {
        _columns.Add(new(definition, isMeasurement, rowIndex => read(_sortedRows[rowIndex])));
        return this;
    }
}
