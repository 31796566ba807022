using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// Installs the agents of a lab. The resource agents are Debian's unmodified <c>Dummy</c> and <c>Stateful</c>, which
/// keep a state file on the node where they run. Each is wrapped by a shell script that appends every action and its
/// result to <see cref="ActionLog"/>, which all nodes share, and injects the failures that a scenario asks for.
/// </summary>
/// <remarks>
/// A stack is the cluster software that the lab runs: Ocf or Pacemaker. A comparison runs one scenario on both, and
/// compares their agent calls. The lab is then "recording": the wrapper runs <c>recorder.sh</c>, which logs each call
/// to <see cref="CallLog"/>, instead of a Debian agent.
/// </remarks>
internal sealed class LabAgents
{
    private const string AgentNamePrefix = "ocf:heartbeat:";
    private const string PlainAgent = "Dummy";
    private const string PromotableAgent = "Stateful";
    private const string RecorderAgent = "Recorder";
    private const string StateFolder = "/run/resource-agents";

    private readonly LabCluster _lab;
    private readonly string _folder;
    private int _faultFileCount;

    public LabAgents(LabCluster lab, string folder, LabStack stack)
    {
        _lab = lab;
        _folder = folder;
        var agents = Path.Combine(Root, "resource.d/heartbeat");
        Directory.CreateDirectory(agents);
        Directory.CreateDirectory(FenceFolder);
        Directory.CreateDirectory(FaultFolder);
        File.CreateSymbolicLink(Path.Combine(Root, "lib"), "/usr/lib/ocf/lib");
        // Under Pacemaker the wrappers are mounted over the real agents, which pacemaker-node.sh keeps in /run.
        var realAgentFolder = stack == LabStack.Pacemaker ? "/run/heartbeat" : "/usr/lib/ocf/resource.d/heartbeat";
        foreach (var agent in (string[])[PlainAgent, PromotableAgent])
            LabScripts.Install(
                Path.Combine(agents, agent),
                // The wrapper calls the shell function 'serve' to carry out an action. Here it runs the real agent.
                CreateWrapperScript($"serve() {{ OCF_ROOT=/usr/lib/ocf {realAgentFolder}/{agent} $action; }}"));
        LabScripts.Install(
            Path.Combine(agents, RecorderAgent),
            CreateWrapperScript($"calls={CallLog}\n{LabScripts.ReadEmbedded("recorder.sh")}"));
        // A scenario can replace the agent of a resource, so each also exists under a second name.
        foreach (var agent in Directory.GetFiles(agents)) File.Copy(agent, agent + ResourceAliases.ReplacedSuffix);
        LabScripts.Install(Path.Combine(FenceFolder, "fence_ocf_lab"), LabScripts.ReadEmbedded("fence_ocf_lab.pl"));
        File.WriteAllText(ActionLog, "");
    }

    /// <summary>OCF_ROOT of the nodes.</summary>
    public string Root => Path.Combine(_folder, "ocf");

    public string FenceFolder => Path.Combine(_folder, "fence-agents");

    /// <summary>The socket on which the lab's fence agent reaches the emulated power switches.</summary>
    public string SwitchSocket => Path.Combine(_folder, "switch.sock");

    /// <summary>The log of agent actions on all nodes. Despite its file name, it is not a quorum witness.</summary>
    public string ActionLog => Path.Combine(_folder, "witness");

    public string CallLog => Path.Combine(_folder, "calls");

    /// <summary>The folder of injected faults. Each is a file that the wrapper script looks for.</summary>
    private string FaultFolder => Path.Combine(_folder, "faults");

    /// <summary>Returns the name of the agent that runs for a resource in the lab.</summary>
    public static string GetAgentName(Resource resource, bool isRecording = false)
    {
        if (isRecording) return AgentNamePrefix + RecorderAgent;
        return AgentNamePrefix + (resource.IsPromotable ? PromotableAgent : PlainAgent);
    }

    /// <summary>Whether an instance is promoted, by its state file inside the machine.</summary>
    public static bool IsPromoted(string stateFile)
    {
        try
        {
            return File.Exists(stateFile) && File.ReadAllText(stateFile).Trim() == "master";
        }
        catch (IOException)
        {
            // The machine has lost power in the meantime.
            return false;
        }
    }

    /// <summary>
    /// Sets an instance's role by replacing its state file atomically, because a monitor would treat an empty file as a
    /// failure.
    /// </summary>
    public static void SetRole(string stateFile, bool isPromoted)
    {
        var temporaryFile = $"{Path.GetDirectoryName(stateFile)}/by-hand";
        File.WriteAllText(temporaryFile, isPromoted ? "master\n" : "slave\n");
        File.Move(temporaryFile, stateFile, overwrite: true);
    }

