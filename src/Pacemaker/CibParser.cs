using System.Xml;

namespace Ocf.Pacemaker;

/// <summary>
/// Parses the XML of a CIB (Cluster Information Base, Pacemaker's configuration) into a tree of elements. Depth and
/// size are limited, so that all later code can safely recurse over the tree.
/// </summary>
internal sealed class CibParser
{
    public const string NotUtf8Message = "has a character that is not UTF-8; save the file as UTF-8";

    private const int MaxDepth = 64;
    private const int MaxElements = 1_000_000;

    /// <summary>
    /// Interns attribute values. A large cluster has half a million attributes, but few distinct values.
    /// </summary>
    private readonly HashSet<string> _internedValues = new(StringComparer.Ordinal);

    /// <summary>The elements whose end tag has not been read yet, innermost on top.</summary>
    private readonly Stack<CibElement> _openElements = new();
    private int _elementCount;

    /// <exception cref="XmlException">The text is no CIB, or exceeds a limit.</exception>
    public static CibElement Parse(string text)
    {
        if (text.Length > CibReader.MaxLength)
            throw new XmlException($"a CIB may have at most {CibReader.MaxLength >> 20} MiB; remove its <status>");
        var settings = new XmlReaderSettings
        {
            DtdProcessing = DtdProcessing.Ignore, IgnoreComments = true, IgnoreWhitespace = true,
        };
        using var reader = XmlReader.Create(new StringReader(text), settings);
        if (new CibParser().Read(reader) is not { Name: "cib" } root)
            throw new XmlException("this is no CIB: its root must be <cib>");
        ResolveReferences(root);
        return root;
    }

    /// <summary>
    /// Whether an attribute had bytes that are not UTF-8, which decoding has replaced with U+FFFD. Such bytes are
    /// tolerated in the attribute <c>description</c>, because a description does not change what the cluster does.
    /// </summary>
    public static bool IsMisdecoded(string attribute, string value) =>
        attribute != "description" && value.Contains('\uFFFD');

    /// <summary>Builds the tree and returns its root, which is the last element to be closed.</summary>
    private CibElement? Read(XmlReader reader)
    {
        CibElement? lastClosed = null;
        while (reader.Read())
        {
            // A text node or an empty element is both a start and an end.
            var isStart = reader.NodeType is XmlNodeType.Element or XmlNodeType.Text or XmlNodeType.CDATA;
            var isEnd = reader.NodeType == XmlNodeType.Element
                ? reader.IsEmptyElement
                : isStart || reader.NodeType == XmlNodeType.EndElement;
            if (isStart) _openElements.Push(ReadStart(reader));
            if (!isEnd) continue;
            lastClosed = _openElements.Pop();
            lastClosed.Parent?.Add(lastClosed);
        }

        return lastClosed;
    }

    /// <summary>
    /// Creates the element for the current XML node. Text has no meaning in a CIB, so it becomes an element that no
    /// reader asks for, and is thus reported as unsupported.
    /// </summary>
    private CibElement ReadStart(XmlReader reader)
    {
        var lineInfo = (IXmlLineInfo)reader;
        var attributes = new CibAttribute[reader.AttributeCount];
        var name = reader.Name == "" ? "text" : reader.Name;
        var parent = _openElements.Count > 0 ? _openElements.Peek() : null;
        var element = new CibElement(name, lineInfo.LineNumber, parent, attributes);
        _elementCount++;
        CheckLimits(element, _openElements.Count, _elementCount);
        for (var i = 0; reader.MoveToNextAttribute(); i++)
        {
            if (IsMisdecoded(reader.Name, reader.Value) && _openElements.Any(each => each.Name == "configuration"))
                throw element.CreateException($"'{reader.Name}' {NotUtf8Message}");
            if (!_internedValues.TryGetValue(reader.Value, out var value))
            {
                value = reader.Value;
                _internedValues.Add(value);
            }

            // Namespace declarations count as read, so that they are not reported as unsupported.
            var use = reader.Name.StartsWith("xmlns", StringComparison.Ordinal) ? CibUse.Read : CibUse.None;
            attributes[i] = new CibAttribute(reader.Name, value, lineInfo.LineNumber, use);
        }

        return element;
    }

    /// <summary>
    /// Resolves all <c>id-ref</c> attributes. References can form a cycle or multiply a rule, so the limits also apply
    /// to the expanded tree.
    /// </summary>
    private static void ResolveReferences(CibElement root)
    {
        // Peek reads an attribute without marking it as read. What stays unmarked is later reported as unsupported.
        var references = root.Subtree.Where(each => each.Peek("id-ref") is not null).ToList();
        if (references.Count == 0) return;
        var byId = root.Subtree.Except(references).ToLookup(each => each.Peek("id"));
        foreach (var each in references) each.ResolveReference(byId[each.Peek("id-ref")]);
        var count = 0;
        CheckExpandedTree(root, depth: 0);

        void CheckExpandedTree(CibElement element, int depth)
        {
            count++;
            CheckLimits(element, depth, count);
            // Target is the element that an id-ref points to, or else the element itself.
            foreach (var child in element.Target.UnmarkedChildren) CheckExpandedTree(child, depth + 1);
        }
    }

    private static void CheckLimits(CibElement element, int depth, int count)
    {
        if (depth >= MaxDepth)
            throw element.CreateException($"elements may be nested {MaxDepth} deep, also through id-ref; flatten them");
        if (count > MaxElements)
            throw element.CreateException(
                $"a CIB may have {MaxElements} elements with each id-ref expanded; remove its <status>, or references");
    }
}
