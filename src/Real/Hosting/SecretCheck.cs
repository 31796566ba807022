using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Checks the local files that hold agent parameters, and holds the problems as messages for the operator. A secret
/// parameter can be read from a file, and its configured value is then the path of that file.
/// </summary>
/// <param name="Unusable">Resources and fence devices that lack the file of a parameter.</param>
/// <param name="Exposed">Files with a password that every user can read.</param>
internal sealed record SecretCheck(IReadOnlyList<string> Unusable, IReadOnlyList<string> Exposed)
{
    /// <summary>Checks the parameter files that the configuration names, and the cluster file itself.</summary>
    public static SecretCheck Run(ClusterConfiguration cluster, string clusterFile)
    {
        var parameters = cluster.Fencing.Select(device => (device.Id, device.Parameters))
            .Concat(cluster.Resources.Select(resource => (resource.Id, resource.Parameters)))
            .SelectMany(
                owner => owner.Parameters.Select(parameter => (Owner: owner.Id, Name: parameter.Key, parameter.Value)))
            .ToList();
        var unusable =
            from parameter in parameters.Where(item => ParameterName.IsFromFile(item.Name))
                .DistinctBy(item => item.Value)
            let why = WhyUnusable(parameter.Value)
            where why is not null
            select $"the agent of {parameter.Owner}: {parameter.Name}: {why}";

        // Alerts are checked only for exposure, because the monitor itself reports the files that it cannot use.
        var alertParameters =
            from alert in cluster.Alerts
            from parameter in alert.Options.Parameters
                .Concat(alert.Recipients.SelectMany(item => item.Options.Parameters))
            select (Owner: alert.Id, Name: parameter.Key, parameter.Value);

        // A password is either in a file of its own or in the cluster file. Each file is reported once.
        var exposed =
            from parameter in parameters.Concat(alertParameters)
            where parameter.Value != "" && ParameterName.IsPassword(ParameterName.ForAgent(parameter.Name))
            let path = ParameterName.IsFromFile(parameter.Name) ? parameter.Value : Path.GetFullPath(clusterFile)
            group parameter by path into file
            where IsWorldReadable(file.Key)
            select $"{file.Key} is world-readable and has the '{ParameterName.ForAgent(file.First().Name)}' of "
                + $"{file.First().Owner}: chmod o-r {file.Key}";
        return new SecretCheck([.. unusable], [.. exposed]);
    }

    /// <summary>Returns why the file cannot be read as a parameter; null if it can.</summary>
    private static string? WhyUnusable(string path)
    {
        try
        {
            _ = ParameterFiles.Read(path);
            return null;
        }
        catch (IOException fault)
        {
            return fault.Message;
        }
    }

    private static bool IsWorldReadable(string path)
    {
        try
        {
            return !OperatingSystem.IsWindows() && File.GetUnixFileMode(path).HasFlag(UnixFileMode.OtherRead);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
