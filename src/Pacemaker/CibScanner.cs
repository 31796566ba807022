using System.Buffers;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Xml;

namespace Ocf.Pacemaker;

/// <summary>
/// Finds the elements and attributes of a CIB, several times as fast as an <see cref="XmlReader"/>. The scanner vouches
/// only for the plain XML that Pacemaker writes. An <see cref="XmlReader"/> judges any other text, and names its fault.
/// </summary>
internal sealed class CibScanner(string text)
{
    private const string Letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.";

    /// <summary>The search for an attribute that stands twice grows with the square of their number.</summary>
    private const int UsualAttributes = 64;

    private static readonly SearchValues<char> InNames = SearchValues.Create(Letters);
    private static readonly SearchValues<char> InValues = SearchValues.Create(Letters + " !#$%()*+,/:;=>?@[\\]^`{|}~");

    private readonly CibSource _source = new(text);
    private readonly List<CibElement> _all = [];
    private readonly Stack<Begun> _open = new();
    private int _at;
    private bool _isJudged;

    private char Next => _at < text.Length ? text[_at] : '\0';

    /// <summary>All elements, each before those within it.</summary>
    /// <exception cref="XmlException">The text is no XML.</exception>
    public List<CibElement> Read()
    {
        while (SkipToTag())
        {
            if (Take('/')) ReadEnd();
            else if (Next is '!' or '?') SkipRemark();
            else ReadStart();
        }

        Require(_all.Count > 0 && _open.Count == 0);
        return _all;
    }

    /// <summary>A CIB says nothing between its tags.</summary>
    private bool SkipToTag()
    {
        SkipSpace();
        if (Take('<')) return true;
        if (_at == text.Length) return false;
        Judge();
        _at = text.IndexOf('<', _at) + 1;
        return _at > 0;
    }

    private void SkipRemark()
    {
        Judge();
        var rest = text.AsSpan(_at);
        var end = rest.StartsWith("!--") ? "-->" : rest.StartsWith("![") ? "]]>" : rest[0] == '?' ? "?>" : ">";
        // The declarations within a document type are remarks of their own.
        var opening = end == "-->" ? 3 : 2;
        var length = end == ">" ? rest.IndexOfAny('[', '>') : rest[opening..].IndexOf(end) + opening;
        Require(length >= opening);
        _at += length + end.Length;
    }

    private void ReadEnd()
    {
        var name = ReadName();
        SkipSpace();
        Require(_open.TryPop(out var begun) && name.SequenceEqual(begun.Element.Name) && Take('>'));
        End(begun);
    }

    private void End(Begun begun)
    {
        if (!_open.TryPeek(out var outer)) return;
        if (begun.Element.Name != "lrm_resource" || outer.Element.Name != "lrm_resources")
        {
            outer.Element.Add(begun.Element);
            return;
        }

        outer.Element.Digest(begun.Element);
        CollectionsMarshal.SetCount(_all, begun.Elements);
        CollectionsMarshal.SetCount(_source.Attributes, begun.Attributes);
    }

    private void ReadStart()
    {
        Require(_open.Count > 0 || _all.Count == 0);
        var (offset, first) = (_at, _source.Attributes.Count);
        var written = ReadName();
        var (name, keys) = (_source.Shared(written, written), 0UL);
        while (SkipSpace() && Next is not ('/' or '>')) ReadAttribute(first, ref keys);
        var element = new CibElement(_source, name, offset, first, _source.Attributes.Count - first, keys);
        var begun = new Begun(element, _all.Count, first);
        _all.Add(element);
        if (Take('/')) End(begun);
        else _open.Push(begun);
        Require(Take('>'));
    }

    private void ReadAttribute(int first, ref ulong keys)
    {
        var offset = _at;
        var name = ReadName();
        var key = 1UL << CibSource.KeyOf(name);
        if ((keys & key) != 0) RefuseTwice(name, CollectionsMarshal.AsSpan(_source.Attributes)[first..]);
        keys |= key;
        SkipSpace();
        Require(Take('='));
        SkipSpace();
        var quote = Next;
        Require(quote is '"' or '\'');
        var value = ++_at;
        var isLiteral = SkipValue(quote);
        _source.Attributes.Add(new CibAttribute(offset, name.Length, value, _at - 1 - value, isLiteral)
        {
            IsAsked = name.StartsWith("xmlns"),
        });
    }

    private void RefuseTwice(ReadOnlySpan<char> name, Span<CibAttribute> others)
    {
        if (others.Length >= UsualAttributes) Judge();
        if (_isJudged) return;
        foreach (ref var other in others) Require(!name.SequenceEqual(_source.NameOf(other)));
    }

    /// <returns>See <see cref="CibAttribute.IsLiteral"/>.</returns>
    private bool SkipValue(char quote)
    {
        for (var isLiteral = true; ; isLiteral = false)
        {
            Skip(InValues);
            if (Take(quote)) return isLiteral;
            Require(_at < text.Length);
            if (text.AsSpan(_at++) is not (['"' or '\'' or '\n' or '\t', ..] or ['&', 'l' or 'g', 't', ';', ..]
                or ['&', 'a', 'm', 'p', ';', ..] or ['&', 'a', 'p', 'o', 's', ';', ..]
                or ['&', 'q', 'u', 'o', 't', ';', ..])) Judge();
        }
    }

    private ReadOnlySpan<char> ReadName()
    {
        var start = _at;
        if (!char.IsAsciiLetter(Next)) Judge();
        for (Skip(InNames); Next is ':' or > '~'; Skip(InNames))
        {
            Judge();
            _at++;
        }

        Require(_at > start);
        return text.AsSpan(start, _at - start);
    }

    private void Skip(SearchValues<char> letters) =>
        _at = text.AsSpan(_at).IndexOfAnyExcept(letters) is >= 0 and var length ? _at + length : text.Length;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool SkipSpace()
    {
        var start = _at;
        while (Next is ' ' or '\n' or '\r' or '\t') _at++;
        return _at > start;
    }

    private bool Take(char letter)
    {
        if (Next != letter) return false;
        _at++;
        return true;
    }

    private void Require(bool holds)
    {
        if (!holds) Refuse();
    }

    private void Refuse()
    {
        Judge();
        throw new XmlException("a CIB cannot have this; remove its document type", null, _source.LineOf(_at), 1);
    }

    private void Judge()
    {
        if (_isJudged) return;
        using var reader = XmlReader.Create(new StringReader(text), new() { DtdProcessing = DtdProcessing.Ignore });
        while (reader.Read()) _isJudged = true;
    }

    /// <summary>An element that has not ended, with the numbers of elements and attributes before it.</summary>
    private readonly record struct Begun(CibElement Element, int Elements, int Attributes);
}
