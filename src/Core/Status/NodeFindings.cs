using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>Collects the findings of one node from its components and its machine.</summary>
/// <remarks>A finding is a warning with its remedy.</remarks>
internal sealed class NodeFindings(HostFacts host)
{
    // Each kind of finding has a code, a text and a remedy. Of fills in the placeholders, and About does the same and
    // makes its first argument the finding's subject.
    private static readonly FindingKind AgentMissing = new(
        "agent-missing", "cannot run {agent}", "install the agent on that node, or fix what the text names");

    private static readonly FindingKind PeerDiffers = new(
        "peer-differs", "{difference}", "give that node the cluster file and release of the others, and restart it")
    { Form = FindingForm.Clause };

    private static readonly FindingKind HostUnresolved = new(
        "host-unresolved", "{fault}", "fix the name service, or /etc/hosts") { Form = FindingForm.Clause };

    private static readonly FindingKind PacketsRefused = new(
        "packets-refused", "{packets}", "give the sender the key and file of this cluster, or stop it")
    { Form = FindingForm.Clause };

    private static readonly FindingKind UnsupportedCall = new(
        "unsupported-call", "on {place}, {call}; to clear this warning: {remedy}",
        "ocf node attribute {attribute} --node {place} --until-boot --remove") { Form = FindingForm.Clause };

    private static readonly FindingKind PeerImpaired = new(
        "peer-impaired", "finds {peer} {state}", "see 'ocf node liveness' for its links, disk and processor");

    private static readonly FindingKind MoreFindings = new(
        "more-findings", "has {count} more warnings; {remedy}", "run 'ocf status' there");

    /// <summary>The maximum number of findings with the same code in a report to another member.</summary>
    private const int MaxPerCode = 10;

    /// <summary>
    /// The maximum size of a report in characters. It must fit in a message between nodes even if each character takes
    /// three bytes.
    /// </summary>
    private const int MaxReportLength = 12_000;

    private Stack Stack => host.Stack;

    private ClusterConfiguration Cluster => Stack.Context.Configuration;

    private string LocalNodeName => Cluster.NameOf(Stack.Context.Self);

    /// <summary>This node's own findings, which <see cref="StatusDetails"/> also contains as texts.</summary>
    public IEnumerable<Finding> LocalFindings => AttributeToLocalNode(
    [
        .. Stack.Components.SelectMany(component => ReadFindings(component).Take(StatusSection.MaxWarnings)),
        // Missing lists the agents that this machine cannot run.
        .. host.Machine.Missing.Select(agent => AgentMissing.Of(agent)), .. Mismatches, .. MachineConcerns,
    ]);

    /// <summary>Peers with another configuration or release, unresolved host names, and refused packets.</summary>
    public IEnumerable<Finding> Mismatches =>
    [
        .. Stack.Of<IConfigurationComparison>().Differences
            .Select(each => PeerDiffers.Of(each.Describe(Cluster)) with { Subject = Cluster.NameOf(each.Node) }),
        .. host.Machine.UnresolvedHostNames.Select(fault => HostUnresolved.Of(fault)),
        .. host.Machine.Refused.Select(packets => PacketsRefused.Of(packets)),
    ];

    /// <summary>Problems of this machine that should be fixed, but keep nothing from running.</summary>
    public IEnumerable<Finding> MachineConcerns => host.Machine.Findings
        .Concat(host.Machine.Concerns.Select(
            text => LegacyFindingConverter.Other.Of(text) with { Form = FindingForm.Clause }));

    /// <summary>The findings that the status mentions, but that do not lower the cluster's health.</summary>
    public IEnumerable<Finding> Notices => Stack.Components.OfType<IFindingSource>().SelectMany(each => each.Notices)
        .Concat(host.Machine.Notices)
        .Select(each => each.Form == FindingForm.OfCluster ? each : each with { Node = LocalNodeName });

