using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>Finds the mistakes in cluster files and scenarios without running them.</summary>
internal static class FileCheck
{
    public static int Run(IReadOnlyList<string> paths, Terminal terminal)
    {
        var badCount = 0;
        foreach (var path in paths)
        {
            var bytes = InputFiles.ReadBytes(path);
            ForeignFormat.PointToManual(path, bytes, terminal);
            var summary = CheckFile(bytes, path, terminal);
            if (summary is null) badCount++;
            else terminal.Output.WriteLine($"{path}: {terminal.ColorSuccess("good")}, {summary}");
        }

        terminal.Output.WriteLine($"{paths.Count - badCount} good, {badCount} bad");
        return badCount == 0 ? ExitCode.Success : ExitCode.Usage;
    }

    /// <summary>
    /// Prints the diagnostics of a file, and returns a short description of its size. Returns null if the file has
    /// errors.
    /// </summary>
    public static string? ReportAndSummarize<T>(ReadResult<T> result, Func<T, string?> summarize, Terminal terminal)
        where T : class
    {
        // Treat an unsatisfiable file as an error: a node would load it, but no change may introduce it.
        Diagnostic[] diagnostics =
        [
            .. result.Diagnostics.Select(
                each => each.Code == Codes.Unsatisfiable ? each with { Severity = Severity.Error } : each),
        ];
        InputFiles.PrintDiagnostics(diagnostics, terminal);
        return result.Value is null || diagnostics.Any(each => each.Severity == Severity.Error)
            ? null
            : summarize(result.Value);
    }

    /// <summary>
    /// Checks a cluster file, or a scenario if the testbed is installed. Returns a short description of its size, or
    /// null if it has errors.
    /// </summary>
    private static string? CheckFile(byte[] bytes, string path, Terminal terminal)
    {
        // Anything that does not look like a cluster file is treated as a scenario.
        if (!ClusterFileReader.IsMeant(bytes) && TestbedProgram.GetIfInstalled(terminal) is { } testbed)
            return testbed.CheckScenario(bytes, path, terminal);
        var result = ClusterFileReader.Read(bytes, path);
        return ReportAndSummarize(
            result, file => FitsLimits(file, bytes, path, terminal) ? Summarize(file, path, terminal) : null, terminal);
    }

    /// <summary>
    /// Returns whether the file is small enough to be applied. The author's name counts towards the size of a change,
    /// so the longest possible name is assumed.
    /// </summary>
    private static bool FitsLimits(ClusterFile file, byte[] bytes, string path, Terminal terminal)
    {
        const int longestAuthor = 255;
        // The size that counts is that of the change as the cluster stores it, which is its text form.
        var change = new ConfigurationChange(DateTimeOffset.UnixEpoch, new string('x', longestAuthor), bytes);
        var objections =
            ChangeRules.CheckSize(file.Cluster, $"{change}", ProtocolLevel.Newest, currentResourceCount: 0).ToList();
        foreach (var each in objections)
            terminal.Error.WriteLine($"{path}: error: {each.Why}; 'ocf config apply' would refuse it, so shorten it");
        return objections.Count == 0;
    }

    /// <summary>
    /// Describes the size of the cluster, and warns of unusable keys, secrets, alert agents and fingerprints. These are
    /// only warnings, because the file may be meant for another machine.
    /// </summary>
    private static string Summarize(ClusterFile file, string path, Terminal terminal)
    {
        try
        {
            var folder = Path.GetDirectoryName(path) ?? "";
            string[] keys = file.FormerKeyFile == "" ? [file.KeyFile] : [file.KeyFile, file.FormerKeyFile];
            if (!OperatingSystem.IsWindows())
                foreach (var key in keys)
                    // Load the key only to see whether that throws.
                    _ = ClusterKey.Load(Path.Combine(folder, key), file.Cluster.Name);
        }
        catch (Exception fault) when (fault is ConfigurationFault or IOException or UnauthorizedAccessException)
        {
            terminal.Error.WriteLine($"{path}: warning: no node can start with it here: {fault.Message}");
        }

        var secrets = SecretCheck.Run(file.Cluster, path);
        foreach (var fault in secrets.Unusable.Concat(secrets.Exposed))
            terminal.Error.WriteLine($"{path}: warning: {fault}");
        foreach (var alert in file.Cluster.Alerts.Where(each => each.Options.IsEnabled))
            if (ProgramFile.WhyNotRunnable(alert.Path) is { } why)
                terminal.Error.WriteLine($"{path}: warning: the agent of the alert {alert.Id}: {why}");

        // A fingerprint of zeros is a placeholder.
        if (file.Cluster.Quorum.Device?.Arbiter is { } arbiter && arbiter.Fingerprint.All(digit => digit == '0'))
            terminal.Error.WriteLine(
                $"{path}: warning: the arbiter's vote is missing while 'fingerprint' is a placeholder; write the one "
                + $"that 'ocf arbiter status' prints on {arbiter.Host}");
        // For the arbiters of tickets, a placeholder may end in any digit.
        foreach (var each in file.Cluster.ArbitratedTickets.SelectMany(ticket => ticket.Arbiters).Distinct())
            if (each.Fingerprint.SkipLast(1).All(digit => digit == '0'))
                terminal.Error.WriteLine(
                    $"{path}: warning: {each.Host} leases no ticket while its 'fingerprint' is a placeholder; write "
                    + "the one that 'ocf arbiter status' prints there");
        return Summarize(file.Cluster);
    }

    private static string Summarize(ClusterConfiguration cluster) =>
        $"{HumanFormat.Count(cluster.AllNodes.Count, "node")}, "
        + $"{HumanFormat.Count(cluster.Resources.Count, "resource")}, " +
        $"{HumanFormat.Count(cluster.Fencing.Count, "fencing device")}";
}
