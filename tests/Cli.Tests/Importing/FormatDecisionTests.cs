using Ocf.Cli;

namespace Ocf.Tests;

/// <summary>Texts that show signs of several formats, in comments or in what they quote.</summary>
public sealed class FormatDecisionTests
{
    private const string Yaml = """
        name: shop
        key-file: cluster.key
        nodes: {ash: {address: 192.0.2.1}}
        resources: [{id: web, agent: "ocf:heartbeat:Dummy", params: {fake: kept}}]

        """;

    private const string Cib = """
        <cib><configuration><nodes><node id="1" uname="ash"/></nodes><resources>
        <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"><instance_attributes id="i">
        <nvpair id="n" name="fake" value="kept"/></instance_attributes></primitive></resources></configuration></cib>

        """;

    private const string Script = "pcs resource create web Dummy fake=kept\n";
    private const string Crm = "node ash\nprimitive web Dummy params fake=kept\n";
    private const string Corosync = "totem {\n  version: 2\n}\n";

    private const string Printed = """
        Pacemaker Nodes:
         ash elm
        Resources:
         Resource: web (class=ocf provider=heartbeat type=Dummy)
          Attributes: fake=kept
         Resource: db (class=ocf provider=heartbeat type=Dummy)

        """;

    [Theory]
    [InlineData("# Maintainer: Ann <ann@example.org>")]
    [InlineData("# <cib> was the root of the old file")]
    [InlineData("# was: pcs resource create old Dummy\n# pcs resource create a Dummy\n# pcs resource create b Dummy")]
    [InlineData("# crm configure primitive old Dummy params fake=$OLD")]
    [InlineData("# The key-file: line, nodes: and totem { are elsewhere")]
    [InlineData("# J\uFFFDrg wrote this in Latin-1")]
    public void A_comment_does_not_change_the_format(string comment)
    {
        (string Text, InputKind Kind)[] files =
        [
            (Yaml, InputKind.Yaml), (Cib, InputKind.Xml), (Script, InputKind.PcsScript), (Crm, InputKind.Crm),
            (Printed, InputKind.PcsConfig), (Corosync, InputKind.Corosync), ("SBD_DEVICE=/dev/sdb\n", InputKind.Sbd),
            ("site = 192.0.2.9\n", InputKind.Booth),
        ];
        Assert.All(files, file =>
        {
            Assert.Equal(file.Kind, InputFormat.Detect($"{comment}\n{file.Text}"));
            Assert.Equal(file.Kind, InputFormat.Detect($"{file.Text}{comment}\n"));
        });
    }

    [Theory]
    [InlineData("export", "# Ann <ann@example.org>\n" + Yaml)]
    [InlineData("export", Yaml + "x-notes: |\n  pcs resource create a Dummy\n  pcs resource create b Dummy\n")]
    [InlineData("import", "#!/bin/sh\n# See <https://example.org/>.\n" + Script)]
    [InlineData("import", "# Ann <ann@example.org>\n" + Cib + "# Bob <bob@example.org>\n")]
    [InlineData("import", "<!--\n" + Script + Script + "-->\n" + Cib)]
    [InlineData("import", "cat >hosts.yml <<E\nnodes:\n  - ash\nE\n" + Script)]
    [InlineData("import", "cat >corosync.conf <<E\n" + Corosync + "E\n" + Script)]
    [InlineData("import", "echo or use pcs resource create x Dummy\ncrm configure primitive web Dummy fake=kept\n")]
    [InlineData("import", "<h1>A guide</h1>\n\n```\n" + Script + "```\n")]
    [InlineData("import", "Edit the file:\n" + Corosync + "Then create the r\uFFFDsource:\n# " + Script)]
    [InlineData("import", "$ pcs status nodes\nPacemaker Nodes:\n Online: ash elm\n$ " + Script)]
    public async Task The_format_that_parses_is_read(string command, string text)
    {
        var run = await ProgramRun.Of(new StringReader(text), command, "-");
        Assert.True(run.ExitCode == ExitCode.Success, run.Error);
        Assert.Contains("kept", run.Output);
    }

    [Theory]
    [InlineData("# " + Script + "# " + Script + Yaml + "fencing: [}\n", "-:7:")]
    [InlineData("$ " + Script + Printed + "  Attributes: x y\n", "-:8:")]
    [InlineData("SBD_DEVICE=/dev/sdb\n" + Script + "echo 'done\n", "-:3:6: this quote is not closed")]
    [InlineData("<!-- " + Script + "-->\n<cib epoch=1/>", "Line 3")]
    public async Task A_text_that_does_not_parse_gets_the_error_of_its_likeliest_format(string text, string error)
    {
        var run = await ProgramRun.Of(new StringReader(text), "simulate", "-");
        Assert.Equal(ExitCode.Usage, run.ExitCode);
        Assert.Contains(error, run.Error);
    }

    [Theory]
    [InlineData(Yaml), InlineData(Cib), InlineData(Script), InlineData(Crm), InlineData(Printed)]
    public async Task A_value_that_is_not_utf8_is_refused(string text)
    {
        var run = await ProgramRun.Of(new StringReader(text.Replace("kept", "k\uFFFDpt")), "simulate", "-");
        Assert.Equal(ExitCode.Usage, run.ExitCode);
        Assert.Matches(@"-:\d+:\d+: .*not UTF-8|not UTF-8.*Line \d", run.Error);
    }
}
