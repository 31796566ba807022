using System.Xml;
using Ocf.Pacemaker;

namespace Ocf.Tests;

/// <summary>The places of remarks, and the limits of a CIB.</summary>
public sealed class CibParserTests
{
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

    [Fact]
    public void Deep_rules_are_refused() =>
        Assert.Contains("nested 64 deep", Refusal(string.Concat(Enumerable.Repeat("<rule>", 20_000))));

    [Fact]
    public void A_rule_that_contains_itself_is_refused() =>
        Assert.Contains("nested 64 deep", Refusal("<rule id='a'><rule id-ref='a'/></rule>"));

    [Fact]
    public void References_that_multiply_are_refused() => Assert.Contains("1000000 elements", Refusal(string.Concat(
        from i in Enumerable.Range(1, 40)
        select $"<rule id='r{i}'><rule id-ref='r{i - 1}'/><rule id-ref='r{i - 1}'/></rule>")));

    [Fact]
    public void A_huge_text_is_refused() => Assert.Contains("64 MiB", Refusal(new string(' ', CibReader.MaxLength)));

    private static string Refusal(string content) =>
        Assert.Throws<XmlException>(() => CibReader.Read($"<cib>{content}</cib>", 1)).Message;
}