    /// <summary>
    /// Findings about clients' calls that Ocf does not support. Such calls are recorded in node attributes, which every
    /// member knows, so members do not report these findings to each other.
    /// </summary>
    public IEnumerable<Finding> UnsupportedCalls => AttributeToLocalNode(
        from each in Stack.Components.OfType<IAttributes>().FirstOrDefault()?.All.Changes ?? []
        let name = each.Name
        where name.Scope == AttributeName.Transient
            && name.Name.StartsWith(AttributeName.UnsupportedCallPrefix, StringComparison.Ordinal)
            && Cluster.FindNode(name.Owner) is not null
        select UnsupportedCall.About(name.Owner, each.Value ?? "", name.Name));

    /// <summary>
    /// Returns findings about members with a bad link, disk or processor. A member that seems dead is reported too,
    /// because it may take long until a new view excludes that member
    /// (scenario <c>fencing-waits-no-longer-than-a-token-for-a-slow-member</c>).
    /// </summary>
    public IEnumerable<Finding> FindImpairedPeers(NodeSet members) => AttributeToLocalNode(
        from watch in Stack.Components.OfType<LivenessWatch>()
        from peer in watch.PeerAssessments
        // Judge the peer as if its link were not one-way. That flag may be wrong, because the peer's last heartbeat may
        // predate this node's start. A link that really is one-way is still noticed, because the peer falls silent.
        where peer with { IsOneWay = false } is { Condition: PeerCondition.Alive or PeerCondition.Dead, IsWell: false }
            && Cluster.FindNode(peer.Node) is { } node && members.Contains(node)
        select PeerImpaired.About(peer.Node, $"{(peer.IsHeard ? "impaired but " : "")}{peer.Verdict}"));

    /// <summary>
    /// Selects a limited number of findings to send to another member, in their original order. The first finding of
    /// each code is chosen before the second of any, so ten unreachable fence devices do not hide that fencing is
    /// disarmed.
    /// </summary>
    public IReadOnlyList<Finding> SelectForReport(NodeSet members, int maxCount)
    {
        Finding[] allFindings = [.. LocalFindings, .. FindImpairedPeers(members)];
        // Number the findings of each code from zero, and sort by that rank. Each entry remembers its position in the
        // full list, so that the original order can be restored.
        var groupsByCode = allFindings.Index().GroupBy(each => each.Item.Code);
        var withRankInCode = groupsByCode.SelectMany(
            sameCode => sameCode.Take(MaxPerCode).Select((entry, rank) => (Entry: entry, Rank: rank)));
        var ranked = withRankInCode.OrderBy(each => each.Rank).Select(each => each.Entry);
        var chosenByPosition = new SortedDictionary<int, Finding>();
        var remainingLength = MaxReportLength;

        // If some are left out, one slot is needed for the finding that says how many.
        var slotCount = allFindings.Length <= maxCount ? maxCount : maxCount - 1;
        foreach (var (position, finding) in ranked.Take(slotCount))
        {
            var size = SizeOf(finding);
            if (size > remainingLength) continue;
            chosenByPosition[position] = finding;
            remainingLength -= size;
        }
        return chosenByPosition.Count == allFindings.Length
            ? allFindings
            : [.. chosenByPosition.Values,
                MoreFindings.Of($"{allFindings.Length - chosenByPosition.Count}") with { Node = LocalNodeName }];
    }

    private static int SizeOf(Finding finding) =>
        finding.Code.Length + finding.Node.Length + finding.Subject.Length + finding.Text.Length
        + finding.Remedy.Length + finding.Arguments.Sum(each => each.Name.Length + each.Value.Length);

    private static IEnumerable<Finding> ReadFindings(IComponent component) => component switch
    {
        IFindingSource source => source.Findings,
        IReported plugIn => plugIn.Warnings.Select(text => LegacyFindingConverter.FromWarning(node: "", text)),
        _ => [],
    };

    private IEnumerable<Finding> AttributeToLocalNode(IEnumerable<Finding> findings) =>
        findings.Select(each => each with { Node = LocalNodeName });
}
