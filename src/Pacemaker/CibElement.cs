using System.Xml;

namespace Ocf.Pacemaker;

/// <summary>
/// An element of a CIB that remembers what was asked of it. What nobody has asked for is listed as not supported, so
/// nothing is dropped in silence.
/// </summary>
/// <remarks>An <c>XDocument</c> with lines would make two objects of each attribute.</remarks>
internal sealed class CibElement
{
    private readonly CibAttribute[] _attributes;
    private readonly int _line;
    private List<CibElement>? _children;

    /// <summary>An element may stand for another one by <c>id-ref</c>.</summary>
    private CibElement? _referred;
    private bool _isAsked;
    private bool _isIgnored;

    private CibElement(XmlReader reader, IXmlLineInfo place)
    {
        Name = reader.LocalName;
        _line = place.LineNumber;
        _attributes = new CibAttribute[reader.AttributeCount];
        for (var index = 0; reader.MoveToNextAttribute(); index++)
            _attributes[index] = new CibAttribute(reader.LocalName, reader.Value, place.LineNumber)
            {
                IsAsked = reader.Prefix == "xmlns" || reader.LocalName == "xmlns",
            };
    }

    public string Name { get; }

    public string Id => this["id"] ?? "";

    public IReadOnlyList<CibElement> All => _children?.ConvertAll(child => child.Ask()) ?? [];

    /// <summary>An attribute, or null.</summary>
    public string? this[string name]
    {
        get
        {
            if (PlaceOf(name) is not (>= 0 and var place)) return null;
            _attributes[place].IsAsked = true;
            return _attributes[place].Value;
        }
    }

    /// <summary>The root of a document.</summary>
    /// <exception cref="XmlException">The text is no XML.</exception>
    public static CibElement Parse(string text)
    {
        var settings = new XmlReaderSettings { IgnoreWhitespace = true, DtdProcessing = DtdProcessing.Ignore };
        using var reader = XmlReader.Create(new StringReader(text), settings);
        var all = new List<CibElement>();
        var open = new Stack<CibElement>();
        while (reader.Read())
        {
            if (reader.NodeType == XmlNodeType.EndElement) open.Pop();
            if (reader.NodeType != XmlNodeType.Element) continue;
            var isEmpty = reader.IsEmptyElement;
            var element = new CibElement(reader, (IXmlLineInfo)reader);
            all.Add(element);
            if (open.TryPeek(out var parent)) (parent._children ??= []).Add(element);
            if (!isEmpty) open.Push(element);
        }

        Resolve(all);
        return all[0];
    }

    public string Text(string name, string otherwise = "") => this[name] ?? otherwise;

    /// <summary>These attributes say nothing about what the cluster does.</summary>
    public CibElement Without(params ReadOnlySpan<string> names)
    {
        foreach (ref var attribute in _attributes.AsSpan())
            attribute.IsAsked = attribute.IsAsked || names.Contains(attribute.Name);
        return this;
    }

    /// <summary>Nothing in this element has a say in what the cluster does next.</summary>
    public void Ignore() => _isIgnored = true;

    public IReadOnlyList<CibElement> Children(params ReadOnlySpan<string> names)
    {
        if (_children is null) return [];
        var found = new List<CibElement>();
        foreach (var child in _children)
            if (names.Contains(child.Name))
                found.Add(child.Ask());
        return found;
    }

    public CibElement? Child(string name) => Children(name) is [var first, ..] ? first : null;

    /// <summary>The elements within elements, as in <c>resources/primitive</c>, for the sections of the file.</summary>
    public IEnumerable<CibElement> Section(string name) => Child(name)?.All ?? [];

    public void Report(List<CibRemark> remarks)
    {
        if (_isIgnored) return;
        foreach (var attribute in _attributes)
            if (!attribute.IsAsked)
                remarks.Add(new CibRemark(attribute.Line, $"{Name} {attribute.Name}"));
        if (_children is null) return;
        foreach (var child in _children)
            if (child._isAsked) (child._referred ?? child).Report(remarks);
            else remarks.Add(new CibRemark(child._line, child.Name));
    }

    /// <summary>The index is made at the first reference: few clusters need it, and a large one has many ids.</summary>
    private static void Resolve(List<CibElement> all)
    {
        Dictionary<string, CibElement>? byId = null;
        foreach (var element in all)
            if (element.PlaceOf("id-ref") is >= 0 and var place)
                element._referred = (byId ??= Index(all)).GetValueOrDefault(element._attributes[place].Value);
    }

    private static Dictionary<string, CibElement> Index(List<CibElement> all)
    {
        var byId = new Dictionary<string, CibElement>(StringComparer.Ordinal);
        foreach (var element in all)
            if (element.PlaceOf("id") is >= 0 and var place)
                byId.TryAdd(element._attributes[place].Value, element);
        return byId;
    }

    private CibElement Ask()
    {
        _isAsked = true;
        return _referred ?? this;
    }

    private int PlaceOf(string name)
    {
        for (var place = 0; place < _attributes.Length; place++)
            if (_attributes[place].Name == name)
                return place;
        return -1;
    }

    private record struct CibAttribute(string Name, string Value, int Line)
    {
        public bool IsAsked { get; set; }
    }
}

/// <summary>Something in a CIB that is not supported.</summary>
public sealed record CibRemark(int Line, string What);