    /// <summary>
    /// Returns the path of a resource's state file inside the machine. The name usually includes a hash of the
    /// scenario's parameters, so an agent that is called with other parameters does not find the instance. There is no
    /// hash for a resource without parameters, or for an instance of a unique clone or a bundle.
    /// </summary>
    public static string GetStateFilePath(Resource resource, bool isRecording)
    {
        // The recorder can change a reloadable parameter while the resource runs, so that must not change the name.
        var parameters = resource.Parameters.Where(each => !isRecording || !IsReloadable(each)).ToList();
        var hasNoDigest = resource.Instance is not null || parameters.Count == 0;
        if (hasNoDigest) return $"{StateFolder}/lab-{resource.Id}.state";
        var text = string.Concat(parameters.OrderBy(each => each.Key, StringComparer.Ordinal));
        var digest = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, 4);
        return $"{StateFolder}/lab-{resource.Id}.state@{digest}";
    }

    /// <summary>
    /// Returns whether a parameter is reloadable. The recorder uses the same rule as a simulated agent.
    /// </summary>
    public static bool IsReloadable(KeyValuePair<string, string> parameter) =>
        parameter.Key.StartsWith("reloadable", StringComparison.Ordinal);

    /// <summary>
    /// Returns the scenario's id for a resource of the lab's cluster file. It is read from the path of the state file,
    /// which keeps that id even after the resource is renamed.
    /// </summary>
    public static string GetScenarioId(Resource deployed)
    {
        var file = deployed.Parameters.First(each => each.Key == "state").Value;
        return file[$"{StateFolder}/lab-".Length..file.LastIndexOf(".state", StringComparison.Ordinal)];
    }

    /// <summary>Returns all state files of a resource on a node, for any parameters.</summary>
    public static string[] FindStateFiles(LabNode node, Resource resource)
    {
        try
        {
            var folder = node.ToHostPath(StateFolder);
            return node.HasPower && Directory.Exists(folder)
                ? Directory.GetFiles(folder, $"lab-{resource.Id}.state*")
                : [];
        }
        catch (Exception lost) when (lost is IOException or UnauthorizedAccessException)
        {
            // The machine has lost power in the meantime.
            return [];
        }
    }

    /// <summary>
    /// Injects a fault into the next agent actions on these nodes. Returns an action that removes the fault.
    /// </summary>
    public Action InjectFault(NodeSet nodes, AgentFault fault)
    {
        var action = fault.Action.Word();
        var faultWord = fault.Kind switch
        {
            ResourceFaultKind.Hang => "hang",
            ResourceFaultKind.Slow => "slow",
            ResourceFaultKind.Partial => "partial",
            _ => "exit",
        };
        // A fault without a count of remaining calls is one "always" file for each node. Otherwise each remaining call
        // gets a "once" file, which the wrapper deletes when it applies the fault.
        var recurrence = fault.Remaining is null ? "always" : "once";
        var files = new List<string>();
        foreach (var node in nodes)
        for (var i = 0; i < (fault.Remaining ?? 1); i++)
        {
            var subject = $"{_lab.Cluster.NameOf(node)}.{_lab.Cluster.Resources[fault.Resource].Id}";
            var path = Path.Combine(FaultFolder, $"{subject}.{action}.{recurrence}{_faultFileCount++}");
            var duration = _lab.RandomSource.DrawTime(fault.Duration);
            var seconds = duration.TotalSeconds.ToString("0.000", CultureInfo.InvariantCulture);
            // The wrapper script reads these three words into its variables 'how', 'code' and 'takes'.
            File.WriteAllText(path, $"{faultWord} {fault.ExitCode} {seconds}\n");
            files.Add(path);
        }

        return () => files.ForEach(File.Delete);
    }

    /// <summary>Returns the wrapper script for an agent.</summary>
    /// <remarks>
    /// <list type="number">
    /// <item>The script finds the resource's id in the path of the state file.</item>
    /// <item>Its loop looks for a fault file (<c>token</c>) for this node, resource and action, as written by
    /// <see cref="InjectFault"/>. The first such file is applied. The faults "exit" and "hang" end the script there,
    /// "slow" delays the action, and "partial" replaces the action's exit code.</item>
    /// <item>The script runs the action by calling <c>serve</c>.</item>
    /// </list>
    /// The function <c>say</c> appends a line to the action log, except for monitors and meta-data. The C# literal is
    /// interpolated, so each brace of the script itself is written as an interpolated one-character string.
    /// </remarks>
    /// <param name="serveDefinition">Shell code that defines <c>serve</c>, which carries out the action.</param>
    private string CreateWrapperScript(string serveDefinition) => $"""
        #!/bin/sh
        read -r node < /proc/sys/kernel/hostname
        say() {"{"}
            case $action in monitor | meta-data) return ;; esac
            echo "$node $resource $action $1" >> {ActionLog}
        {"}"}
        # The state file has the id of the scenario, also after a rename.
        action=$1 resource=${"{"}OCF_RESKEY_state#{StateFolder}/lab-{"}"}
        resource=${"{"}resource%.state*{"}"}
        {serveDefinition}
        for token in {FaultFolder}/$node.$resource.$action.*; do
            [ -e "$token" ] || continue
            read -r how code takes < "$token"
            case $token in *.once*) rm "$token" 2> /dev/null || continue ;; esac
            say "broken: $how $code"
            case $how in
                exit) exit "$code" ;;
                hang) exec sleep 86400 ;;
                slow) sleep "$takes" ;;
                partial) fails=$code ;;
            esac
            break
        done
        say begins
        serve
        code=$?
        say $code
        exit ${"{"}fails:-$code{"}"}

        """;
}
