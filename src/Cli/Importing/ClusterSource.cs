using System.Xml;
using Ocf.Configuration;
using Ocf.Pacemaker;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// A cluster as an administrator has it: a <c>cluster.yaml</c>, or a CIB with its <c>corosync.conf</c>.
/// </summary>
internal static class ClusterSource
{
    public const string Description = "A cluster.yaml; or a CIB, and its corosync.conf";

    /// <exception cref="CommandFailure">No file says what the cluster is, or one has errors.</exception>
    public static ClusterConfiguration Read(IReadOnlyList<string> paths, Terminal terminal) =>
        paths is [var path] && ClusterText.Read(path, terminal) is var text && !IsXml(text)
            ? ReadYaml(path, text, terminal)
            : Import(paths, terminal);

    /// <summary>The cluster of a <c>cluster.yaml</c>, or that of a scenario.</summary>
    public static ClusterConfiguration ReadYaml(string path, string text, Terminal terminal)
    {
        var bytes = System.Text.Encoding.UTF8.GetBytes(text);
        if (!ClusterFileReader.IsMeant(bytes) && ScenarioReader.Read(bytes, path).Value is { } scenario)
            return scenario.Cluster;
        var read = ClusterFileReader.Read(bytes, path);
        ScenarioFiles.Show(read.Diagnostics, terminal);
        return read.Value?.Cluster ?? throw new CommandFailure(ExitCode.Usage, $"{path} has errors");
    }

    /// <summary>Says on standard error what has no counterpart in Ocf.</summary>
    public static ClusterConfiguration Import(IReadOnlyList<string> paths, Terminal terminal)
    {
        (string, string)? cib = null, corosync = null;
        foreach (var path in paths)
        {
            var text = ClusterText.Read(path, terminal);
            if (IsXml(text)) cib = (path, text);
            else corosync = (path, text);
        }

        if (cib is not { } given)
            throw new CommandFailure(
                ExitCode.Usage, "none of these files is a CIB; 'cibadmin --query' prints that of a cluster");
        try
        {
            var imported = ImportedCluster.Read(given, corosync);
            foreach (var remark in imported.Remarks)
                terminal.Error.WriteLine($"{remark.File}:{remark.Line}: warning: {remark.What}");
            return imported.Cluster;
        }
        catch (XmlException fault)
        {
            throw new CommandFailure(ExitCode.Usage, $"{given.Item1}: {fault.Message}");
        }
    }

    public static bool IsXml(string text) => text.TrimStart().StartsWith('<');
}
