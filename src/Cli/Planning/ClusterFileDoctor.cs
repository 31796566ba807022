using System.Text;
using Ocf.Configuration;
using Ocf.Pacemaker;
using Ocf.Real;
using Ocf.Scenarios;
using Ocf.StandIns;
using static Ocf.Cli.ClusterFilePlaces;

namespace Ocf.Cli;

/// <summary>
/// Finds mistakes in a <c>cluster.yaml</c> for <c>ocf doctor</c>. Besides its own checks, it runs those for a Pacemaker
/// configuration (CIB). These work on the typed model, a form of resources and constraints that both formats share.
/// </summary>
internal sealed class ClusterFileDoctor(string path, YamlMapping file, ClusterConfiguration cluster)
{
    private readonly ClusterFilePlaces _places = new(file, cluster);

    /// <summary>Returns the reader's diagnostics and, if the file is valid, the findings of all checks.</summary>
    /// <param name="tools">
    /// The source of information on agents, or null to query the agents and devices of this machine.
    /// </param>
    public static IReadOnlyList<Finding> Examine(string path, string text, IDoctorTools? tools = null)
    {
        var readResult = ClusterFileReader.Read(Encoding.UTF8.GetBytes(text), path);
        var source = new SourceText(path, text);
        var findings = readResult.Diagnostics.Select(each => new Finding(
            path, each.Line, each.Column, each.Code, each.Severity == Severity.Error, each.Message, Cure: ""));
        if (readResult.Value is { } valid && YamlTree.Read(source, new Diagnostics(source)) is YamlMapping file)
        {
            var doctor = new ClusterFileDoctor(path, file, valid.Cluster);
            // CheckAgents looks at what is installed on this machine, so it is skipped if the caller supplies tools.
            var agentFindings = tools is null ? doctor.CheckAgents() : [];
            findings =
            [
                .. findings, .. doctor.CheckNodes(), .. doctor.CheckUnsafeSettings(), .. agentFindings,
                .. doctor.CheckQuorumPolicy(), .. doctor.CheckTypedModel(tools ?? new InstalledAgents()),
            ];
        }

        return [.. findings.Distinct().OrderBy(each => (each.Line, each.Column))];
    }

    private IEnumerable<Finding> CheckNodes()
    {
        var members = cluster.MemberNodes;
        if (members.Count < 2) yield break;
        foreach (var (key, kind, problem, remedy) in new QuorumSurvey(cluster).FindProblems())
            yield return Warning(FindKeyPlace(file, key), kind, problem, remedy);
        if (cluster.NetworkCount == 1)
            yield return Warning(
                FindKeyPlace(file, "nodes"), "single-link",
                "the nodes have one network, so a broken cable costs a node",
                "name two 'networks', and give each node an address in both");
        if (cluster.Properties.FencingEnabled && PairHeadStart.HasEqualDelays(cluster))
            yield return Warning(
                FindKeyPlace(file, "fencing"), "fence-race", "after a cut link both nodes may fence each other at once",
                $"let only one node wait, as with 'delay: {{{cluster.NameOf(members.Lowest)}: 5s}}' on the devices");
    }

    private IEnumerable<Finding> CheckUnsafeSettings()
    {
        foreach (var setting in UnsafeSetting.FindAll(cluster))
        {
            // CheckQuorumPolicy reports this one, with its own remedy.
            if (setting.Kind == UnsafeSetting.QuorumIgnored) continue;
            var resourceYaml = setting.Resource is { } id ? FindResourceYaml(id) : null;
            var containingMapping = resourceYaml?.Find("params") ?? file.Find(setting.Section);
            // Point at the setting's key, or else at its resource, or else at its section of the file.
            var place = FindKeyPlace(containingMapping, setting.Key)
                ?? resourceYaml?.Place
                ?? FindKeyPlace(file, setting.Section);
            yield return Warning(place, setting.Kind, setting.Problem, setting.Remedy);
        }
    }

