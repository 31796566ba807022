using System.Xml;
using System.Xml.Linq;
using Ocf.Pacemaker;
using static Ocf.Pacemaker.ClusterFiles;

namespace Ocf.Cli;

/// <summary>A finding of <c>ocf doctor</c> in the files of a rehearsal.</summary>
/// <param name="Whose">
/// Whether the finding affects Pacemaker, Ocf or both; null if the input is a <c>cluster.yaml</c>.
/// </param>
/// <param name="Commands">See <see cref="Advice.Commands"/>.</param>
internal sealed record DoctorFinding(Finding Finding, Attribution? Whose, IReadOnlyList<string> Commands)
{
    /// <summary>
    /// Runs the doctor's checks on the unchanged CIB. Every finding therefore applies to Pacemaker, but some disappear
    /// on import into Ocf.
    /// </summary>
    public static IEnumerable<DoctorFinding> In(CibFile cib, (string, string)? corosync, PacemakerOrigin origin)
    {
        // Index the XML elements by position, to find the one that a finding points at. A finding has the column of
        // the "<", and XML's line information that of the name after it.
        var elements = origin.Files.Whole.Descendants()
            .ToLookup(each => (cib.Path, ((IXmlLineInfo)each).LineNumber, ((IXmlLineInfo)each).LinePosition - 1));
        return from finding in ClusterDoctor.Examine((cib.Path, cib.Xml), corosync, new NoAgents())
               where cib.Supports(finding)
               let place = elements[(finding.File, finding.Line, finding.Column)].FirstOrDefault()
               select new DoctorFinding(
                   cib.Locate(finding), OwnerOf(finding.Kind, place, origin),
                   place is null ? [] : CommandsOf(finding.Kind, place, origin));
    }

    /// <summary>Decides whether a finding affects only Pacemaker, or would also affect the cluster on Ocf.</summary>
    private static Attribution OwnerOf(string kind, XElement? place, PacemakerOrigin origin) => kind switch
    {
        _ when origin.HasLeftOut => new(FindingOwner.Undecided, PacemakerOrigin.WhyLeftOut),
        "quorum-ignored" when origin.Cluster is { Properties.FencingEnabled: true, Quorum.TwoNode: false } =>
            new(FindingOwner.OnlyPacemaker, "Ocf fences only with quorum"),
        "unwatched-role" => new(FindingOwner.OnlyPacemaker, "a monitor of Ocf watches all roles"),
        "duplicate-monitor" => new(FindingOwner.OnlyPacemaker, "monitors of Ocf may share an interval"),
        "ignored-stop-failure" => new(FindingOwner.OnlyPacemaker, "Ocf blocks the resource instead"),
        "no-monitor" when IsDevice(place) => new(FindingOwner.OnlyPacemaker, "Ocf checks each fence device by itself"),
        "unknown-resource" or "opt-in-without-node" or "cluster-file-system" or "mount-before-promotion"
            when origin.IsPart => new(FindingOwner.Undecided, PacemakerOrigin.WhyPart),
        _ => new(FindingOwner.Both, Reason: ""),
    };

    private static bool IsDevice(XElement? place) => place is not null && Text(place, "class") == "stonith";

    /// <summary>
    /// Returns the commands that fix a finding; none if only the administrator can know what was intended.
    /// </summary>
    private static IReadOnlyList<string> CommandsOf(string kind, XElement place, PacemakerOrigin origin)
    {
        var script = new PacemakerScript(origin);
        var cluster = origin.Cluster;
        // For an operation or an attribute, the grandparent is the resource or section that it belongs to.
        var owner = place.Parent?.Parent ?? place;
        var first = cluster.MemberNodes.Lowest;
        switch (kind)
        {
            case "no-fencing":
                return new FixCommands(origin).Of(origin.Files.FenceDevices.Any()
                    ? [new Fix.EnableFencing()]
                    : [new Fix.AddPowerSwitch(), new Fix.EnableFencing()]);
            case "fence-race":
                // Delay the first device that fences the first node, so that this node wins the race.
                var devices = cluster.LevelsOf(first).SelectMany(level => level.Devices).Where(each => !each.IsKdump);
                var delays = devices.Take(1).Select(each => new Fix.Delay(
                    each.Id,
                    first,
                    each.LongestDelay + (each.IsPoisonPill ? each.Timeout / 3 : Remedies.DefaultDelay)));
                return new FixCommands(origin).Of(delays);
            case "leftover-move":
                script.Clear(Text(place, "rsc"));
                break;
            case "no-monitor" or "unwatched-role":
                script.Monitor(place, IsDevice(place) ? TimeSpan.FromHours(1) : Remedies.DefaultMonitor);
                break;
            case "ignored-stop-failure":
                if (!cluster.Properties.FencingEnabled) script.Add($"# as long as fencing is off:");
                script.Operation(owner, place, "on-fail", cluster.Properties.FencingEnabled ? "fence" : "block");
                break;
            case "clone-restart":
                script.Meta(place, "interleave", "true");
                break;
            // With this change, a pair that is not known to have two_node would lose its failover.
            case "quorum-ignored" when cluster.MemberNodes.Count > 2
                || (origin.Files.Corosync is not null && cluster.Quorum is { TwoNode: true } or { Device: not null }):
                script.Property("no-quorum-policy", "stop");
                break;
            case "left-switched-off" when owner.Name == "crm_config":
                script.Property(Text(place, "name"), "false");
                break;
            case "left-switched-off":
                script.Meta(owner, "is-managed", "true");
                break;
        }

        return script.Lines;
    }
}
