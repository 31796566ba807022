using System.Net;

namespace Ocf.Pacemaker;

/// <summary>
/// The text of a CIB, and where its attributes stand. A large cluster has half a million of them, so a value becomes a
/// string only when it is asked for, and equal values share one.
/// </summary>
internal sealed class CibSource(string text)
{
    private readonly HashSet<string>.AlternateLookup<ReadOnlySpan<char>> _strings =
        new HashSet<string>(StringComparer.Ordinal).GetAlternateLookup<ReadOnlySpan<char>>();

    /// <summary>By the key of a name. Most values are those of the element before, which spares their hash.</summary>
    private readonly string?[] _recent = new string?[64];

    private List<int>? _lineEnds;

    /// <summary>In the order of the text.</summary>
    public List<CibAttribute> Attributes { get; } = [];

    public ReadOnlySpan<char> NameOf(in CibAttribute attribute) => text.AsSpan(attribute.Name, attribute.NameLength);

    public ReadOnlySpan<char> ValueOf(in CibAttribute attribute)
    {
        var written = text.AsSpan(attribute.Value, attribute.ValueLength);
        return attribute.IsLiteral ? written : Decode(written.ToString());
    }

    /// <summary>XML reads a line break or a tab in a value as a space.</summary>
    private static string Decode(string written) => WebUtility.HtmlDecode(
        written.Replace("\r\n", " ", StringComparison.Ordinal)
            .Replace('\r', ' ').Replace('\n', ' ').Replace('\t', ' '));

    /// <summary>A number below 64 that differs for most names, so that one word holds a set of them.</summary>
    public static int KeyOf(ReadOnlySpan<char> name) => (name.Length + 3 * name[0] + 7 * name[^1]) & 63;

    public string Shared(ReadOnlySpan<char> name, ReadOnlySpan<char> value)
    {
        ref var known = ref _recent[KeyOf(name)];
        if (known is not null && value.SequenceEqual(known)) return known;
        if (!_strings.TryGetValue(value, out known)) _strings.Set.Add(known = value.ToString());
        return known;
    }

    /// <summary>From one. Lines are counted at the first remark, which most clusters never get.</summary>
    public int LineOf(int offset)
    {
        if (_lineEnds is null)
        {
            _lineEnds = [];
            for (var end = text.IndexOf('\n'); end >= 0; end = text.IndexOf('\n', end + 1)) _lineEnds.Add(end);
        }

        var place = _lineEnds.BinarySearch(offset);
        return (place < 0 ? ~place : place) + 1;
    }
}

/// <summary>An attribute, by the offsets of its name and its value in the text.</summary>
/// <param name="IsLiteral">The value means what it says: it has no entity, and no white space but spaces.</param>
internal record struct CibAttribute(int Name, int NameLength, int Value, int ValueLength, bool IsLiteral)
{
    public bool IsAsked { get; set; }
}
