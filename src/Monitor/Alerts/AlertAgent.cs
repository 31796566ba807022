using Ocf.Alerts;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>One event for one recipient.</summary>
/// <param name="Sequence">Consecutive for that recipient; zero for a test.</param>
/// <param name="Position">Where the change that caused the alert stands in the cluster's feed of changes.</param>
internal sealed record PendingAlert(
    long Sequence, long Position, DateTimeOffset Time, IReadOnlyDictionary<string, object> Variables);

/// <summary>Calls alert agents with the environment that Pacemaker documents.</summary>
/// <param name="toolsDirectory">The folder of the commands that agents call.</param>
internal sealed class AlertAgent(string toolsDirectory, string? socket, TimeProvider time)
{
    /// <summary>
    /// The Pacemaker version reported to agents. Ocf's replacements for Pacemaker's tools report the same one.
    /// </summary>
    private const string Version = "2.1.5";

    private const int MaxFileBytes = 64 << 10;
    private const int MaxOutputLength = 300;

    /// <summary>The minimum length of a value to redact. A shorter one would match unrelated text.</summary>
    private const int MinRedactedLength = 4;

    /// <summary>
    /// A minimal <c>crm_attribute</c> that only returns the cluster's name, which the mail agent asks for. Ocf's full
    /// replacement needs an administrator's rights.
    /// </summary>
    private const string CrmAttributeScript = """
        #!/bin/sh
        case " $* " in
            *" -v"* | *" --update"* | *" -D "* | *" --delete "*) ;;
            *[n\ =]"cluster-name "*)
                case " $* " in
                    *" -q "* | *" -Gq "* | *" -qG "* | *" --quiet "*) echo "$OCF_CLUSTER_NAME" ;;
                    *) echo "scope=crm_config  name=cluster-name value=$OCF_CLUSTER_NAME" ;;
                esac
                exit 0 ;;
        esac
        echo "crm_attribute: an alert agent can only query cluster-name" >&2
        exit 3

        """;

    public void InstallTools()
    {
        var path = Path.Combine(Directory.CreateDirectory(toolsDirectory).FullName, "crm_attribute");
        if (!File.Exists(path) || File.ReadAllText(path) != CrmAttributeScript)
            File.WriteAllText(path, CrmAttributeScript);
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    /// <summary>
    /// Runs the target's agent for one alert. The result holds an error text, which is empty on success, and the
    /// agent's output with secrets masked. Throws if <paramref name="kill"/> is cancelled, but not on a timeout.
    /// </summary>
    public async Task<AlertResult> CallAsync(
        AlertsAssigned assignment, AlertTarget target, PendingAlert alert, CancellationToken kill)
    {
        using var timeout = new CancellationTokenSource(target.Timeout, time);
        using var killOrTimeout = CancellationTokenSource.CreateLinkedTokenSource(kill, timeout.Token);
        try
        {
            var parameters =
                await Task.Run(() => ReadParameters(target), killOrTimeout.Token).WaitAsync(killOrTimeout.Token);
            var environment = BuildEnvironment(assignment, target, alert, parameters);
            string[] dateCommand =
            [
                "/bin/date", $"--date=@{alert.Time.ToUnixTimeSeconds()}.{alert.Time:fff}", $"+{target.TimestampFormat}",
            ];
            // The timestamp format is one of date(1), so that program formats it.
            var timestamp = await AgentProcess.RunAsync(dateCommand, environment, time, killOrTimeout.Token);
            killOrTimeout.Token.ThrowIfCancellationRequested();
            SetAlertVariable(environment, "timestamp", timestamp.Output.TrimEnd('\n'));
            var (code, output) = await AgentProcess.RunAsync([target.Path], environment, time, killOrTimeout.Token);
            // A null code means that the agent was killed, either by the caller or by the timeout.
            if (code is null) kill.ThrowIfCancellationRequested();
            // A recipient that is a URL may contain a secret, so it is redacted too.
            var url = target.Recipient is { } recipient && recipient.Contains("://") ? recipient : "";
            return new(target.Name, DescribeExitCode(code, target), Redact(output, [url, .. parameters.Values]));
        }
        catch (OperationCanceledException) when (!kill.IsCancellationRequested)
        {
            return new(target.Name, DescribeExitCode(code: null, target));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return new(target.Name, fault.Message);
        }
    }

    /// <summary>Describes an exit code. Returns an empty string for success.</summary>
    private static string DescribeExitCode(int? code, AlertTarget target) => code switch
    {
        null => $"the agent was killed after {target.Timeout.TotalSeconds} s",
        0 => "",
        126 or 127 => $"{target.Path} or a command in it is missing, or not executable by {Environment.UserName}",
        _ => $"the agent exited with {code}",
    };

    private static Dictionary<string, string> ReadParameters(AlertTarget target) =>
        target.Parameters.Select(each => each.Split('=', 2)).ToDictionary(
            pair => ParameterName.ForAgent(pair[0]),
            pair => ParameterName.IsFromFile(pair[0]) ? ReadSecret(pair[1]) : pair[1]);

    /// <summary>
    /// Reads a secret from a regular file. Pipes and devices, which have no length, are rejected because reading them
    /// may never end.
    /// </summary>
    private static string ReadSecret(string path)
    {
        var file = File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path);
        if (file is not FileInfo { Length: > 0 and <= MaxFileBytes })
            throw new IOException($"{path} must be a regular file of 1 to {MaxFileBytes} bytes");
        return File.ReadAllText(path).TrimEnd('\r', '\n');
    }

