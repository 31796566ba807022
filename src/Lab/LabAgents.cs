using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// The agents of a lab. What runs are Debian's own <c>Dummy</c> and <c>Stateful</c>, unmodified, which hold a state
/// file on the node that they run on. In front of them stands a witness: a shell script that writes in a log, to which
/// all nodes append, what was asked and what came of it. It also makes an agent fail where a scenario says so.
/// </summary>
internal sealed class LabAgents
{
    private const string Provider = "ocf:heartbeat:";
    private const string WithoutRoles = "Dummy";
    private const string WithRoles = "Stateful";
    private const string StateFolder = "/run/resource-agents";

    private readonly LabCluster _lab;
    private readonly string _folder;
    private int _tokens;

    public LabAgents(LabCluster lab, string folder)
    {
        _lab = lab;
        _folder = folder;
        var agents = Path.Combine(Root, "resource.d/heartbeat");
        Directory.CreateDirectory(agents);
        Directory.CreateDirectory(FenceFolder);
        Directory.CreateDirectory(Faults);
        File.CreateSymbolicLink(Path.Combine(Root, "lib"), "/usr/lib/ocf/lib");
        foreach (var agent in (string[])[WithoutRoles, WithRoles])
            WriteProgram(Path.Combine(agents, agent), Witness(agent));
        using var fences = new StreamReader(
            typeof(LabAgents).Assembly.GetManifestResourceStream("Ocf.Lab.fence_ocf_lab.pl")
            ?? throw new InvariantViolation("the lab has no fence agent"));
        WriteProgram(Path.Combine(FenceFolder, "fence_ocf_lab"), fences.ReadToEnd());
        File.WriteAllText(WitnessLog, "");
    }

    /// <summary>OCF_ROOT of the nodes.</summary>
    public string Root => Path.Combine(_folder, "ocf");

    public string FenceFolder => Path.Combine(_folder, "fence-agents");

    public string SwitchSocket => Path.Combine(_folder, "switch.sock");

    public string WitnessLog => Path.Combine(_folder, "witness");

    private string Faults => Path.Combine(_folder, "faults");

    /// <summary>The agent that runs for a resource.</summary>
    public static string RealOf(Resource resource) =>
        Provider + (resource.IsPromotable ? WithRoles : WithoutRoles);

    /// <summary>Whether an instance is promoted, by its state file inside the machine.</summary>
    public static bool IsPromoted(string stateFile)
    {
        try
        {
            return File.Exists(stateFile) && File.ReadAllText(stateFile).Trim() == "master";
        }
        catch (IOException)
        {
            // The machine has lost its power since.
            return false;
        }
    }

    /// <summary>
    /// Where the agent of a resource keeps its state file, inside the machine. The name stands for the parameters of
    /// the scenario, so an agent that is called with other ones does not find the instance.
    /// </summary>
    public static string StateFile(Resource resource)
    {
        if (resource is not { Instance: null, Parameters.Count: > 0 }) return $"{StateFolder}/lab-{resource.Id}.state";
        var text = string.Concat(resource.Parameters.OrderBy(each => each.Key, StringComparer.Ordinal));
        var digest = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, 4);
        return $"{StateFolder}/lab-{resource.Id}.state@{digest}";
    }

    /// <summary>The state files of a resource that a node has, with whatever parameters.</summary>
    public static string[] StateFilesOn(LabNode node, Resource resource)
    {
        try
        {
            var folder = node.Inside(StateFolder);
            return node.HasPower && Directory.Exists(folder)
                ? Directory.GetFiles(folder, $"lab-{resource.Id}.state*")
                : [];
        }
        catch (Exception lost) when (lost is IOException or UnauthorizedAccessException)
        {
            // The machine has lost its power since.
            return [];
        }
    }

    /// <summary>Lets the next actions on these nodes go wrong; gives back how to undo it.</summary>
    public Action Break(NodeSet nodes, AgentFault fault)
    {
        var action = fault.Action.Word();
        var how = fault.How switch
        {
            ResourceFaultKind.Hang => "hang",
            ResourceFaultKind.Slow => "slow",
            ResourceFaultKind.Partial => "partial",
            _ => "exit",
        };
        var kind = fault.Remaining is null ? "always" : "once";
        var files = new List<string>();
        foreach (var node in nodes)
        for (var i = 0; i < (fault.Remaining ?? 1); i++)
        {
            var subject = $"{_lab.Cluster.NameOf(node)}.{_lab.Cluster.Resources[fault.Resource].Id}";
            var path = Path.Combine(Faults, $"{subject}.{action}.{kind}{_tokens++}");
            var seconds = _lab.Dice.DrawTime(fault.Takes).TotalSeconds.ToString("0.000", CultureInfo.InvariantCulture);
            File.WriteAllText(path, $"{how} {fault.ExitCode} {seconds}\n");
            files.Add(path);
        }

        return () => files.ForEach(File.Delete);
    }

    private static void WriteProgram(string path, string text)
    {
        if (OperatingSystem.IsWindows()) throw new PlatformNotSupportedException();
        File.WriteAllText(path, text);
        File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    private string Witness(string agent) => $"""
        #!/bin/sh
        read -r node < /proc/sys/kernel/hostname
        say() {"{"}
            case $action in monitor | meta-data) return ;; esac
            echo "$node $OCF_RESOURCE_INSTANCE $action $1" >> {WitnessLog}
        {"}"}
        action=$1
        for token in {Faults}/$node.$OCF_RESOURCE_INSTANCE.$action.*; do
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
        OCF_ROOT=/usr/lib/ocf /usr/lib/ocf/resource.d/heartbeat/{agent} "$action"
        code=$?
        say $code
        exit ${"{"}fails:-$code{"}"}

        """;
}
