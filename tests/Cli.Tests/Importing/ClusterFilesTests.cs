using System.Xml.Linq;
using Ocf.Cli;

namespace Ocf.Tests;

/// <summary>Pasted files, <c>booth.conf</c>, and the folder of a report.</summary>
public sealed class ClusterFilesTests : IDisposable
{
    private const string Cib = "samples/pacemaker/drbd-pair.xml";
    private const string Corosync = "samples/pacemaker/drbd-pair.conf";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("ash:~ # cat file\n", "ash:~ # ")]
    [InlineData("[root@ash ~]# cat file\r\n", "[root@ash ~]#\r\n")]
    [InlineData("```\nme@ash:/etc$ sudo cat file\n", "```\n")]
    [InlineData("# cat file\n", "")]
    public async Task A_prompt_changes_only_the_numbers_of_lines(string before, string after)
    {
        var blank = new string('\n', before.Count(each => each == '\n'));
        foreach (var (pasted, other) in new[] { (Cib, Corosync), (Corosync, Cib) })
        {
            var run = await ProgramRun.Of(new StringReader(before + Read(pasted) + after), "import", "-", other);
            Assert.Equal(ExitCode.Success, run.ExitCode);
            Assert.Equal(await ProgramRun.Of(new StringReader(blank + Read(pasted)), "import", "-", other), run);
        }
    }

    [Fact]
    public async Task A_bare_configuration_is_a_cluster_that_starts()
    {
        var bare = Write("bare", $"$ cat x\n<?xml version='1.0'?>{XElement.Parse(Read(Cib)).Element("configuration")}");
        Assert.Equal((await ProgramRun.Of("import", Cib)).Output, (await ProgramRun.Of("import", bare)).Output);
        Assert.Contains("* Start ", (await ProgramRun.Of("simulate", bare)).Output);
    }

    [Fact]
    public async Task A_report_gives_its_newest_cib_and_the_files_beside_that()
    {
        Write("report/ash/cib.xml", "<cib epoch='0'/>");
        Write("report/oak/cib.xml", "Signon to CIB failed");
        Write("report/oak/corosync.conf", "totem {\n}\n");
        Write("report/elm/cib.xml", Read(Cib));
        Write("report/corosync.conf", Read(Corosync));
        File.CreateSymbolicLink(_folder.At("report/elm/corosync.conf"), "../corosync.conf");
        File.CreateSymbolicLink(_folder.At("report/cib.xml"), Write("outside.xml", "<cib admin_epoch='9'/>"));
        var expected = (await ProgramRun.Of("import", Cib, Corosync)).Output;
        Assert.Equal(expected, (await ProgramRun.Of("import", _folder.At("report"))).Output);
        Assert.Equal(expected, (await ProgramRun.Of("import", _folder.At("report/elm"))).Output);
        var run = await ProgramRun.Of("simulate", _folder.At("report"));
        Assert.Equal(ExitCode.Success, run.ExitCode);
        Assert.Contains("oak/corosync.conf: warning: this file differs", run.Error);
    }

    [Theory]
    [InlineData("tests/Shared/Vendors", "are of different clusters")]
    [InlineData("docs", "without a cib.xml")]
    public async Task Another_folder_is_refused(string folder, string why) =>
        Assert.Contains(why, (await ProgramRun.Of("import", folder)).Error);

    [Fact]
    public async Task The_tickets_of_booth_get_arbiters()
    {
        var site = Write("site.sh", """
            pcs cluster setup south ash elm
            pcs stonith create pdu fence_apc
            pcs resource create booth-ip IPaddr2 ip=198.51.100.9
            pcs resource create db Dummy
            pcs constraint ticket add geo db loss-policy=fence
            """);
        const string booth = """
            site = "192.0.2.9" # north
            site=198.51.100.9
            arbitrator = 203.0.113.9
            ticket = "__defaults__"
                expire = 120
            ticket = "geo"
                before-acquire-handler = /usr/share/booth/service-runnable db
            ticket = by-hand
                mode = manual
            """;
        var run = await ProgramRun.Of(new StringReader(booth), "import", site, "-");
        await Verify($"{run}".Replace(site, "site.sh"));
    }

    private static string Read(string path) => File.ReadAllText(Path.Combine(ProgramRun.Root, path));

    private string Write(string name, string text)
    {
        new FileInfo(_folder.At(name)).Directory?.Create();
        File.WriteAllText(_folder.At(name), text);
        return _folder.At(name);
    }
}
