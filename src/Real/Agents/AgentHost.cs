using System.Diagnostics;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Runs OCF resource agents on this node as the Resource Agent API 1.1 says (paper 4.4.4): the action is the only
/// argument, everything else is in the environment, the exit code is the answer.
/// </summary>
/// <param name="root">The installation's directory of agents (OCF_ROOT).</param>
/// <param name="node">The name of this node.</param>
/// <param name="commands">The helper commands that agents call.</param>
/// <param name="socket">The local socket of this node; empty where no node runs.</param>
/// <param name="cib">
/// The CIB file (Pacemaker's XML configuration) that the helper commands use when no node runs; otherwise empty.
/// </param>
internal sealed class AgentHost(
    string root, string node, AgentCommands commands, ChildRunner children, string socket = "", string cib = "")
{
    public const string DefaultRoot = "/usr/lib/ocf";

    /// <summary>The variable OCF_ROOT, or else the default.</summary>
    internal static string StandardRoot =>
        Environment.GetEnvironmentVariable("OCF_ROOT") is { Length: > 0 } configuredRoot
            ? Path.GetFullPath(configuredRoot)
            : DefaultRoot;

    /// <summary>The timeout of an action for which the agent advises none.</summary>
    public static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(20);

    /// <summary>The output limit for meta-data, which may be much longer than the output of other actions.</summary>
    public const int MaxMetaDataBytes = 1 << 20;

    private const string NotInstalledText = "is not installed";

    /// <summary>
    /// A shell snippet that checks the agent's file, given as <c>$1</c>, before the agent runs. It also rejects an
    /// empty file, because a shell runs that without complaint, and every action of such an agent would succeed.
    /// </summary>
    private const string CheckFileScript = $$"""
        [ -e "$1" ] || [ ! -h "$1" ] || { echo "$0: $1 is a link to nothing" >&2; exit 1; }
        [ -f "$1" ] || { echo "$0: $1 {{NotInstalledText}}" >&2; exit 1; }
        [ -s "$1" ] || { echo "$0: $1 is empty" >&2; exit 1; }
        shift
        """;

    private readonly AgentEnvironment _environment = new(root, node, commands.Folder, socket, cib);
    private readonly ParameterFiles _parameterFiles = new();

    /// <summary>
    /// The names of the system services that are cluster resources, separated by spaces. The service agent gets this
    /// list so that it does not treat such a unit as a part of another unit, since the cluster tracks it separately.
    /// </summary>
    private string _serviceResources = "";

    /// <summary>The cluster's <c>agent-environment</c>. A change applies from the next action on.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Variables { get; set; } = [];

    /// <summary>
    /// Applies the parts of the cluster configuration that agents receive besides their own parameters.
    /// </summary>
    public void ApplyConfiguration(ClusterConfiguration cluster)
    {
        Variables = cluster.Properties.AgentEnvironment;
        var services = cluster.Resources.Select(each => AgentName.TryParse(each.Agent)).OfType<AgentName>()
            .Where(agent => agent.IsService);
        _serviceResources = string.Join(' ', services.Select(agent => agent.Type).Distinct());
    }

    /// <summary>Why an agent cannot be run here, in a sentence; null if it can.</summary>
    public string? WhyNotRunnable(AgentName agent)
    {
        // The service agent only has to exist. It need not be executable, because a shell reads it.
        if (agent.IsService && File.Exists(GetAgentPath(agent))) return null;
        return ProgramFile.WhyNotRunnable(GetAgentPath(agent));
    }

    /// <summary>Tests whether this process may create control groups, by creating one and removing it again.</summary>
    public bool CanMakeCgroups() =>
        ActionCgroup.TryCreate(commands.Home, instance: "")?.ResourceGroup.TryRemove() == true;

    /// <summary>
    /// Returns the program that implements an agent. The built-in agent is Ocf's own program. All system services
    /// (<c>systemd:</c>, <c>lsb:</c> and <c>service:</c>) share one script, the service agent.
    /// </summary>
    private string GetAgentPath(AgentName agent)
    {
        if (agent.IsBuiltIn) return AgentCommands.Program;
        if (agent.IsService) return Path.Combine(commands.Folder, AgentCommands.ServiceAgent);
        return agent.GetPathUnder(root);
    }

    /// <summary>Resolves the parameters that come from files, and runs one action of an agent.</summary>
    /// <param name="onCompleted">Called once, on another thread.</param>
    public void Run(AgentInvocation call, Action<AgentRun> onCompleted) =>
        _parameterFiles.Resolve(call.Parameters, parameters =>
        {
            if (parameters.Fault is not { } fault)
            {
                ScheduleStart(call with { Parameters = parameters.All }, parameters, onCompleted);
                return;
            }

            // A parameter could not be resolved, so the agent cannot run. Answer "not installed" only if the agent is
            // really missing, because a probe concludes from that answer that the resource does not run here.
            if (File.Exists(GetAgentPath(call.Agent)))
                onCompleted(new(AgentOutcome.CouldNotRun, ExitCode: 0, fault, Output: "", TimeSpan.Zero));
            else onCompleted(CreateNotInstalledResult(GetAgentPath(call.Agent)));
        });

    /// <summary>
    /// Starts the agent, on the thread pool if it needs a control group. Creating one waits for a kernel lock, which
    /// the node's thread must not do.
    /// </summary>
    private void ScheduleStart(AgentInvocation call, ResolvedParameters parameters, Action<AgentRun> onCompleted)
    {
        if (call.Process.HasCgroup) ThreadPool.QueueUserWorkItem(_ => Start(call, parameters, onCompleted));
        else Start(call, parameters, onCompleted);
    }

    private void Start(AgentInvocation call, ResolvedParameters parameters, Action<AgentRun> onCompleted)
    {
        var path = GetAgentPath(call.Agent);
        var isUrgent = call.Action is "stop" or "demote";
        var environment = AgentEnvironment.Override(_environment.Build(call), Variables);
        if (call.Agent.IsService) environment.Add($"OCF_SERVICE_RESOURCES={_serviceResources}");
        var spec = new ChildSpec(path, [call.Action], environment, Input: "", call.EndAfter ?? call.Timeout, isUrgent);
        // The service agent lies in the data directory, which may be mounted noexec, so a shell reads the script.
        if (call.Agent.IsService) spec = spec with { Path = "/bin/sh", Arguments = [path, call.Action] };
        if (call.Agent.IsBuiltIn) spec = spec with { Arguments = [AgentName.BuiltInArgument, call.Action] };
        if (call.Agent.ToString() == KernelDlm.Agent) spec = DlmLaunch.AddPrologue(spec, call.Action);
        if (call.Action == "meta-data") spec = spec with { MaxOutput = MaxMetaDataBytes };
        var startedAt = Stopwatch.GetTimestamp();
        var cgroup = call.Process.HasCgroup ? ActionCgroup.TryCreate(commands.Home, call.Instance) : null;
        // Wrap the agent's command so that it gets its control group, limits and user, and so that its file is checked.
        var confined = Confinement.Apply(spec, call.Process, cgroup?.ActionGroup);
        children.Run(Prologue.Prepend(confined, CheckFileScript, path), result =>
        {
            // CheckFileScript reports a missing agent by the text that it writes to standard error.
            var isMissing =
                result.End == ChildEnd.NotStarted && result.Error.EndsWith(NotInstalledText, StringComparison.Ordinal);
            var run = isMissing
                ? CreateNotInstalledResult(path)
                : AgentRun.FromChildResult(call, parameters.Redact(result), Stopwatch.GetElapsedTime(startedAt));
            // The control group first kills the processes that the action must not leave behind, and then reports.
            if (cgroup is null) onCompleted(run);
            else _ = cgroup.EndAsync(call.Action, run, onCompleted);
        });
    }

    private static AgentRun CreateNotInstalledResult(string path) =>
        new(AgentOutcome.Exited, AgentVerdict.NotInstalled, $"{path} {NotInstalledText}", Output: "", TimeSpan.Zero);

    public Task<AgentRun> RunAsync(AgentInvocation call)
    {
        var source = new TaskCompletionSource<AgentRun>(TaskCreationOptions.RunContinuationsAsynchronously);
        Run(call, source.SetResult);
        return source.Task;
    }

    /// <summary>Asks an agent for its meta-data.</summary>
    public async Task<DescribedAgent> DescribeAsync(AgentName agent, TimeSpan timeout)
    {
        var run = await RunAsync(new AgentInvocation(agent, agent.Type, "meta-data", timeout));
        var faults = new List<string>();
        var description = default(AgentDescription?);
        if (!run.HasExited(AgentVerdict.Success)) faults.Add($"meta-data: {run}");
        else if (run.Output.Length >= MaxMetaDataBytes)
            faults.Add($"its meta-data is longer than {MaxMetaDataBytes >> 20} MiB");
        else description = MetaDataReader.Read(run.Output, faults);
        return new DescribedAgent(agent, description, faults);
    }
}
