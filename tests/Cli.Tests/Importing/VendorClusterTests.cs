using System.Diagnostics;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Ocf.Cli;

namespace Ocf.Tests;

/// <summary>The clusters of <c>tests/Shared/Vendors</c>: what their import loses, and how they are planned.</summary>
[Slow]
public sealed class VendorClusterTests
{
    private const string Folder = "tests/Shared/Vendors";
    private const string Bundles = "openstack-bundles";
    private const string ColdStart = "cold start";

    public static TheoryData<string> Clusters => [.. Names.Except([Bundles])];

    private static IEnumerable<string> Names =>
        new DirectoryInfo(Path.Combine(ProgramRun.Root, Folder)).GetDirectories().Select(each => each.Name).Order();

    /// <summary>The snapshot is the whole list of differences in fencing, quorum and placement.</summary>
    [Fact]
    public async Task What_an_import_changes_is_known()
    {
        var lines = new List<string>();
        foreach (var name in Names)
        {
            var run = await ImportAsync(name, Read(name, "cib.xml"));
            lines.Add(name);
            lines.AddRange(Regex.Matches(run.Error, @".*\[(fencing|quorum|placement)\].*").Select(each => $"  {each}"));
        }

        await Verify(string.Join('\n', lines));
    }

    [Theory, MemberData(nameof(Clusters)), Needs(Need.Pacemaker)]
    public async Task A_cib_and_its_import_are_planned_as_by_crm_simulate(string name)
    {
        Assert.Empty(await CompareCibAsync(name));
        Assert.Empty(await CompareImportAsync(name));
    }

    /// <summary>An import lacks what runs inside bundles, so loads differ, and choices among equal nodes.</summary>
    [Fact, Needs(Need.Pacemaker)]
    public async Task The_differences_in_plans_with_bundles_are_known()
    {
        var (cib, imported) = (await CompareCibAsync(Bundles), await CompareImportAsync(Bundles));
        await Verify(string.Join('\n', cib.Prepend("CIB").Append("imported").Concat(imported)));
    }

    private static async Task<List<string>> CompareCibAsync(string name)
    {
        var cib = Read(name, "cib.xml");
        var (start, running) = Start(cib);
        var differences = Compare(ColdStart, Actions(start), Actions(await SimulateAsync(cib)));
        foreach (var node in NodesOf(cib))
            differences.AddRange(Compare(
                $"{node} lost", Actions(CrmSimulate(running, "-f", node).Output),
                Actions(await SimulateAsync(running, "-f", node))));
        return differences;
    }

    private static async Task<List<string>> CompareImportAsync(string name)
    {
        var cib = Read(name, "cib.xml");
        var file = (await ImportAsync(name, WithPermanentHealth(cib))).Output;
        var (start, running) = Start(WithStoppedDevices(cib));
        var places =
            from place in Regex.Matches(await SimulateAsync(file), @"(\S+): (Started|Promoted|Unpromoted) (\S+)")
            from action in (place.Groups[2].Value == "Promoted" ? "start promote" : "start").Split(' ')
            select $"{Service(place.Groups[1].Value)} {action} on {place.Groups[3]}";
        var differences = Compare(ColdStart, Changes(start), [.. places]);
        foreach (var node in NodesOf(cib))
            differences.AddRange(Compare(
                $"{node} lost", Changes(CrmSimulate(running, "-f", node).Output),
                Changes(await SimulateAsync(file, "-f", node))));
        return differences;
    }

    private static List<string> Compare(string what, string[] expected, string[] actual)
    {
        // Without fencing, the loss of a standby needs no action.
        if (what == ColdStart) Assert.NotEmpty(expected);
        return
        [
            .. expected.Except(actual).Order().Select(each => $"  {what}, only Pacemaker: {each}"),
            .. actual.Except(expected).Order().Select(each => $"  {what}, only Ocf: {each}"),
        ];
    }

