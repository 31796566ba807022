using System.Collections;
using System.Data.Common;
using System.Diagnostics.CodeAnalysis;

namespace Ocf.Cli;

/// <summary>The rows that a shell has printed. Each column is a text, and has no name.</summary>
internal sealed class ShellRows(List<string[]> rows) : DbDataReader
{
    private int _row = -1;

    public override int Depth => 0;

    public override int FieldCount => rows[_row].Length;

    public override bool HasRows => rows.Count > 0;

    public override bool IsClosed => false;

    public override int RecordsAffected => -1;

    public override object this[int ordinal] => GetString(ordinal);

    public override object this[string name] => throw NoText();

    public override bool Read() => ++_row < rows.Count;

    public override bool NextResult() => false;

    public override string GetString(int ordinal) => rows[_row][ordinal];

    public override object GetValue(int ordinal) => GetString(ordinal);

    public override bool IsDBNull(int ordinal) => false;

    public override string GetDataTypeName(int ordinal) => "text";

    [return: DynamicallyAccessedMembers(
        DynamicallyAccessedMemberTypes.PublicFields | DynamicallyAccessedMemberTypes.PublicProperties)]
    public override Type GetFieldType(int ordinal) => typeof(string);

    public override bool GetBoolean(int ordinal) => throw NoText();

    public override byte GetByte(int ordinal) => throw NoText();

    public override char GetChar(int ordinal) => throw NoText();

    public override DateTime GetDateTime(int ordinal) => throw NoText();

    public override decimal GetDecimal(int ordinal) => throw NoText();

    public override double GetDouble(int ordinal) => throw NoText();

    public override float GetFloat(int ordinal) => throw NoText();

    public override Guid GetGuid(int ordinal) => throw NoText();

    public override short GetInt16(int ordinal) => throw NoText();

    public override int GetInt32(int ordinal) => throw NoText();

    public override long GetInt64(int ordinal) => throw NoText();

    public override string GetName(int ordinal) => throw NoText();

    public override int GetOrdinal(string name) => throw NoText();

    public override int GetValues(object[] values) => throw NoText();

    public override IEnumerator GetEnumerator() => throw NoText();

    public override long GetBytes(int ordinal, long dataOffset, byte[]? buffer, int bufferOffset, int length) =>
        throw NoText();

    public override long GetChars(int ordinal, long dataOffset, char[]? buffer, int bufferOffset, int length) =>
        throw NoText();

    private static NotSupportedException NoText() => new("a shell gives each column as a text, by its place");
}
