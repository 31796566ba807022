using Ocf.Pacemaker;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// Finds the parts of a scenario that the lab cannot run on Pacemaker, in addition to the <see cref="LabLimits"/>.
/// </summary>
internal static class PacemakerLimits
{
    private static readonly (string Tool, string Package)[] RequiredTools =
    [
        ("/usr/sbin/pacemakerd", "pacemaker"), ("/usr/sbin/corosync", "corosync"),
        ("/usr/sbin/crm_resource", "pacemaker-cli-utils"), ($"/usr/sbin/{PacemakerFiles.FenceAgent}", "fence-agents"),
    ];

    /// <summary>Actions on the machines themselves, which work with either cluster stack.</summary>
    private static readonly Act[] PhysicalActs =
    [
        Act.CutLinks, Act.ThinLinks, Act.KillProcess, Act.SwitchPower, Act.PauseProcess, Act.BreakSwitch,
        Act.BreakAgent, Act.EndResource, Act.ByHand,
    ];

    /// <summary>
    /// The functions that a scenario's conditions may call, but that the lab can evaluate only from Ocf's own status.
    /// </summary>
    private static readonly string[] OcfOnlyFacts =
    [
        "failcount", "level", "impaired", "group_members", "revision", "commits", "attributes", "locks", "grants",
        "deadlocks", "awaited",
    ];

    /// <summary>
    /// Returns a message that names a missing tool and how to install it, or null if none is missing.
    /// </summary>
    public static string? FindMissingTool() => RequiredTools.Where(each => !File.Exists(each.Tool))
        .Select(each => $"{each.Tool} is missing; install it with: apt-get install {each.Package}").FirstOrDefault();

    /// <summary>Returns a message for each part of the scenario that cannot run on Pacemaker.</summary>
    public static IEnumerable<string> FindUnsupported(Scenario scenario) =>
        ListRefusals(scenario).Distinct().Select(each =>
            $"{scenario.FileName}{(each.Line > 0 ? $":{each.Line}" : "")}: {each.What} cannot be played on Pacemaker: "
            + each.Why);

    /// <summary>Whether an invariant applies to Pacemaker. Most concern only Ocf's protocols and policies.</summary>
    public static bool IsJudged(Promise invariant) => invariant.Id is "no-split-brain" or "fence-before-takeover";

    /// <summary>Returns warnings about settings that cannot be exported to Pacemaker unchanged.</summary>
    public static IEnumerable<string> GetExportWarnings(Scenario scenario) =>
        new ClusterExport(LabClusterFile.Deploy(scenario.Cluster, new ClusterChange(), isRecording: false)).Warnings;

    /// <summary>
    /// Lists each unsupported part with its reason. The line is zero for a part without a known line.
    /// </summary>
    private static IEnumerable<(int Line, string What, string Why)> ListRefusals(Scenario scenario)
    {
        var cluster = scenario.Cluster;
        if (!cluster.RemoteNodes.IsEmpty) yield return (0, "a remote node", "the lab runs no pacemaker-remoted");
        if (cluster.Quorum.Witness is not null) yield return (0, "a quorum device or disk", "the lab runs no qdevice");
        if (cluster.Alerts.Count > 0) yield return (0, "'alerts'", "a lab runs no program that a scenario names");
        foreach (var group in cluster.Groups)
            if (group.Instance is { Owner.Id: var id })
                yield return (0, $"'{id}'", "the lab cannot tell apart the instances of a unique clone or bundle");
            else if (group.Members.Select(each => each.Id).Append(group.Id).Any(each => char.IsAsciiDigit(each[0])))
                yield return (0, $"'{group.Id}'", "its ids must begin with a letter");
        foreach (var workload in scenario.Workloads)
            yield return (workload.Line, $"workload '{workload.Id}'", "its clients need a node of Ocf");

        // Check the verb of each step, and meanwhile collect the conditions of all claims and steps.
        var conditions = scenario.Expect.Claims.Select(claim => claim.That).ToList<Condition?>();
        foreach (var step in scenario.Steps)
        foreach (var verb in step.Verb.GetParts(cluster))
        {
            conditions.AddRange(step.Trigger.When, (verb as Wait)?.Until);
            if (WhyUnsupported(verb) is { } reason) yield return (step.Line, $"{verb.Kind}", reason);
        }

        foreach (var condition in conditions.OfType<Condition>())
        foreach (var fact in OcfOnlyFacts.Where(condition.CallsFunction))
            yield return (condition.Line, $"'{fact}'", "the lab reads that from the status of Ocf");
    }

    /// <summary>Returns why the lab cannot run the verb on Pacemaker, or null if it can.</summary>
    private static string? WhyUnsupported(Verb verb) => verb switch
    {
        Scenarios.Config { Change: ConfigChange.Reload } =>
            "it reloads only after a change; use 'edit: resource update ID reloadable=1'",
        Scenarios.Attribute { Name: var name } when name.StartsWith(PromotionBan.Scope, StringComparison.Ordinal) =>
            "only Ocf bans a promotion by an attribute",
        // The inner pattern matches a change that leaves the token and all quorum settings as they are.
        Reconfigure { Change: var change } when change is not
            { Token.Ticks: 0, Votes: [], Zones: null, IsTwoNode: null, WaitsForAll: null, Quorum: null } =>
            "the lab changes only the CIB, and not corosync.conf",
        // The lab has Pacemaker commands for these verbs.
        Standby or Unstandby or Maintenance or Unmaintenance or MaintenanceMode or Manage or Unmanage or Move or Ban
            or Unmove or Scenarios.Config or Scenarios.Attribute or EditCluster or Reconfigure or Restart
            or LeaveCluster or ClusterStop => null,
        // Any other verb must act only on the machines. An action that no lab supports is left to LabLimits to report.
        _ => verb.RequiredOperations.All(act => PhysicalActs.Contains(act) || LabLimits.WhyUnsupported(act) is not null)
            ? null
            : "the lab has no command of Pacemaker for it",
    };
}