    /// <summary>The first transition, and the CIB after the second, which promotes inside bundles.</summary>
    private static (string Output, string Running) Start(string text)
    {
        var (output, after) = CrmSimulate(text);
        var cib = XElement.Parse(after);
        // Unlike a cluster, crm_simulate does not record that it has unfenced a node.
        foreach (var node in cib.Descendants("node_state").Where(_ => text.Contains("unfencing")))
            node.AddFirst(new XElement(
                "transient_attributes", node.Attribute("id"), Set("instance_attributes", node, "#node-unfenced", "1")));
        return (output, CrmSimulate($"{cib}").After);
    }

    private static string[] Actions(string output) =>
    [
        .. Regex.Matches(output, @"(?<=\* Resource action: ).*|(?<=\* )Fencing .*")
            .Select(each => Regex.Replace(each.Value, @"(:\d+)? +", " ")),
    ];

    /// <summary>Fencing and changes of role. Of a bundle an import has only the containers.</summary>
    private static string[] Changes(string output) =>
    [
        .. Actions(output).Select(action => action.Split(' ') switch
        {
            ["Fencing", var node, not "(on)"] => $"fence {node}",
            [var id, ("start" or "stop" or "promote" or "demote") and var task, "on", var node]
                when !node.Contains("-bundle-") => $"{Service(id)} {task} on {node}",
            _ => null,
        }).OfType<string>(),
    ];

    private static string Service(string instance) => Regex.Replace(instance, @"(-podman)?([-:]\d)*$", "");

    /// <summary>Pacemaker counts a started device in the load of its node, which decides between equal nodes.</summary>
    private static string WithStoppedDevices(string text)
    {
        var cib = XElement.Parse(text);
        foreach (var device in cib.Descendants("primitive").Where(each => each.Attribute("class")?.Value == "stonith"))
            device.Add(Set("meta_attributes", device, "target-role", "Stopped"));
        return $"{cib}";
    }

    /// <summary>A cluster file has no status, and no agent runs in a plan.</summary>
    private static string WithPermanentHealth(string text)
    {
        var cib = XElement.Parse(text);
        foreach (var name in (string[])["pingd", "lustred"])
        foreach (var node in cib.Descendants("node").Where(_ => text.Contains($"\"{name}\"")))
            node.Add(Set("instance_attributes", node, name, "2000"));
        return $"{cib}";
    }

    private static XElement Set(string kind, XElement owner, string name, string value)
    {
        var id = $"added-{name.TrimStart('#')}-{owner.Attribute("id")?.Value}";
        return XElement.Parse($"<{kind} id='{id}'><nvpair id='{id}-pair' name='{name}' value='{value}'/></{kind}>");
    }

    private static IEnumerable<string> NodesOf(string cib) =>
        XElement.Parse(cib).Descendants("node").Attributes("uname").Select(each => each.Value);

    private static string Read(string name, string file) =>
        File.ReadAllText(Path.Combine(ProgramRun.Root, Folder, name, file));

    private static Task<ProgramRun> ImportAsync(string name, string cib) =>
        RunAsync(cib, ["import", "-", Path.Combine(ProgramRun.Root, Folder, name, "corosync.conf")]);

    private static async Task<string> SimulateAsync(string text, params string[] options) =>
        (await RunAsync(text, ["simulate", "-", .. options])).Output;

    private static async Task<ProgramRun> RunAsync(string input, string[] arguments)
    {
        var run = await ProgramRun.Of(new StringReader(input), arguments);
        Assert.True(run.ExitCode == ExitCode.Success, run.Error);
        return run;
    }

    private static (string Output, string After) CrmSimulate(string cib, params string[] options)
    {
        var folder = Directory.CreateTempSubdirectory();
        try
        {
            var (before, after) = (Path.Combine(folder.FullName, "a.xml"), Path.Combine(folder.FullName, "b.xml"));
            File.WriteAllText(before, cib);
            using var process = Process.Start(
                new ProcessStartInfo("crm_simulate", ["-S", "-x", before, "-O", after, .. options])
                {
                    RedirectStandardOutput = true,
                });
            Assert.NotNull(process);
            var output = process.StandardOutput.ReadToEnd();
            process.WaitForExit();
            Assert.Equal(0, process.ExitCode);
            return (output, File.ReadAllText(after));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