    /// <summary>
    /// Masks secrets in an agent's output. Matches word by word, because an agent splits a parameter that holds
    /// options.
    /// </summary>
    private static string Redact(string output, IEnumerable<string> secrets)
    {
        output = Secrets.Mask(PlainText.CleanLine(output), "***");
        var words =
            secrets.SelectMany(each => PlainText.Clean(each).Split()).Where(each => each.Length >= MinRedactedLength);
        foreach (var word in words.Distinct().OrderByDescending(each => each.Length))
            output = output.Replace(word, "***", StringComparison.Ordinal);
        return output[..Math.Min(output.Length, MaxOutputLength)].Trim();
    }

    /// <summary>
    /// Sets a variable as <c>CRM_alert_*</c>, and also under the older prefix <c>CRM_notify_*</c>, which scripts for
    /// <c>ocf:pacemaker:ClusterMon</c> read.
    /// </summary>
    private static void SetAlertVariable(Dictionary<string, string> environment, string name, object value) =>
        environment[$"CRM_alert_{name}"] = environment[$"CRM_notify_{name}"] = $"{value}";

    private Dictionary<string, string> BuildEnvironment(
        AlertsAssigned assignment, AlertTarget target, PendingAlert alert, Dictionary<string, string> parameters)
    {
        var environment = new Dictionary<string, string>(parameters) { ["OCF_CLUSTER_NAME"] = assignment.Cluster };
        environment["PATH"] = $"{toolsDirectory}:"
            + parameters.GetValueOrDefault("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        environment.TryAdd("LC_ALL", "C.UTF-8");
        // By default the SNMP agent keeps its state in a folder that belongs to Pacemaker's user.
        environment.TryAdd("trap_snmp_persistent_dir", Path.Combine(toolsDirectory, "snmp"));
        if (socket is not null) environment.TryAdd("OCF_SOCKET", Path.GetFullPath(socket));
        foreach (var name in (string[])["HOME", "TZ", "OCF_SOCKET"])
            if (Environment.GetEnvironmentVariable(name) is { } value)
                environment.TryAdd(name, value);
        // Omit empty values: Pacemaker's SNMP MIB allows no empty text, and the SNMP agent fills in a missing variable.
        foreach (var (name, value) in alert.Variables.Where(each => each.Value is not ""))
            SetAlertVariable(environment, name, value);
        if (target.Recipient is { } recipient) SetAlertVariable(environment, "recipient", recipient);
        SetAlertVariable(environment, "version", Version);
        SetAlertVariable(environment, "node_sequence", alert.Sequence);
        SetAlertVariable(environment, "timestamp_epoch", alert.Time.ToUnixTimeSeconds());
        SetAlertVariable(environment, "timestamp_usec", $"{alert.Time:ffffff}");
        return environment;
    }
}
