using System.Text;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;
using Ocf.Configuration;
using Ocf.Pacemaker;
using Ocf.Real;
using Ocf.Scenarios;
using Ocf.StandIns;

namespace Ocf.Cli;

/// <summary>
/// Finds mistakes in a <c>cluster.yaml</c>. Resources and constraints get the checks of a CIB, with the places and
/// remedies of this file.
/// </summary>
internal sealed partial class ClusterFileDoctor(string path, YamlMapping file, ClusterConfiguration cluster)
{
    /// <summary>The checks of a CIB that the reader of cluster files lacks. Null keeps the remedy.</summary>
    private static readonly Dictionary<string, string?> Remedies = new()
    {
        ["banned-everywhere"] = "allow at least one node",
        ["clone-restart"] = "write 'interleave: true' under 'clone'",
        ["colocation-against-order"] = "exchange the two resources of the colocation",
        ["opt-in-without-node"] = "name the nodes that may run it under 'prefer'",
        ["together-and-apart"] = null,
        ["left-switched-off"] = null,
        ["quorum-ignored"] = "remove 'no-quorum-policy'; a pair needs 'two-node: true' under 'quorum' instead",
        ["forced-return"] = null,
        ["ignored-stop-failure"] = "remove 'stop' from its 'on-fail'",
        ["missing-parameter"] = "add it under 'params'",
        ["no-monitor"] = "write 'monitor: 10s'",
        ["short-timeout"] = "raise its 'start-timeout', 'stop-timeout' or 'monitor-timeout'",
        ["unknown-parameter"] = null,
        ["used-twice"] = null,
        ["cluster-file-system"] = null,
    };

    /// <param name="tools">Null asks the agents and devices of this machine.</param>
    public static IReadOnlyList<Finding> Examine(string path, string text, IDoctorTools? tools = null)
    {
        var (read, source) = (ClusterFileReader.Read(Encoding.UTF8.GetBytes(text), path), new SourceText(path, text));
        var findings = read.Diagnostics.Select(each => new Finding(
            path, each.Line, each.Column, each.Code, each.Severity == Severity.Error, each.Message, ""));
        if (read.Value is { } valid && YamlTree.Read(source, new Diagnostics(source)) is YamlMapping file)
        {
            var doctor = new ClusterFileDoctor(path, file, valid.Cluster);
            var ofAgents = tools is null ? doctor.OfAgents() : [];
            findings =
            [
                .. findings, .. doctor.OfNodes(), .. doctor.OfUnsafeSettings(), .. ofAgents,
                .. doctor.OfCib(tools ?? new InstalledAgents()),
            ];
        }

        return [.. findings.Distinct().OrderBy(each => (each.Line, each.Column))];
    }

    private IEnumerable<Finding> OfNodes()
    {
        var members = cluster.MemberNodes;
        if (members.Count < 2) yield break;
        foreach (var (key, kind, problem, remedy) in new QuorumSurvey(cluster).Findings())
            yield return Warning(KeyIn(file, key), kind, problem, remedy);
        if (cluster.NetworkCount == 1)
            yield return Warning(
                KeyIn(file, "nodes"), "single-link", "the nodes have one network, so a broken cable costs a node",
                "name two 'networks', and give each node an address in both");
        var hasDelay = cluster.Properties.PriorityFencingDelay + PairLead.Of(cluster) > TimeSpan.Zero
            || cluster.Fencing.Any(device =>
                device.LongestDelay > device.Delays.Min() || device.Parameters.Any(each => each.Key == "delay"));
        if (cluster is { Quorum.TwoNode: true, Properties.FencingEnabled: true, Fencing.Count: > 0 } && !hasDelay)
            yield return Warning(
                KeyIn(file, "fencing"), "fence-race", "after a cut link both nodes may fence each other at once",
                $"let one node wait, as with 'delay: {{{cluster.NameOf(members.Lowest)}: 5s}}' on the devices");
    }

    private IEnumerable<Finding> OfUnsafeSettings() =>
        from setting in UnsafeSetting.In(cluster)
        where setting.Kind != UnsafeSetting.QuorumIgnored
        let resource = setting.Resource is { } id ? Find(id) : null
        let place = KeyIn(resource?.Find("params") ?? file.Find(setting.Section), setting.Key) ?? resource?.Place
        select Warning(place ?? KeyIn(file, setting.Section), setting.Kind, setting.Problem, setting.Remedy);

