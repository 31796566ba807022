using System.Globalization;
using System.Xml;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// An XML element of a CIB (Pacemaker's configuration and status) that tracks which of its attributes and children have
/// been read. Whatever no reader has read is reported as unsupported, so nothing is dropped silently.
/// </summary>
internal sealed class CibElement(string elementName, int line, CibElement? parent, CibAttribute[] attributes)
{
    // Null until the first child is added.
    private List<CibElement>? _children;

    // An lrm_resource element holds the history of one resource on one node. Add converts such a child to a record and
    // discards it, and this field keeps the records and the remarks about their unread parts. Null if there are none.
    private (List<ResourceRecord> Records, List<CibRemark> Remarks)? _parsedHistory;

    // The element that the id-ref attribute refers to. Null if there is no such attribute, or it is not resolved.
    private CibElement? _referenceTarget;

    public string Name => elementName;

    public int Line => line;

    public CibElement? Parent => parent;

    public string Id => this["id"] ?? "";

    public bool IsRead { get; private set; }

    /// <summary>The element that this element's <c>id-ref</c> refers to, or this element if there is none.</summary>
    public CibElement Target => _referenceTarget ?? this;

    /// <summary>The child elements. This property does not mark them as read.</summary>
    public IReadOnlyList<CibElement> UnmarkedChildren => (IReadOnlyList<CibElement>?)_children ?? [];

    public IEnumerable<CibElement> Subtree => UnmarkedChildren.SelectMany(child => child.Subtree).Prepend(this);

    /// <summary>The attributes whose value was not used: those never looked at, ignored, or found invalid.</summary>
    public IEnumerable<CibAttribute> UnreadAttributes => attributes.Where(each => each.Use != CibUse.Read);

    /// <summary>The records parsed from the <c>lrm_resource</c> children. See <see cref="Add"/>.</summary>
    public IReadOnlyList<ResourceRecord> Records => _parsedHistory?.Records ?? [];

    /// <summary>Returns the value of an attribute and marks it as read. Returns null if it is missing.</summary>
    public string? this[string name] => MarkAttribute(name, CibUse.Read);

    /// <summary>
    /// Adds a child. An <c>lrm_resource</c> is converted to a record at once, and the element is discarded. A cluster
    /// has one per node and resource, and keeping them would spend most of the planning time on garbage collection.
    /// </summary>
    public void Add(CibElement child)
    {
        var isResourceHistory = Name == "lrm_resources" && child.Name == "lrm_resource";
        if (!isResourceHistory)
        {
            _children ??= new List<CibElement>(1);
            _children.Add(child);
            return;
        }

        _parsedHistory ??= ([], []);
        var (records, remarks) = _parsedHistory.Value;
        records.Add(StatusReader.ReadResource(child));
        child.ReportUnread(remarks);
    }

    /// <summary>
    /// Resolves the <c>id-ref</c> to the first of the given elements that has the same element name. If there is none,
    /// the <c>id-ref</c> stays unread.
    /// </summary>
    public void ResolveReference(IEnumerable<CibElement> candidates)
    {
        _referenceTarget = candidates.FirstOrDefault(each => each.Name == Name);
        if (_referenceTarget is not null) IgnoreAttributes("id").MarkAttribute("id-ref", CibUse.Read);
    }

    /// <summary>Returns the value of an attribute, or <paramref name="defaultValue"/> if it is missing.</summary>
    public string GetText(string name, string defaultValue = "") => this[name] ?? defaultValue;

    /// <summary>Returns the value of an attribute as a span, which is empty if the attribute is missing.</summary>
    public ReadOnlySpan<char> AttributeSpan(string name) => this[name];

    /// <summary>Parses an integer. Returns zero if the text is not a number.</summary>
    public static long ParseNumber(ReadOnlySpan<char> text) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number : 0;

    public long GetNumber(string name) => ParseNumber(AttributeSpan(name));

    /// <summary>Parses an attribute. Returns null if it is missing or invalid.</summary>
    public T? ParseAttribute<T>(string name, Func<string, T?> parse) where T : struct
    {
        var value = this[name] is { } text ? parse(text) : null;
        if (value is null) MarkAttribute(name, CibUse.Invalid);
        return value;
    }

    /// <summary>
    /// Returns the one of the given words that equals the attribute's value, ignoring case. Returns null if none does.
    /// </summary>
    public string? MatchWord(string name, params string[] words)
    {
        var word = Array.Find(words, each => each.Equals(this[name], StringComparison.OrdinalIgnoreCase));
        if (word is null) MarkAttribute(name, CibUse.Invalid);
        return word;
    }

    /// <summary>
    /// Marks attributes as ignored: they are not reported as unsupported, because no plan depends on them. They stay in
    /// <see cref="UnreadAttributes"/>, so that an import can report them.
    /// </summary>
    public CibElement IgnoreAttributes(params ReadOnlySpan<string> names)
    {
        foreach (ref var attribute in attributes.AsSpan())
            if (names.Contains(attribute.Name))
                attribute.Use = CibUse.Ignored;
        return this;
    }

    /// <summary>Returns the children with any of these names, and marks them as read.</summary>
    public IReadOnlyList<CibElement> ReadChildren(params ReadOnlySpan<string> names)
    {
        if (_children is null) return [];
        var found = new List<CibElement>(_children.Count);
        foreach (var child in _children)
            if (names.Contains(child.Name))
                found.Add(child.MarkRead());
        return found;
    }

    /// <summary>
    /// Returns the first child with this name, and marks it as read. A second one stays unmarked.
    /// </summary>
    public CibElement? ReadChild(string name) => _children?.Find(child => child.Name == name)?.MarkRead();

    /// <summary>Marks this element as read.</summary>
    /// <returns>Its <see cref="Target"/>.</returns>
    public CibElement MarkRead()
    {
        IsRead = true;
        return Target;
    }

    /// <summary>Returns the value of an attribute without marking it as read.</summary>
    public string? Peek(string name) => Array.Find(attributes, each => each.Name == name).Value;

    public XmlException CreateException(string message) => new($"{message}.", null, Line, 1);

    /// <summary>Adds a remark for each attribute and child in this subtree that no reader has looked at.</summary>
    public void ReportUnread(List<CibRemark> remarks)
    {
        foreach (var attribute in attributes)
            if (attribute.Use == CibUse.None)
                remarks.Add(new CibRemark(attribute.Line, $"{Name} {attribute.Name}"));
        if (_parsedHistory is { } history) remarks.AddRange(history.Remarks);
        foreach (var child in UnmarkedChildren)
            if (child.IsRead) child.ReportUnread(remarks);
            else remarks.Add(new CibRemark(child.Line, child.Name));
    }

    /// <summary>Records how an attribute was used, and returns its value. Returns null if it is missing.</summary>
    private string? MarkAttribute(string name, CibUse use)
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

/// <summary>An XML attribute of a CIB element, with its line and how it was used.</summary>
internal record struct CibAttribute(string Name, string Value, int Line, CibUse Use);

/// <summary>How the readers have used an attribute.</summary>
internal enum CibUse
{
    /// <summary>No reader has looked at it, so it is reported as unsupported.</summary>
    None,

    /// <summary>A reader knows it, but does not need its value.</summary>
    Ignored,

    /// <summary>A reader could not parse its value.</summary>
    Invalid,

    /// <summary>A reader has used its value.</summary>
    Read,
}

/// <summary>Something in a CIB that is not supported.</summary>
public sealed record CibRemark(int Line, string What);
