using System.Globalization;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// An element of a CIB that remembers what was asked of it. What nobody has asked for is listed as not supported, so
/// nothing is dropped in silence.
/// </summary>
/// <param name="offset">Where its name stands in the text.</param>
/// <param name="first">The place of its first attribute among those of the <paramref name="source"/>.</param>
/// <param name="keys">The keys of the names of its attributes. Most names that are asked for are not there.</param>
internal sealed class CibElement(CibSource source, string kind, int offset, int first, int count, ulong keys)
{
    private readonly int _offset = offset;
    private List<CibElement>? _children;
    private (List<ResourceRecord> Records, List<CibRemark> Remarks)? _digested;

    /// <summary>An element may stand for another one by <c>id-ref</c>.</summary>
    private CibElement? _referred;
    private bool _isAsked;

    public string Name => kind;

    public string Id => this["id"] ?? "";

    public IReadOnlyList<CibElement> All => _children?.ConvertAll(child => child.Ask()) ?? [];

    /// <summary>See <see cref="Digest"/>.</summary>
    public IReadOnlyList<ResourceRecord> Records => _digested?.Records ?? [];

    private Span<CibAttribute> Attributes
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => CollectionsMarshal.AsSpan(source.Attributes).Slice(first, count);
    }

    /// <summary>An attribute, or null.</summary>
    public string? this[string name] => TryAsk(name, out var value) ? source.Shared(name, value) : null;

    /// <summary>The root of a document.</summary>
    /// <exception cref="System.Xml.XmlException">The text is no XML.</exception>
    public static CibElement Parse(string text)
    {
        var all = new CibScanner(text).Read();
        // The index is made at the first reference: few clusters need it, and a large one has many ids.
        Dictionary<string, CibElement>? byId = null;
        foreach (var element in all)
            if (element.Peek("id-ref") is { } id)
                element._referred = (byId ??= Index(all)).GetValueOrDefault(id);
        return all[0];
    }

    public void Add(CibElement child) => (_children ??= new List<CibElement>(1)).Add(child);

    /// <summary>
    /// Keeps of an <c>lrm_resource</c> only what it says. A cluster has as many of them as nodes times resources, and
    /// most of the time of a plan would go into collecting their garbage.
    /// </summary>
    public void Digest(CibElement child)
    {
        var (records, remarks) = _digested ??= ([], []);
        records.Add(StatusReader.Resource(child));
        child.Report(remarks);
    }

    public string Text(string name, string otherwise = "") => this[name] ?? otherwise;

    /// <summary>An attribute without a string of its own; empty if there is none.</summary>
    public ReadOnlySpan<char> Letters(string name) => TryAsk(name, out var value) ? value : [];

    /// <summary>Zero if the text is no number.</summary>
    public static long NumberIn(ReadOnlySpan<char> text) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number : 0;

    public long Number(string name) => NumberIn(Letters(name));

    /// <summary>These attributes say nothing about what the cluster does.</summary>
    public CibElement Without(params ReadOnlySpan<string> names)
    {
        foreach (ref var attribute in Attributes)
            for (var index = 0; index < names.Length && !attribute.IsAsked; index++)
                attribute.IsAsked = IsNamed(attribute, names[index]);
        return this;
    }

    public IReadOnlyList<CibElement> Children(params ReadOnlySpan<string> names)
    {
        if (_children is null) return [];
        if (_children is [var only] && names.Contains(only.Name) && only.Ask() == only) return _children;
        var found = new List<CibElement>(_children.Count);
        foreach (var child in _children)
            if (names.Contains(child.Name))
                found.Add(child.Ask());
        return found;
    }

    public CibElement? Child(string name) => Children(name) is [var one, ..] ? one : null;

    /// <summary>The elements within elements, as in <c>resources/primitive</c>, for the sections of the file.</summary>
    public IEnumerable<CibElement> Section(string name) => Child(name)?.All ?? [];

    public void Report(List<CibRemark> remarks)
    {
        foreach (ref var attribute in Attributes)
            if (!attribute.IsAsked)
                remarks.Add(new CibRemark(source.LineOf(attribute.Name), $"{Name} {source.NameOf(attribute)}"));
        if (_digested is { } digested) remarks.AddRange(digested.Remarks);
        if (_children is null) return;
        foreach (var child in _children)
            if (child._isAsked) (child._referred ?? child).Report(remarks);
            else remarks.Add(new CibRemark(source.LineOf(child._offset), child.Name));
    }

    private static Dictionary<string, CibElement> Index(List<CibElement> all)
    {
        var byId = new Dictionary<string, CibElement>(StringComparer.Ordinal);
        foreach (var element in all)
            if (element.Peek("id") is { } id)
                byId.TryAdd(id, element);
        return byId;
    }

    private CibElement Ask()
    {
        _isAsked = true;
        return _referred ?? this;
    }

    /// <summary>An attribute that does not count as asked for.</summary>
    private string? Peek(string name)
    {
        foreach (ref var attribute in Attributes)
            if (IsNamed(attribute, name))
                return source.Shared(name, source.ValueOf(attribute));
        return null;
    }

    private bool TryAsk(string name, out ReadOnlySpan<char> value)
    {
        value = [];
        if ((keys >> CibSource.KeyOf(name) & 1) == 0) return false;
        foreach (ref var attribute in Attributes)
        {
            if (!IsNamed(attribute, name)) continue;
            attribute.IsAsked = true;
            value = source.ValueOf(attribute);
            return true;
        }

        return false;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool IsNamed(in CibAttribute attribute, string name) =>
        attribute.NameLength == name.Length && source.NameOf(attribute).SequenceEqual(name);
}

/// <summary>Something in a CIB that is not supported.</summary>
public sealed record CibRemark(int Line, string What);
