using System.Collections.Concurrent;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Executes power requests: through fence agents, the hardware watchdog, or a poison pill disk. Agents are run as the
/// FenceAgentAPI specifies (paper 4.4.3), with options as <c>key=value</c> lines on standard input and the exit code as
/// the answer.
/// </summary>
/// <remarks>
/// A request that times out has an unknown outcome, never "off". This class does not verify a successful request with
/// a second one. The calling component decides that, because it also runs in the simulator.
/// </remarks>
internal sealed class FenceRunner(
    NodeId self, ClusterConfiguration configuration, ChildRunner children, FenceRunner.Answer onReply)
    : IPowerSwitch, IDisposable
{
    /// <summary>The parameter of a watchdog that names its file.</summary>
    private const string WatchdogFileParameter = "device";

    /// <summary>The parameter of a poison pill that names the disk or file that all nodes share.</summary>
    private const string SharedDiskParameter = "disk";

    private static readonly string[] DefaultEnvironment =
        ["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "HOME=/root", "LC_ALL=C.UTF-8"];

    public const string DefaultFolder = "/usr/sbin";

    private readonly ParameterFiles _parameterFiles = new();

    // Both are keyed by path, because the configuration can change: a replaced watchdog is stopped only once its
    // successor runs, and an added node may bring another poison pill disk.
    private readonly ConcurrentDictionary<string, WatchdogThread> _watchdogs = [];
    private readonly ConcurrentDictionary<string, PoisonPill> _pills = [];

    /// <summary>Delivers the reply to a power request to the component that made the request.</summary>
    public delegate void Answer(int component, PowerReply reply);

    /// <summary>Applies a new configuration. Called on the node's thread.</summary>
    public void ApplyConfiguration(ClusterConfiguration next) => configuration = next;

    /// <summary>Where fence agents are installed.</summary>
    public string Folder { get; init; } = DefaultFolder;

    /// <summary>Serves the poison pill disks; null if this process opens a disk itself for each request.</summary>
    public SharedDisks? Disks { get; init; }

    public FenceMetaData MetaData { get; init; } = new(children);

    private IReadOnlyList<KeyValuePair<string, string>> Variables => configuration.Properties.AgentEnvironment;

    private List<string> Environment => AgentEnvironment.Override(DefaultEnvironment, Variables);

    /// <summary>
    /// Closes the watchdogs. An armed watchdog keeps counting until the next incarnation of the node takes it over.
    /// </summary>
    public void Dispose()
    {
        foreach (var watchdog in _watchdogs.Values) watchdog.Dispose();
    }

    /// <summary>Returns why this machine cannot use the device; null if it can.</summary>
    public string? WhyNotUsable(FencingDevice device)
    {
        string? problem;
        if (device.IsWatchdog) problem = HardwareWatchdog.WhyNotUsable(GetWatchdogPath(device));
        else if (GetAgentPath(device.Agent) is { } path) problem = ProgramFile.WhyNotRunnable(path);
        else problem = "it is no fence agent: fence_NAME or the path of a program";
        if (device.IsPoisonPill && !File.Exists(GetParameter(device, SharedDiskParameter)))
            problem = $"'{SharedDiskParameter}' must name a disk or file that all nodes share";
        return problem is null ? null : $"fence agent {device.Agent}, of device {device.Id}: {problem}";
    }

    /// <summary>Starts the power request of a component. The reply goes to <c>onReply</c>.</summary>
    public void Ask(int component, PowerCall call)
    {
        var device = call.Device;
        // Condemn writes a poison pill to the shared disk, ReadSentence reads it, and Check tests that the disk works.
        var isPillAction = call.Action is PowerAction.Condemn or PowerAction.ReadSentence or PowerAction.Check;
        if (device.IsPoisonPill && isPillAction)
        {
            var pill = _pills.GetOrAdd(GetParameter(device, SharedDiskParameter) ?? "", CreatePoisonPill);
            _ = pill.ExecuteAsync(call).ContinueWith(
                request => onReply(component, request.Result), TaskContinuationOptions.ExecuteSynchronously);
            return;
        }

        if (device.IsWatchdog)
        {
            var watchdog = _watchdogs.GetOrAdd(GetWatchdogPath(device), WatchdogThread.ForDevice);
            watchdog.Execute(call, reply => onReply(component, reply));
            return;
        }

        RunAgent(component, call, agent => agent.GetStepOrRefusal(call));
    }

    /// <summary>
    /// Reads the meta-data of the fence agents, and returns the configuration with the scope of each device set. The
    /// scope says what fencing cuts off: a device whose agent declares unfencing cuts only the node's storage, and not
    /// its power. See <see cref="AgentScopes.ApplyScopes"/> and <see cref="AgentScopes.GetUnfencingAgents"/>.
    /// </summary>
    /// <param name="next">The configuration to complete.</param>
    /// <param name="running">The current configuration, whose devices keep their scope; null at the start.</param>
    /// <param name="remembered">
    /// The agents that have declared unfencing before, which counts if their meta-data cannot be read now. See
    /// <see cref="UnfencingAgents"/>.
    /// </param>
    public async Task<ClusterConfiguration> ApplyDeviceScopesAsync(
        ClusterConfiguration next, ClusterConfiguration? running, params string[] remembered)
    {
        var agents =
            AgentScopes.GetDevicesNeedingMetaData(next, running).Select(device => device.Agent).Distinct().ToList();
        var agentAbilities =
            await Task.WhenAll(agents.Select(each => DescribeAsync(each, isUrgent: true))).ConfigureAwait(false);
        return AgentScopes.ApplyScopes(next, running, GetAbilities);

        FenceAbilities GetAbilities(FencingDevice device)
        {
            var declared = agentAbilities[agents.IndexOf(device.Agent)];
            var isRemembered = remembered.Contains(device.Agent);
            var isLearnedAtRunTime = UnfencingAgents.IsLearned(device.Agent);
            return AgentScopes.ApplyRememberedUnfencing(declared, isRemembered, isLearnedAtRunTime);
        }
    }

    /// <summary>
    /// Returns a device that was assumed to be a power switch because its meta-data could not be read, and has turned
    /// out not to be one; null if there is none.
    /// </summary>
    public async Task<FencingDevice?> FindMisclassifiedDeviceAsync()
    {
        var assumedSwitches = configuration.Fencing.Where(AgentScopes.IsAssumedPowerSwitch);
        foreach (var device in assumedSwitches.DistinctBy(each => each.Agent))
        {
            if (GetAgentPath(device.Agent) is not { } path || !FenceMetaData.HasFailed(path)) continue;
            var abilities = await DescribeAsync(device.Agent, isUrgent: false).ConfigureAwait(false);
            if (abilities.Unfences) return device;
        }

        return null;
    }

    /// <summary>Resolves the device's parameters, gets the agent's abilities, and then runs the agent.</summary>
    /// <param name="chooseStep">Chooses the action, once the abilities of the agent are known.</param>
    public void RunAgent(int component, PowerCall call, Func<FenceAgent, FenceStep> chooseStep)
    {
        var device = call.Device;
        if (GetAgentPath(device.Agent) is not { } path)
        {
            var reason = $"{device.Agent} is no fence agent: fence_NAME or the path of a program";
            onReply(component, new PowerReply(call.Id, PowerOutcome.Failed, reason));
            return;
        }

        var node = configuration.NameOf(call.Target);
        var spec = new ChildSpec(
            path, Arguments: [], Environment, Input: "", call.Timeout, IsUrgent: call.Action != PowerAction.Check);
        var parameterRules = new FenceParameters(device);
        // A parameter may name a file that holds its value. Do not read that file if the parameter is ignored anyway.
        var usedParameters = device.Parameters.Where(
            each => !ParameterName.IsFromFile(each.Key) || parameterRules.WhyIgnored(each.Key, each.Value) is null);
        _parameterFiles.Resolve(
            [.. usedParameters], parameters => MetaData.Get(spec, abilities => Run(parameters, abilities)));

        // Runs the agent, unless a parameter's file is unreadable or invalid, or the agent cannot perform the action.
        void Run(ResolvedParameters parameters, FenceAbilities abilities)
        {
            var agent = new FenceAgent(device with { Parameters = parameters.All }, abilities);
            // The values that were read from files must obey the same rules as those in the configuration.
            var fileErrors =
                from each in parameters.All.Except(device.Parameters)
                let why = parameterRules.WhyIgnored(each.Key, each.Value)
                where why is not null
                select $"the file of '{each.Key}': {why}";
            var step = chooseStep(agent);
            if ((parameters.Fault ?? fileErrors.FirstOrDefault() ?? step.Refusal) is { } refusal)
            {
                onReply(component, new PowerReply(call.Id, PowerOutcome.Failed, refusal));
                return;
            }

            var child = spec with { Input = agent.InputFor(step.Action, node) };
            children.Run(child, result => onReply(component, CreateReply(step, parameters.Redact(result))));
        }

        PowerReply CreateReply(FenceStep step, ChildResult result) =>
            FenceResults.ToReply(call, step, result, Variables) with
            {
                At = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds(),
                IsStateless = step.IsStateless,
                ForbidsOn = step.ForbidsOn,
            };
    }

    private PoisonPill CreatePoisonPill(string disk) =>
        new(() => new PoisonPillFile(disk, configuration.Name, self, Disks?.Add(disk, isExclusive: false)));

    private Task<FenceAbilities> DescribeAsync(string agent, bool isUrgent)
    {
        if (GetAgentPath(agent) is not { } path) return Task.FromResult(FenceAbilities.Unknown);
        var described = new TaskCompletionSource<FenceAbilities>(TaskCreationOptions.RunContinuationsAsynchronously);
        // The call needs no timeout of its own, because FenceMetaData limits it.
        MetaData.Get(
            new ChildSpec(path, Arguments: [], Environment, Input: "", TimeSpan.MaxValue, isUrgent),
            described.SetResult);
        return described.Task;
    }

    private static string GetWatchdogPath(FencingDevice device) =>
        GetParameter(device, WatchdogFileParameter) ?? HardwareWatchdog.DefaultPath;

    private static string? GetParameter(FencingDevice device, string name) =>
        device.Parameters.FirstOrDefault(each => each.Key == name).Value;

    /// <summary>Returns the path of an agent; null if it is neither an absolute path nor <c>fence_NAME</c>.</summary>
    private string? GetAgentPath(string agent)
    {
        if (Path.IsPathFullyQualified(agent)) return agent;
        if (!agent.StartsWith("fence_", StringComparison.Ordinal) || agent.Contains('/')) return null;
        return Path.Combine(Folder, agent);
    }
}
