using System.Xml;
using Ocf.Configuration;
using Ocf.Pacemaker;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Reads a cluster's configuration from an administrator's files: a <c>cluster.yaml</c>, or a CIB with its
/// <c>corosync.conf</c>.
/// </summary>
internal static class ClusterSource
{
    public const string Description =
        "A cluster.yaml; or a CIB or a text of crmsh or pcs, and its corosync.conf; or a crm_report folder";

    /// <summary>
    /// Reads the named files and report folders. Each file is read only once, because one may be the standard input.
    /// </summary>
    public static (string Path, string Text)[] ReadFiles(IEnumerable<string> paths, Terminal terminal) =>
    [
        .. paths.SelectMany(path => Directory.Exists(path)
            ? ReportFolder.Read(path, terminal)
            : [(path, ClusterText.Read(path, terminal))]),
    ];

    /// <summary>The cluster of a <c>cluster.yaml</c>, or that of a scenario.</summary>
    public static ClusterConfiguration ReadYaml(string path, string text, Terminal terminal)
    {
        foreach (var (index, line) in text.Split('\n').Index())
        {
            // U+FFFD stands for bytes that were not valid UTF-8. They are tolerated in comments.
            var column = line.Split('#')[0].IndexOf('\uFFFD');
            if (column >= 0)
                throw new CommandFailure(
                    ExitCode.Usage, $"{path}:{index + 1}:{column + 1}: this line {CibParser.NotUtf8Message}");
        }

        var bytes = System.Text.Encoding.UTF8.GetBytes(text);
        var looksLikeClusterFile = ClusterFileReader.IsMeant(bytes);
        if (!looksLikeClusterFile && ReadScenarioCluster(bytes, path, terminal) is { } cluster) return cluster;
        var parsed = ClusterFileReader.Read(bytes, path);
        InputFiles.PrintDiagnostics(parsed.Diagnostics, terminal);
        return parsed.Value?.Cluster ?? throw new CommandFailure(ExitCode.Usage, $"{path} has errors");
    }

    /// <summary>Imports a Pacemaker cluster, and prints to standard error what has no counterpart in Ocf.</summary>
    public static ImportedCluster Import(IReadOnlyList<(string Path, string Text)> files, Terminal terminal)
    {
        var cib = CibFile.SelectFrom(files);
        try
        {
            var imported = cib.Import();
            foreach (var remark in imported.Remarks)
                terminal.Error.WriteLine(
                    $"{remark.File}:{remark.Line}: {(remark.Impact == ImportImpact.Cosmetic ? "note" : "warning")}: "
                    + $"{remark.What} [{remark.Impact.ToString().ToLowerInvariant()}]"
                    + (remark.IsAssumption ? " [assumed]" : ""));
            return imported;
        }
        catch (XmlException fault)
        {
            throw cib.ToCommandFailure(fault);
        }
    }

    /// <summary>Returns the cluster of a scenario file, or null if none can be read from it.</summary>
    private static ClusterConfiguration? ReadScenarioCluster(byte[] bytes, string path, Terminal terminal)
    {
        if (ClusterFileReader.ReadOfScenario(bytes) is { } cluster) return cluster;

        // A scenario may generate its cluster, which only the separate program ocf-testbed can do. GetIfInstalled runs
        // the whole command again in that program. Standard input ("-") cannot be read a second time, so for it the
        // testbed is used only if this process already is the testbed.
        var testbed = path == "-" ? terminal.Testbed : TestbedProgram.GetIfInstalled(terminal);
        return testbed?.ReadScenarioCluster(bytes, path);
    }
}
