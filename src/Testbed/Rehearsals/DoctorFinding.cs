using System.Xml;
using System.Xml.Linq;
using Ocf.Cli;
using Ocf.Pacemaker;
using static Ocf.Pacemaker.ClusterFiles;

namespace Ocf.TestbedCli;

/// <summary>
/// A finding of <c>ocf doctor</c> in the Pacemaker files that a rehearsal was given, with the commands that fix it.
/// </summary>
/// <param name="Attribution">
/// Whether the finding affects Pacemaker, Ocf or both; null if the input is a <c>cluster.yaml</c>.
/// </param>
/// <param name="Commands">See <see cref="Advice.Commands"/>.</param>
internal sealed record DoctorFinding(Finding Finding, Attribution? Attribution, IReadOnlyList<string> Commands)
{
    /// <summary>
    /// Runs the doctor's checks on the unchanged CIB (Pacemaker's XML configuration). Every finding therefore applies
    /// to Pacemaker, but some disappear on import into Ocf. <paramref name="corosync"/> is the path and the text of
    /// <c>corosync.conf</c>, or null if none was given. <paramref name="origin"/> is the imported cluster.
    /// </summary>
    public static IEnumerable<DoctorFinding> FindAll(CibFile cib, (string, string)? corosync, PacemakerOrigin origin)
    {
        // Index the XML elements by position, to find the one that a finding points at. A finding has the column of
        // the "<", and XML's line information that of the name after it.
        var elements = origin.Files.Configuration.Descendants()
            .ToLookup(each => (cib.Path, ((IXmlLineInfo)each).LineNumber, ((IXmlLineInfo)each).LinePosition - 1));
        return from finding in ClusterDoctor.Examine((cib.Path, cib.Xml), corosync, new NoAgents())
               // Drop the findings that rest on a guess about parts of the cluster that the input does not show.
               where cib.IsReliable(finding)
               let element = elements[(finding.File, finding.Line, finding.Column)].FirstOrDefault()
               select new DoctorFinding(
                   cib.MapFindingToOriginalFile(finding), DetermineAttribution(finding.Kind, element, origin),
                   element is null ? [] : GetFixCommands(finding.Kind, element, origin));
    }

    /// <summary>Decides whether a finding affects only Pacemaker, or would also affect the cluster on Ocf.</summary>
    private static Attribution DetermineAttribution(string kind, XElement? element, PacemakerOrigin origin) =>
        kind switch
        {
            // The import skipped some commands of the input, so no finding can be attributed with certainty.
            _ when origin.HasOmittedCommands => new(FindingOwner.Undecided, PacemakerOrigin.OmittedCommandReason),
            "quorum-ignored" when origin.Cluster is { Properties.FencingEnabled: true, Quorum.TwoNode: false } =>
                new(FindingOwner.OnlyPacemaker, "Ocf fences only with quorum"),
            "unwatched-role" => new(FindingOwner.OnlyPacemaker, "a monitor of Ocf watches all roles"),
            "duplicate-monitor" => new(FindingOwner.OnlyPacemaker, "monitors of Ocf may share an interval"),
            "ignored-stop-failure" => new(FindingOwner.OnlyPacemaker, "Ocf blocks the resource instead"),
            "no-monitor" when IsFenceDevice(element) =>
                new(FindingOwner.OnlyPacemaker, "Ocf checks each fence device by itself"),
            "unknown-resource" or "opt-in-without-node" or "cluster-file-system" or "mount-before-promotion"
                when origin.IsPartial => new(FindingOwner.Undecided, PacemakerOrigin.PartialInputReason),
            _ => new(FindingOwner.Both, Reason: ""),
        };

    private static bool IsFenceDevice(XElement? element) =>
        element is not null && GetAttribute(element, "class") == "stonith";

    /// <summary>
    /// Returns the commands that fix a finding; none if only the administrator can know what was intended.
    /// </summary>
    private static IReadOnlyList<string> GetFixCommands(string kind, XElement element, PacemakerOrigin origin)
    {
        var script = new PacemakerScript(origin);
        var cluster = origin.Cluster;
        // For an operation or an attribute, the grandparent is the resource or section that it belongs to.
        var owner = element.Parent?.Parent ?? element;
        switch (kind)
        {
            case "no-fencing":
                return new FixCommands(origin).Translate(origin.Files.FenceDevices.Any()
                    ? [new Fix.EnableFencing()]
                    : [new Fix.AddPowerSwitch(), new Fix.EnableFencing()]);
            case "fence-race":
                return GetFenceRaceCommands(origin);
            case "leftover-move":
                script.ClearBans(GetAttribute(element, "rsc"));
                break;
            case "no-monitor" or "unwatched-role":
                script.SetMonitor(element, IsFenceDevice(element) ? TimeSpan.FromHours(1) : Remedies.DefaultMonitor);
                break;
            case "ignored-stop-failure":
                // This adds a comment to the script, for the command that follows.
                if (!cluster.Properties.FencingEnabled) script.Add($"# as long as fencing is off:");
                script.UpdateOperation(
                    owner, element, "on-fail", cluster.Properties.FencingEnabled ? "fence" : "block");
                break;
            case "clone-restart":
                script.SetMeta(element, "interleave", "true");
                break;
            case "quorum-ignored" when CanStopWithoutQuorum(origin):
                script.SetProperty("no-quorum-policy", "stop");
                break;
            // The element is a cluster property here, and a meta attribute of a resource in the next case.
            case "left-switched-off" when owner.Name == "crm_config":
                script.SetProperty(GetAttribute(element, "name"), "false");
                break;
            case "left-switched-off":
                script.SetMeta(owner, "is-managed", "true");
                break;
        }

        return script.Lines;
    }

    /// <summary>
    /// Returns the commands that delay the first device that fences the first node. After a split, that node then wins
    /// the race in which both nodes try to fence each other.
    /// </summary>
    private static IReadOnlyList<string> GetFenceRaceCommands(PacemakerOrigin origin)
    {
        var firstNode = origin.Cluster.MemberNodes.Lowest;
        var devices =
            origin.Cluster.LevelsOf(firstNode).SelectMany(level => level.Devices).Where(each => !each.IsKdump);
        var delays = devices.Take(1).Select(device =>
        {
            var addedDelay = device.IsPoisonPill ? device.Timeout / 3 : Remedies.DefaultDelay;
            return new Fix.Delay(device.Id, firstNode, device.LongestDelay + addedDelay);
        });
        return new FixCommands(origin).Translate(delays);
    }

    /// <summary>
    /// Returns whether the cluster can still fail over with <c>no-quorum-policy=stop</c>. The survivor of a pair keeps
    /// quorum only with <c>two_node</c> or a quorum device, and only <c>corosync.conf</c> shows whether it has one.
    /// </summary>
    private static bool CanStopWithoutQuorum(PacemakerOrigin origin)
    {
        if (origin.Cluster.MemberNodes.Count > 2) return true;
        return origin.Files.Corosync is not null
            && origin.Cluster.Quorum is { TwoNode: true } or { Device: not null };
    }
}
