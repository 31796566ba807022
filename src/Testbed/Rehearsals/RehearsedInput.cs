using System.Text;
using Ocf.Cli;
using Ocf.Pacemaker;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>The parsed input files of a rehearsal, with the doctor's findings about them.</summary>
/// <param name="Origin">The Pacemaker cluster that was imported; null if the input is a <c>cluster.yaml</c>.</param>
internal sealed record RehearsedInput(
    ImportedCluster Source, PacemakerOrigin? Origin, IReadOnlyList<DoctorFinding> DoctorFindings)
{
    /// <summary>Reads a single cluster.yaml, or else imports the files of a Pacemaker cluster.</summary>
    /// <exception cref="CommandFailure">No file describes a cluster, or a file has errors.</exception>
    public static RehearsedInput Read(IReadOnlyList<string> paths, Terminal terminal)
    {
        var files = ClusterSource.ReadFiles(paths, terminal);
        if (files is [var (path, text)] && InputFormat.MayBeYaml(text))
        {
            var cluster = ClusterSource.ReadYaml(path, text, terminal);
            // The YAML file may also be a scenario. The doctor examines only a file that looks like a cluster.yaml.
            var findings = ClusterFileReader.IsMeant(Encoding.UTF8.GetBytes(text))
                ? ClusterFileDoctor.Examine(path, text, new NoAgents())
                : [];
            return new(
                new(cluster, Remarks: []),
                Origin: null,
                [.. findings.Select(each => new DoctorFinding(each, Attribution: null, Commands: []))]);
        }

        var source = ClusterSource.Import(files, terminal);
        var cib = CibFile.SelectFrom(files);
        var corosync = InputFormat.FindFileOfKind(files, InputKind.Corosync);
        var origin = new PacemakerOrigin(cib, corosync, source);
        return new(source, origin, [.. DoctorFinding.FindAll(cib, corosync, origin)]);
    }
}
