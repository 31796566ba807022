using System.Xml.Linq;
using CsCheck;
using Ocf.Cli;

namespace Ocf.Tests;

/// <summary>The text of <c>crm configure show</c>. crmsh 4.4.1 made the XML that it is compared with.</summary>
public sealed class CrmTextTests
{
    private const string Grammar = "tests/Cli.Tests/Importing/grammar";
    private const string Drbd = "tests/Shared/Vendors/linbit-drbd-ping/show.crm";

    [Fact]
    public void Every_form_of_the_grammar_means_what_it_means_to_crmsh() =>
        Assert.Equal(Meaning(Read($"{Grammar}.xml")), Meaning(Read($"{Grammar}.crm")));

    [Fact]
    public void The_text_of_a_vendor_cluster_means_its_cib() => Assert.All(
        Directory.GetFiles(Path.Combine(ProgramRun.Root, "tests/Shared/Vendors"), "*.crm", SearchOption.AllDirectories),
        path => Assert.Equal(
            Meaning(Read(path.Replace("show.crm", "cib.xml"))), Meaning(Read(path).Replace("******", "example"))));

    [Theory]
    [InlineData("\n", "\r\n")]
    [InlineData("\n", " \n\n    ")]
    [InlineData(" \\\n\t", "\n")]
    [InlineData("\t", "\u00a0\u00a0")]
    [InlineData("\"", "'")]
    [InlineData("primitive", "\e[33mprimitive\e(B\e[m")]
    [InlineData("primitive", "# it's a comment\ncrm(live/alice)configure# primitive")]
    [InlineData("node 1:", "alice:~ # crm configure show\nnode $id=\"1\"")]
    [InlineData("=200\n", "=1\n$ sudo crm configure rsc_defaults resource-stickiness=200\n[root@alice ~]#")]
    [InlineData("notify=true", "'notify'='true'")]
    [InlineData("rsc-options:", "rsc-options")]
    [InlineData("primitive mysqld lsb:mysqld", "xml <primitive id='mysqld' \\\n class='lsb' type='mysqld'/>")]
    public void A_paste_means_the_same(string printed, string pasted) =>
        Assert.Equal(Meaning(Read(Drbd)), Meaning(Read(Drbd).Replace(printed, pasted)));

    [Fact]
    public void A_value_is_shared_under_another_name() => Assert.Equal(
        Meaning("primitive a A ip=1\nprimitive b B host=1"),
        Meaning("primitive a A params $vip:ip=1\nprimitive b B params @vip:host"));

    [Theory]
    [InlineData("primitve b Dummy", "2:1: 'primitve' begins no statement")]
    [InlineData("primitive b Dummy \\\n params x=\"y", "3:11: this quote is not closed")]
    [InlineData("primitive b Dummy x=\u201Dy\u201D", "2:21: this is a typographic quote")]
    [InlineData("primitive b Dummy \\", "2:13: the text ends with a backslash")]
    [InlineData("group a a", "2:1: 'a' is defined twice, first in line 1")]
    [InlineData("group g a b", "2:11: no statement defines the resource 'b'")]
    [InlineData("group g g", "2:9: a group cannot contain the group 'g'")]
    [InlineData("group g a\nclone c a", "3:9: 'a' is part of 'g' already")]
    [InlineData("clone c a meta $id-ref=x", "2:11: the text does not define 'x'")]
    [InlineData("location l a 5: ash elm", "2:21: expected the end of this location, not 'elm'")]
    [InlineData("location l a rule x eq 1 or y eq 1 and z eq 1", "2:36: a rule cannot mix")]
    [InlineData("colocation c inf: a ( a", "2:21: this bracket is not closed")]
    [InlineData("order o a:Master a", "2:9: expected one of start, stop, promote, demote")]
    [InlineData("xml <node> \\\n</nod>", "3:1: this is not XML")]
    public async Task A_mistake_has_its_line_and_column(string text, string message)
    {
        var run = await ProgramRun.Of(new StringReader($"primitive a Dummy\n{text}\n"), "import", "-");
        Assert.Equal(ExitCode.Usage, run.ExitCode);
        Assert.Contains($"-:{message}", run.Error);
    }

    [Theory]
    [InlineData("import")]
    [InlineData("simulate")]
    public async Task A_warning_has_the_line_of_the_text(string command)
    {
        const string text = "node ash\norder o a b colour=red\nprimitive a A \\\n params x=1 mta y=2\nprimitive b B";
        var run = await ProgramRun.Of(new StringReader(text), command, "-");
        Assert.Matches("-:2: .*colour", run.Error);
        Assert.Matches("-:4: .*'mta' has no value", run.Error);
    }

    [Fact]
    public void No_word_is_dropped_in_silence()
    {
        var words = Read(Drbd).Split(' ');
        var whole = XmlOrError(Read(Drbd));
        for (var i = 1; i <= words.Length; i++)
            foreach (var stray in (string[])["stray", "stray=1"])
                Assert.NotEqual(whole, XmlOrError(string.Join(' ', [.. words[..i], stray, .. words[i..]])));
    }

    [Fact]
    public void Any_text_becomes_xml_or_an_error()
    {
        var text = Read($"{Grammar}.crm");
        Gen.Select(Gen.Int[0, text.Length - 9], Gen.Int[0, 8], Gen.String[Gen.Char["a:=@$\"\\([{}]) \n/<"], 0, 3])
            .Sample((at, cut, added) => XmlOrError(text.Remove(at, cut).Insert(at, added)) is ['<' or '-', ..],
                iter: 1000);
    }

    private static string Read(string path) => File.ReadAllText(Path.Combine(ProgramRun.Root, path));

    private static string XmlOrError(string text)
    {
        try
        {
            return CibFile.SelectFrom([("-", text)]).Xml;
        }
        catch (CommandFailure failure)
        {
            return failure.Message;
        }
    }

    /// <summary>Without generated ids, and without the order of what has none.</summary>
    private static string Meaning(string text) =>
        Canonical(XElement.Parse(CibFile.SelectFrom([("-", text)]).Xml).Elements("configuration").Single(), 0);

    private static string Canonical(XElement element, int depth)
    {
        var name = element.Name.LocalName;
        var isNamed = name is "primitive" or "group" or "resource_ref" or "obj_ref"
            || (depth == 2 && name != "fencing-level");
        var attributes = element.Attributes().Where(each => isNamed || each.Name != "id").Select(each => $"{each}");
        var children = element.Elements().OrderBy(each => $"{each.Name}").Select(each => Canonical(each, depth + 1));
        if (depth < 2) children = children.Order();
        return $"{name} {string.Join(' ', attributes.Order())} ({string.Concat(children)})";
    }
}