    private IEnumerable<Finding> OfAgents()
    {
        const string remedy = "install it on each node, or correct its name";
        using var agents = new AgentBench(null);
        foreach (var resource in cluster.Resources)
            if (AgentName.TryParse(resource.Agent) is { } agent && agents.WhyNotRunnable(agent) is { } why)
                yield return Warning(KeyIn(Find(resource.Id), "agent"), "missing-agent", why, remedy);
        foreach (var resource in cluster.Resources.DistinctBy(each => each.Agent))
        foreach (var found in StandInSurvey.Of(resource.Agent))
            yield return Warning(KeyIn(Find(resource.Id), "agent"), found.Kind, found.Problem, found.Remedy);
        foreach (var resource in cluster.Resources.Where(each => each.IsPromotable && AgentNeeds.LacksDemote(each)))
            yield return Warning(
                KeyIn(Find(resource.Id), "agent"), "stop-without-demote", AgentNeeds.WhyDemote,
                "write 'on-fail: {monitor: demote}'");
        foreach (var finding in OfServiceTimeouts(agents)) yield return finding;
        using var devices = new FenceBench(cluster, null);
        foreach (var device in cluster.Fencing)
            if (devices.WhyNotUsable(device) is { } why)
                yield return Warning(
                    KeyIn(DeviceTree.Find(file, device.Id), "agent"),
                    device.IsWatchdog ? "missing-device" : "missing-agent", why,
                    device.IsWatchdog ? "make it available on each node, or correct its path under 'params'" : remedy);
    }

    /// <summary>The checks of a CIB know only the meta-data of OCF agents.</summary>
    private IEnumerable<Finding> OfServiceTimeouts(AgentBench agents)
    {
        foreach (var resource in cluster.Resources)
        {
            if (AgentName.TryParse(resource.Agent) is not { IsService: true } name
                || agents.DescribeAsync(name).Result.Description is not { } service
                || AdvisedTimeouts.UnmetForStop(resource, service) is not { } advised) continue;
            var text = Find(resource.Id);
            yield return Warning(
                KeyIn(text, "stop-timeout") ?? text?.Place, "short-timeout",
                $"stop of '{resource.Id}' may take {TimeText.Write(resource.StopTimeout)}, and {name} asks for "
                + $"{TimeText.Write(advised)}; a slower stop gets the node fenced",
                $"write 'stop-timeout: {TimeText.Write(advised)}'");
        }
    }

    private IEnumerable<Finding> OfCib(IDoctorTools tools)
    {
        var cib = XDocument.Parse(CibWriter.Write(cluster), LoadOptions.SetLineInfo);
        foreach (var name in cib.Descendants("nvpair").Attributes("name"))
            name.Value = Resources.ParameterName.ForAgent(name.Value);
        var elements = cib.Descendants().ToLookup(element => ((IXmlLineInfo)element).LineNumber);
        return from finding in ClusterDoctor.Examine((path, cib.ToString()), null, tools)
               where Remedies.ContainsKey(finding.Kind)
               let element = elements[finding.Line].First()
               where element.AncestorsAndSelf().All(each => each.Attribute("class")?.Value != "stonith")
               where finding.Kind != "no-monitor" || !IsWatched(element.Attribute("id")?.Value)
               let place = PlaceOf(element) ?? file.Place
               select finding with
               {
                   Line = place.Line,
                   Column = place.Column,
                   Problem = GeneratedId().Replace(finding.Problem, ""),
                   Cure = finding.Kind == "quorum-ignored" && cluster.Quorum.TwoNode
                       ? "remove 'no-quorum-policy'"
                       : Remedies[finding.Kind] ?? finding.Cure,
               };
    }

    /// <summary>The exported CIB lacks the settings under <c>watch</c>.</summary>
    private bool IsWatched(string? id) => cluster.Groups.Any(group =>
        group.Members.Any(each => each.IsWatched && (each.Id == id || group.Instance?.Owner.Id == id)));

    private Place? PlaceOf(XElement element)
    {
        var name = element.Name == "nvpair" ? element.Attribute("name")?.Value : null;
        if (element.Ancestors("crm_config").Any()) return KeyIn(file.Find("properties"), name);
        string[] subjects = [.. element.Attributes().Where(each => $"{each.Name}" is "rsc" or "with-rsc")
            .Select(each => each.Value)];
        var kind = element.Name.LocalName.Replace("rsc_", "");
        var constraint = file.ItemsOf("constraints").OfType<YamlMapping>()
            .LastOrDefault(each => subjects.Length > 0 && !subjects.Except(each.TextOf(kind).Split(' ')).Any());
        var resource = element.AncestorsAndSelf().Concat(element.Elements()).Attributes("id").Select(id => id.Value)
            .Concat(subjects).Select(Find).FirstOrDefault(found => found is not null);
        return constraint?.Place ?? KeyIn(resource?.Find("params"), name) ?? resource?.Place;
    }

    private YamlMapping? Find(string id) => file.ItemsOf("resources").OfType<YamlMapping>()
        .SelectMany(each => each.ItemsOf("group").OfType<YamlMapping>().Prepend(each))
        .FirstOrDefault(each => each.TextOf("id") == id);

    private static Place? KeyIn(YamlNode? node, string? key) =>
        (node as YamlMapping)?.Entries.FirstOrDefault(each => each.Key.Value == key)?.Key.Place;

    private Finding Warning(Place? place, string kind, string problem, string remedy) =>
        new(path, place?.Line ?? 1, place?.Column ?? 1, kind, false, problem, remedy);

    [GeneratedRegex(@" 'Ocf-\d+'")]
    private static partial Regex GeneratedId();
}
