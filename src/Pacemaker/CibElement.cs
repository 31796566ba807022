using System.Globalization;
using System.Xml;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// An element of a CIB that remembers what was asked of it. What nobody has asked for is listed as not supported, so
/// nothing is dropped in silence.
/// </summary>
internal sealed class CibElement(string kind, int line, CibElement? parent, CibAttribute[] attributes)
{
    private List<CibElement>? _children;
    private (List<ResourceRecord> Records, List<CibRemark> Remarks)? _digested;
    private CibElement? _referred;

    public string Name => kind;

    public int Line => line;

    public CibElement? Parent => parent;

    public string Id => this["id"] ?? "";

    public bool IsAsked { get; private set; }

    /// <summary>The element that its <c>id-ref</c> names, or itself.</summary>
    public CibElement Target => _referred ?? this;

    /// <summary>Its children, which do not count as asked for.</summary>
    public IReadOnlyList<CibElement> Content => (IReadOnlyList<CibElement>?)_children ?? [];

    public IEnumerable<CibElement> Subtree => Content.SelectMany(child => child.Subtree).Prepend(this);

    public IEnumerable<CibAttribute> Unread => attributes.Where(each => each.Use != CibUse.Read);

    /// <summary>See <see cref="Add"/>.</summary>
    public IReadOnlyList<ResourceRecord> Records => _digested?.Records ?? [];

    /// <summary>An attribute, or null.</summary>
    public string? this[string name] => Mark(name, CibUse.Read);

    /// <summary>
    /// Keeps of an <c>lrm_resource</c> only what it says. A cluster has as many of them as nodes times resources, and
    /// most of the time of a plan would go into collecting their garbage.
    /// </summary>
    public void Add(CibElement child)
    {
        if ((Name, child.Name) is not ("lrm_resources", "lrm_resource"))
        {
            (_children ??= new List<CibElement>(1)).Add(child);
            return;
        }

        var (records, remarks) = _digested ??= ([], []);
        records.Add(StatusReader.Resource(child));
        child.Report(remarks);
    }

    /// <summary>An <c>id-ref</c> that names no element of this kind stays unread.</summary>
    public void ReferTo(IEnumerable<CibElement> named)
    {
        _referred = named.FirstOrDefault(each => each.Name == Name);
        if (_referred is not null) Without("id").Mark("id-ref", CibUse.Read);
    }

    public string Text(string name, string otherwise = "") => this[name] ?? otherwise;

    /// <summary>Empty if there is no such attribute.</summary>
    public ReadOnlySpan<char> Letters(string name) => this[name];

    /// <summary>Zero if the text is no number.</summary>
    public static long NumberIn(ReadOnlySpan<char> text) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number : 0;

    public long Number(string name) => NumberIn(Letters(name));

    /// <summary>Null if the attribute is missing or invalid.</summary>
    public T? Value<T>(string name, Func<string, T?> parse) where T : struct
    {
        var value = this[name] is { } text ? parse(text) : null;
        if (value is null) Mark(name, CibUse.Invalid);
        return value;
    }

    /// <summary>That of the words which the attribute has, in any case; else null.</summary>
    public string? Word(string name, params string[] words)
    {
        var word = Array.Find(words, each => each.Equals(this[name], StringComparison.OrdinalIgnoreCase));
        if (word is null) Mark(name, CibUse.Invalid);
        return word;
    }

    /// <summary>No plan depends on these attributes. An import still has to account for them.</summary>
    public CibElement Without(params ReadOnlySpan<string> names)
    {
        foreach (ref var attribute in attributes.AsSpan())
            if (names.Contains(attribute.Name))
                attribute.Use = CibUse.Ignored;
        return this;
    }

    public IReadOnlyList<CibElement> Children(params ReadOnlySpan<string> names)
    {
        if (_children is null) return [];
        var found = new List<CibElement>(_children.Count);
        foreach (var child in _children)
            if (names.Contains(child.Name))
                found.Add(child.Ask());
        return found;
    }

    /// <summary>The first of that name. A second one stays unasked.</summary>
    public CibElement? Child(string name) => _children?.Find(child => child.Name == name)?.Ask();

    /// <returns>Its <see cref="Target"/>.</returns>
    public CibElement Ask()
    {
        IsAsked = true;
        return Target;
    }

    /// <summary>An attribute that does not count as asked for.</summary>
    public string? Peek(string name) => Array.Find(attributes, each => each.Name == name).Value;

    public XmlException Fault(string message) => new($"{message}.", null, Line, 1);

    public void Report(List<CibRemark> remarks)
    {
        foreach (var attribute in attributes)
            if (attribute.Use == CibUse.None)
                remarks.Add(new CibRemark(attribute.Line, $"{Name} {attribute.Name}"));
        if (_digested is { } digested) remarks.AddRange(digested.Remarks);
        foreach (var child in Content)
            if (child.IsAsked) child.Report(remarks);
            else remarks.Add(new CibRemark(child.Line, child.Name));
    }

    private string? Mark(string name, CibUse use)
    {
        foreach (ref var attribute in attributes.AsSpan())
        {
            if (attribute.Name != name) continue;
            attribute.Use = use;
            return attribute.Value;
        }

        return null;
    }
}

internal record struct CibAttribute(string Name, string Value, int Line, CibUse Use);

/// <summary>What the readers have made of an attribute.</summary>
internal enum CibUse
{
    None,
    Ignored,
    Invalid,
    Read,
}

/// <summary>Something in a CIB that is not supported.</summary>
public sealed record CibRemark(int Line, string What);
