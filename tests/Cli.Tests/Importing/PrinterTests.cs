using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Ocf.Cli;
using Ocf.Configuration;

namespace Ocf.Tests;

/// <summary>What Debian's pcs and crmsh print of a CIB imports to the same cluster as that CIB.</summary>
/// <remarks>
/// <c>OCF_SCHEDULER_CASES</c> may name the folder of Pacemaker's own test cases, of which a sample is added.
/// <c>OCF_ORACLE_CACHE</c> names a folder that keeps what was printed.
/// </remarks>
[Slow, Needs(Need.PacemakerShells)]
public sealed class PrinterTests
{
    private const int SampledOneIn = 40;
    private const string Pcs = "pcs -f cib.xml --corosync_conf corosync.conf";

    /// <summary>As the manual advises, because <c>pcs config</c> omits them.</summary>
    private const string OfNodes = "; pcs -f cib.xml node attribute; pcs -f cib.xml node utilization";

    public static TheoryData<string> Cibs =>
    [
        .. Files("tests/Shared/Vendors", "cib.xml"), .. Files("tests/Scheduler.Tests/Mutants/Cases", "*.xml"),
        .. Environment.GetEnvironmentVariable("OCF_SCHEDULER_CASES") is { Length: > 0 } folder
            ? Files(folder, "*.xml").Where((_, place) => place % SampledOneIn == 0)
            : [],
    ];

    [Theory, ReleaseOnly, MemberData(nameof(Cibs))]
    public void A_cib_is_printed_and_imported(string path)
    {
        var beside = Path.Combine(ProgramRun.Root, Path.GetDirectoryName(path) ?? "", "corosync.conf");
        Check(File.ReadAllText(Path.Combine(ProgramRun.Root, path)),
            File.Exists(beside) ? File.ReadAllText(beside) : null);
    }

    [Fact]
    public void Long_values_a_plain_set_and_a_device_in_a_group_are_printed_and_imported() => Check(
        ProgramRun.CibOf("""
            node 1: ash
            node 2: elm
            primitive the-file-system-of-the-first-database-of-the-shop-in-the-west Filesystem \
                params device=/dev/disk/by-path/ip-192.0.2.20:3260-iscsi-iqn.2020-01.org.example:store-lun-1 \
                options="nfsvers=4.2,rsize=262144,wsize=262144,hard,noatime,nodiratime,timeo=300,retrans=3" \
                directory=/srv/aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa \
                fstype=xfs op monitor interval=20s
            primitive db Dummy params fake="alpha beta gamma delta epsilon zeta eta theta iota kappa lambda mu nu xi" \
                op monitor interval=10s
            primitive web Dummy op monitor interval=10s
            primitive switch stonith:fence_dummy params pcmk_host_list="ash elm" op monitor interval=60s
            group fences switch
            order all web db the-file-system-of-the-first-database-of-the-shop-in-the-west
            """),
        null);

    private static void Check(string cib, string? corosync)
    {
        corosync ??= CorosyncOf(cib);
        using var tools = new PacemakerTools(cib);
        tools.Save("corosync.conf", corosync);
        var config = $"{Pcs} config" + (Regex.IsMatch(cib, "<node [^>]*[^/]>") ? OfNodes : "");
        const string Commands = "pcs -f cib.xml resource config --output-format cmd; echo; "
            + "pcs -f cib.xml stonith config --output-format cmd";
        (string Command, string Cib)[] printers = [(config, cib), (Commands, OnlyResources(cib)),
            ("crm configure show", cib)];
        var differences = new List<string>();
        foreach (var (command, shown) in printers)
        foreach (var script in (string[])[command, $"script -qec 'stty cols 80; ({command}) 2> /dev/null' /dev/null"])
        {
            if (Crashes(command, cib)) continue;
            var text = Print(tools, script);
            if (command == Commands && !text.Contains("pcs ", StringComparison.Ordinal)) continue;
            var (expected, actual) = (Import(shown, corosync), Import(text, corosync));
            differences.AddRange(expected.Except(actual).Select(each => $"{script}: lacks {each}"));
            differences.AddRange(actual.Except(expected).Select(each => $"{script}: has {each}"));
        }

        Assert.True(differences.Count == 0, string.Join('\n', differences));
    }

    /// <summary>Debian's crmsh fails on a bundle with podman, and its pcs on a template.</summary>
    private static bool Crashes(string command, string cib) =>
        cib.Contains(command.StartsWith("crm", StringComparison.Ordinal) ? "<podman" : "<template");

    /// <summary>Without passwords, which crmsh masks, and the numbers of nodes, which it sorts.</summary>
    private static List<string> Import(string text, string corosync)
    {
        try
        {
            var cluster = CibFile.SelectFrom([("text", text), ("corosync.conf", corosync)]).Import().Cluster;
            var settings = SettingList.Of(cluster).All.Select(each => $"{each.Path}={each.Value}");
            return [.. settings.Where(each => !Regex.IsMatch(each, @"passw|^nodes\.[^=]*\.number="))];
        }
        catch (Exception refusal) when (refusal is CommandFailure or System.Xml.XmlException)
        {
            return [$"the refusal '{refusal.Message}'"];
        }
    }

    private static string Print(PacemakerTools tools, string script)
    {
        if (Environment.GetEnvironmentVariable("OCF_ORACLE_CACHE") is not { Length: > 0 } folder)
            return tools.Run(script);
        var path =
            Path.Combine(folder, Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(script + tools.Cib))));
        if (!File.Exists(path)) File.WriteAllText(path, tools.Run(script));
        return File.ReadAllText(path);
    }

    /// <summary>
    /// pcs 0.11.5 prints commands for resources and devices only. Run again, they add a missing monitor.
    /// </summary>
    private static string OnlyResources(string cib)
    {
        var root = XElement.Parse(cib);
        root.Elements("status").Remove();
        var sections = root.Elements("configuration").Elements().ToList();
        sections.Where(each => each.Name != "resources").Elements().Remove();
        foreach (var primitive in root.Descendants("primitive").ToList())
        {
            if (primitive.Descendants("op").Any(each => each.Attribute("name")?.Value == "monitor")) continue;
            if (primitive.Element("operations") is not { } all) primitive.Add(all = new XElement("operations"));
            all.Add(XElement.Parse($"<op id='{primitive.Attribute("id")?.Value}-60' name='monitor' interval='60s'/>"));
        }

        return $"{root}";
    }

    private static string CorosyncOf(string cib) =>
        "totem {\nversion: 2\ncluster_name: test\n}\nquorum {\nprovider: corosync_votequorum\n}\nnodelist {\n"
        + string.Concat(XElement.Parse(cib).Descendants("node").Where(node => node.Attribute("type")?.Value != "remote")
            .Select((node, i) =>
                $"node {{\nname: {node.Attribute("uname")?.Value}\nring0_addr: 192.0.2.{i + 1}\nnodeid: {i + 1}\n}}\n"))
        + "}\n";

    private static IEnumerable<string> Files(string folder, string pattern) => Directory
        .GetFiles(Path.Combine(ProgramRun.Root, folder), pattern, SearchOption.AllDirectories)
        .Select(path => Path.GetRelativePath(ProgramRun.Root, path)).Order();
}
