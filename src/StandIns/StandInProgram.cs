using System.Xml;
using Ocf.Groups;
using Ocf.Real;

namespace Ocf.StandIns;

/// <summary>
/// The entry point of <c>ocf</c> when it is started under the name of one of Pacemaker's tools, which resource agents
/// call. It runs the matching stand-in.
/// </summary>
/// <param name="getVariable">Reads the environment.</param>
internal sealed class StandInProgram(Terminal terminal, Func<string, string?> getVariable)
{
    private const int MaxReportedCallLength = 200;
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan ReportTimeout = TimeSpan.FromSeconds(10);

    private readonly AgentCaller _caller = new(getVariable);
    private readonly string? _socket = getVariable("OCF_SOCKET") is { Length: > 0 } named ? named : null;

    /// <summary>
    /// Returns the tool name under which this process was started, or null for any other name. It reads <c>/proc</c>,
    /// because the runtime's own arguments have the symbolic link resolved.
    /// </summary>
    public static string? GetInvokedToolName()
    {
        const string commandLinePath = "/proc/self/cmdline";
        var name =
            File.Exists(commandLinePath) ? Path.GetFileName(File.ReadAllText(commandLinePath).Split('\0')[0]) : "";
        return Array.IndexOf(AgentCommands.Names, name) < 0 ? null : name;
    }

    /// <summary>Whether the path is a symbolic link to Ocf's program.</summary>
    public static bool IsLinkedAt(string path) =>
        Path.GetFileName(new FileInfo(path).LinkTarget) == Path.GetFileName(AgentCommands.Program);

    public async Task<int> RunAsync(string tool, IReadOnlyList<string> arguments)
    {
        using var cancellation = new CancellationTokenSource();
        // As in Pacemaker, CIB_file makes the tools work on that file instead of the running cluster.
        ICibStore store = getVariable("CIB_file") is { Length: > 0 } path
            ? new FileCib(path, _caller.Node ?? Environment.MachineName)
            : new LiveCib(_socket, ReadPolicy.For(_caller), cancellation.Token);
        try
        {
            // The fencing helper of the DLM (the distributed lock manager) has its own arguments and input.
            if (tool == DlmLaunch.Helper)
                return await new DlmStonith(store.Cluster, terminal.Error, getVariable).RunAsync(arguments, Console.In);
            var call = new ToolCall(tool, [.. arguments.Select(PlainText.Clean)]);
            // Many agents treat a failed query as an empty answer. So a call from an agent gets no default timeout, and
            // ends at the latest when the agent's action times out. Other callers, which have no action, get one.
            if (call["timeout"] is { } timeout) cancellation.CancelAfter(AttributeTools.ParseDuration(timeout));
            else if (_caller.Action is null) cancellation.CancelAfter(DefaultTimeout);
            return await DispatchAsync(call, store, cancellation.Token);
        }
        catch (UnsupportedCall unsupported)
        {
            terminal.Error.WriteLine($"{tool}: Ocf does not support '{unsupported.Message}'");
            var canReachNode = store is LiveCib || _socket is not null;
            if (canReachNode) await ReportUnsupportedCallAsync(tool, unsupported.Message);
            return UnsupportedCall.ExitCode;
        }
        catch (Exception fault) when (ExitCodeOf(fault) is { } code)
        {
            var message = code == ExitCode.Timeout ? "the cluster has not answered in time" : fault.Message;
            terminal.Error.WriteLine($"{tool}: {message}");
            return code;
        }
    }

    /// <summary>Returns the exit code for an expected failure, or null for any other exception.</summary>
    private static int? ExitCodeOf(Exception fault) => ExitCode.FromException(fault) ?? fault switch
    {
        CommandFailure failure => failure.ExitCode,
        OperationCanceledException => ExitCode.Timeout,
        XmlException => ExitCode.BadConfiguration,
        IOException or UnauthorizedAccessException => ExitCode.Unavailable,
        _ => null,
    };

    private async Task<int> DispatchAsync(ToolCall call, ICibStore store, CancellationToken cancellation)
    {
        if (call.OptionWithoutValue is { } option) throw new CommandFailure(ExitCode.Usage, $"{option} needs a value");
        if (call.Tool == "ha_logger") return RunHaLogger(call);
        if (call.Operands is [var operand, ..]) throw new CommandFailure(ExitCode.Usage, $"'{operand}' is no option");
        if (call.UnsupportedCombination is { } form) throw new UnsupportedCall(form);
        if (call.Tool == "crm_diff" && !call.Has("version")) return CibPatch.Diff(call, terminal.Output);

        var attributes = new AttributeTools(call, store, _caller, terminal.Output, cancellation);
        var run = call.Tool switch
        {
            // Agents ask for the version to learn which options they may use.
            _ when call.Has("version") => terminal.Output.WriteLineAsync($"Pacemaker {MonitorTool.Version}"),
            "crm_master" or "crm_attribute" => attributes.RunCrmAttributeAsync(),
            "attrd_updater" => attributes.RunAttrdUpdaterAsync(),
            "crm_node" => NodeTools.RunCrmNodeAsync(call, store, _caller, terminal.Output),
            "crmadmin" => NodeTools.RunCrmadminAsync(call, store, terminal.Output, cancellation),
            "stonith_admin" => NodeTools.RunStonithAdminAsync(call, store, cancellation),
            "crm_mon" => MonitorTool.RunAsync(call, store, terminal.Output),
            "crm_resource" => new ResourceTool(call, store, _caller, terminal).RunAsync(cancellation),
            "cibadmin" => new CibTool(call, store, terminal).RunAsync(),
            _ => throw new UnsupportedCall(call.ToString()),
        };
        await run;
        return ExitCode.Success;
    }

    private int RunHaLogger(ToolCall call)
    {
        var tag = getVariable("HA_LOGTAG") ?? call["tag"] ?? "ocf-agent";
        return ChildProcess.Run("logger", "-t", tag, "--", string.Join(' ', call.Operands));
    }

    /// <summary>
    /// Records an unsupported call in an attribute, so that the status on every node shows it. Agents often discard
    /// error output.
    /// </summary>
    private async Task ReportUnsupportedCallAsync(string tool, string call)
    {
        using var cancellation = new CancellationTokenSource(ReportTimeout);
        var cluster = new LiveCib(_socket, ReadPolicy.NoWait, cancellation.Token);
        var callerDescription = _caller.Resource is { } resource ? $"the agent of {resource}" : "a program";
        try
        {
            // The empty name reads no attributes. Only the local node's name is needed.
            var view = await cluster.ReadAttributesAsync("");
            var name = new AttributeName(
                AttributeName.Transient, view.Node,
                $"{AttributeName.UnsupportedCallPrefix}-{_caller.Resource ?? tool}");
            var text =
                $"{callerDescription} called '{call[..Math.Min(call.Length, MaxReportedCallLength)]}', which Ocf "
                + $"does not support";
            await cluster.SetAsync(view, name, text);
        }
        catch (Exception fault) when (ExitCodeOf(fault) is not null)
        {
            terminal.Error.WriteLine($"{tool}: the status will not show this: {fault.Message}");
        }
    }
}
