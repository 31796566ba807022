namespace Ocf.Monitor;

/// <summary>A table with its definition and its rows. A group of scalars has no keys, and one row.</summary>
/// <param name="Number">The table's sub-identifier below <c>ocfObjects</c>.</param>
/// <param name="Keys">The columns of the index. They come first, and are not accessible.</param>
/// <param name="Indices">The index of each row, in ascending order.</param>
internal sealed record MibTable(
    uint Number, string Name, string Description, MibObject[] Keys, MibColumn[] Columns, uint[][] Indices)
{
    /// <summary>
    /// The root of OCF-MIB. It is below the enterprise number reserved for examples (RFC 5612), because Ocf has none of
    /// its own.
    /// </summary>
    public static readonly uint[] Root = [1, 3, 6, 1, 4, 1, 32473, 2002];

    public static readonly Comparer<uint[]> OidComparer =
        Comparer<uint[]>.Create((a, b) => a.AsSpan().SequenceCompareTo(b));

    /// <summary>
    /// The OID that precedes the column number: the root, 1 for <c>ocfObjects</c>, and the number. A table with keys
    /// adds another 1 for its entry.
    /// </summary>
    private readonly uint[] _entryOid = Keys.Length == 0 ? [.. Root, 1, Number] : [.. Root, 1, Number, 1];

    public static TableBuilder<TRow> CreateBuilder<TRow>(
        uint number, string name, IEnumerable<TRow>? rows, string description) =>
        new(number, name, rows ?? [], description);

    /// <summary>Returns the value for an OID, or null if the OID is in none of this table's columns.</summary>
    public SnmpValue? Get(uint[] name)
    {
        var column = FindColumn(name);
        if (column < 0 || column >= Columns.Length) return null;
        var row = FindRow(name);
        return (row < 0 ? null : Columns[column].Read(row)) ?? new(SnmpType.NoSuchInstance);
    }

    /// <summary>Returns the variables after an OID in SNMP order: column by column, and row by row in each.</summary>
    public IEnumerable<VarBind> GetVariablesAfter(uint[] name, bool isInclusive = false)
    {
        var column = FindColumn(name);
        if (column >= Columns.Length) return [];
        if (column < 0) return EnumerateFrom(column: 0, row: 0);
        var row = FindRow(name);
        // If there is no such row, the result is the bitwise complement of the next row.
        if (row < 0) return EnumerateFrom((int)column, ~row);
        return EnumerateFrom((int)column, isInclusive ? row : row + 1);
    }

    /// <summary>Adds the indices and all values except measurements to a hash.</summary>
    public void AddStateTo(ref HashCode hash)
    {
        MibColumn[] stateColumns = [.. Columns.Where(column => !column.IsMeasurement)];
        for (var row = 0; row < Indices.Length; row++)
        {
            foreach (var part in Indices[row]) hash.Add(part);
            foreach (var column in stateColumns)
            {
                var value = column.Read(row).GetValueOrDefault();
                hash.Add((value.Type, value.Number));
                hash.AddBytes(value.Octets);
            }
        }
    }

    private IEnumerable<VarBind> EnumerateFrom(int column, int row)
    {
        for (; column < Columns.Length; column++, row = 0)
            for (; row < Indices.Length; row++)
                if (Columns[column].Read(row) is { } value)
                    yield return new([.. _entryOid, (uint)(Keys.Length + column + 1), .. Indices[row]], value);
    }

    /// <summary>
    /// Returns the column of an OID. The result is negative before the first column, and at least the column count
    /// after the last.
    /// </summary>
    private long FindColumn(uint[] name)
    {
        var isBelowEntry = name.Length > _entryOid.Length && name.AsSpan().StartsWith(_entryOid);
        // Column numbers start at 1 and count the keys too.
        if (isBelowEntry) return (long)name[_entryOid.Length] - Keys.Length - 1;
        return OidComparer.Compare(name, _entryOid) <= 0 ? -1 : Columns.Length;
    }

    private int FindRow(uint[] name) => Array.BinarySearch(Indices, name[(_entryOid.Length + 1)..], OidComparer);
}

/// <summary>The definition of an object in OCF-MIB.</summary>
/// <param name="Name">The name without the prefixes of the module and the table.</param>
internal sealed record MibObject(string Name, string Syntax, string Description);

/// <summary>A readable column of a table.</summary>
/// <param name="IsMeasurement">
/// Whether the value changes even in an idle cluster, and so does not affect <c>ocfGeneration</c>.
/// </param>
/// <param name="Read">Returns the value in a row, or null if it is unknown.</param>
internal sealed record MibColumn(MibObject Definition, bool IsMeasurement, Func<int, SnmpValue?> Read);