    /// <summary>Checks the resource agents and fence devices against what is installed on this machine.</summary>
    private IEnumerable<Finding> CheckAgents()
    {
        const string remedy = "install it on each node, or correct its name";
        using var agents = new AgentBench(root: null);
        foreach (var resource in cluster.Resources)
            if (AgentName.TryParse(resource.Agent) is { } agent && agents.WhyNotRunnable(agent) is { } problem)
                yield return Warning(
                    FindKeyPlace(FindResourceYaml(resource.Id), "agent"), "missing-agent", problem, remedy);

        foreach (var resource in cluster.Resources.DistinctBy(each => each.Agent))
        {
            foreach (var found in AgentCompatibilityCheck.FindProblems(resource.Agent))
                yield return Warning(
                    FindKeyPlace(FindResourceYaml(resource.Id), "agent"), found.Kind, found.Problem, found.Remedy);
        }

        foreach (var finding in CheckServiceTimeouts(agents)) yield return finding;
        using var devices = new FenceBench(cluster, folder: null);
        foreach (var device in cluster.Fencing)
        {
            if (devices.WhyNotUsable(device) is not { } problem) continue;
            var place = FindKeyPlace(DeviceTree.Find(file, device.Id), "agent");
            if (device.IsWatchdog)
                yield return Warning(
                    place, "missing-device", problem,
                    "make it available on each node, or correct its path under 'params'");
            else yield return Warning(place, "missing-agent", problem, remedy);
        }
    }

    /// <summary>
    /// Finds services whose stop timeout is too short. The checks shared with a CIB miss these, because they know only
    /// the meta-data of OCF agents.
    /// </summary>
    private IEnumerable<Finding> CheckServiceTimeouts(AgentBench agents)
    {
        foreach (var resource in cluster.Resources)
        {
            if (AgentName.TryParse(resource.Agent) is not { IsService: true } name) continue;
            if (agents.DescribeAsync(name).Result.Description is not { } service) continue;
            if (AdvisedTimeouts.FindUnmetStopTimeout(resource, service) is not { } advised) continue;
            var resourceYaml = FindResourceYaml(resource.Id);
            yield return Warning(
                FindKeyPlace(resourceYaml, "stop-timeout") ?? resourceYaml?.Place, "short-timeout",
                $"stop of '{resource.Id}' may take {TimeText.Write(resource.StopTimeout)}, and {name} asks for "
                + $"{TimeText.Write(advised)}; a slower stop gets the node fenced",
                $"write 'stop-timeout: {TimeText.Write(advised)}'");
        }
    }

    private IEnumerable<Finding> CheckQuorumPolicy()
    {
        if (cluster.Properties.NoQuorumPolicy != NoQuorumPolicy.Ignore) yield break;
        yield return Warning(
            FindKeyPlace(file.Find("properties"), "no-quorum-policy"), QuorumIgnored.Check.Kind, QuorumIgnored.Problem,
            "remove 'no-quorum-policy'"
            + (cluster.Quorum.TwoNode ? "" : "; a pair needs 'two-node: true' under 'quorum' instead"));
    }

    /// <summary>Runs the checks that are shared with a CIB, and maps each mistake to its place in the file.</summary>
    private IEnumerable<Finding> CheckTypedModel(IDoctorTools tools) =>
        from found in ClusterDoctor.Examine(cluster, tools)
        let mistake = found.Mistake
        where found.Kind != NoMonitor.Check.Kind || !HasWatchSettings(mistake.Site.Resource?.Id ?? "")
        let place = _places.Locate(mistake.Site)
        select new Finding(
            path, place.Line, place.Column, found.Kind, mistake.IsError, mistake.Problem, mistake.ClusterFileRemedy);

    /// <summary>
    /// Whether the resource has settings under <c>watch</c>. The typed model lacks these settings, so its warning about
    /// a missing monitor must be dropped for such a resource.
    /// </summary>
    private bool HasWatchSettings(string id)
    {
        var index = cluster.FindResource(id);
        return index >= 0 && cluster.Resources[index].IsWatched;
    }

    private YamlMapping? FindResourceYaml(string id) => _places.FindResource(id);

    private Finding Warning(Place? place, string kind, string problem, string remedy) =>
        new(path, place?.Line ?? 1, place?.Column ?? 1, kind, IsError: false, problem, remedy);
}
