using System.Xml;
using System.Xml.Linq;
using Ocf.Pacemaker;

namespace Ocf.Tests;

/// <summary>The reader of CIBs has its own scanner, which must read XML as the library does.</summary>
public sealed class CibScannerTests
{
    private const string Plain = """
        <cib epoch="1"><configuration>
          <nodes>
            <node id="1" uname="a b" />
            <node id='2' uname = 'say "&lt;b&gt;" &amp;amp;'></node >
          </nodes>
        </configuration></cib>
        """;

    private static readonly string[] Pieces =
    [
        "<", ">", "/", "=", "\"", "'", "&", " ", "\n", "\r\n", "\t", "\0", "x", "1", ":", "ä", "&#10;", "&#x41;",
        "&apos;", "&nbsp;", " id=\"3\"", "<a/>", "</a>", "<!-- <node/> -->", "<!--->",
        "<!---> <node/> -->", "<![CDATA[<node/>]]>", "]]>",
        "<?pi <node/>?>", "<?xml version=\"1.0\"?>", "<!DOCTYPE cib [<!ELEMENT cib ANY>]>",
    ];

    [Fact]
    public void A_piece_in_any_place_is_read_or_refused_as_the_library_does()
    {
        var texts = Enumerable.Range(0, Plain.Length + 1).SelectMany(at => Pieces
            .Select(piece => Plain.Insert(at, piece)).Append(Plain[..at])
            .Append(Plain.Remove(at, Math.Min(1, Plain.Length - at))));
        Assert.All(texts, text => Assert.Equal(Outcome(ByLibrary, text), Outcome(ByScanner, text)));
    }

    [Fact]
    public void A_remark_has_the_line_of_its_attribute_or_element() => Assert.Equal(
        [new CibRemark(3, "cib moon"), new CibRemark(4, "sun")],
        CibReader.Read("<!--\n--><cib\r\n moon='full'>\n<sun/></cib>", 1).Unsupported);

    [Fact]
    public void What_a_record_has_beyond_the_usual_is_remarked_too() => Assert.Equal(
        [new CibRemark(2, "lrm_rsc_op moon")],
        CibReader.Read("""
            <cib><status><node_state id="1"><lrm><lrm_resources><lrm_resource id="a">
            <lrm_rsc_op id="a0" moon="full"/></lrm_resource></lrm_resources></lrm></node_state></status></cib>
            """, 1).Unsupported);

    private static IEnumerable<string> ByScanner(string text) =>
        CibReader.Read(text, 1).Input.Nodes.Select(node => node.Name);

    private static IEnumerable<string> ByLibrary(string text)
    {
        using var reader = XmlReader.Create(new StringReader(text), new() { DtdProcessing = DtdProcessing.Ignore });
        return XDocument.Load(reader).Elements("cib").Elements("configuration").Elements("nodes").Elements()
            .Select(node => (node.Attribute("uname") ?? node.Attribute("id"))?.Value ?? "");
    }

    private static string Outcome(Func<string, IEnumerable<string>> read, string text)
    {
        try
        {
            return string.Join('|', read(text));
        }
        catch (XmlException fault)
        {
            return fault.Message;
        }
    }
}
