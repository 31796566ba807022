using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Pacemaker;

/// <summary>
/// Builds an Ocf configuration from a Pacemaker cluster. It runs the imports of nodes, properties, resources, quorum,
/// fencing, constraints and alerts, and combines their results.
/// </summary>
/// <remarks>
/// To "consume" a setting is to read it and mark it as translated. The ledger collects the remarks for the user, and
/// finally reports each setting that was not consumed. <c>totem</c> is the section of corosync.conf with the cluster's
/// name and timing, and a "ring" is Corosync's word for a network.
/// </remarks>
internal sealed class ClusterImport(
    SchedulerInput input, CibTree tree, CorosyncFile? corosync, CorosyncSection sbd, ImportLedger ledger)
{
    /// <summary>The id of the property set that Pacemaker's tools write to.</summary>
    public const string BootstrapSetId = "cib-bootstrap-options";

    // The defaults of corosync.conf(5), version 3.1.
    private const int DefaultTokenMs = 3000;
    private const int DefaultCoefficientMs = 650;
    private const string ExpectedVotesOption = "expected-quorum-votes";

    private readonly NodeImport _nodes = new(input, corosync, ledger);
    private readonly CorosyncSection _totem = corosync?.FindSection("totem") ?? new(File: "", "totem", Line: 0);

    /// <summary>
    /// The cluster properties. The bootstrap set takes precedence over all other sets, whatever their scores.
    /// </summary>
    private readonly Attributes _clusterOptions = new(
        ledger, input.Options.Where(set => set.Id == BootstrapSetId).ToList(),
        input.Options.Where(set => set.Id != BootstrapSetId).ToList());

    /// <summary>
    /// Maps Pacemaker's names of resources and nodes to Ocf's. It is filled by <see cref="Build"/>. See
    /// <see cref="ImportedCluster.Names"/>.
    /// </summary>
    public Dictionary<string, string> Names { get; } = [];

    public IReadOnlyDictionary<string, uint> CorosyncIds => _nodes.CorosyncIds;

    public ClusterConfiguration Build()
    {
        var name = ImportClusterName();
        var members = _nodes.All.Where(node => !node.IsRemote).ToList();
        var properties = PropertyImport.Translate(_clusterOptions, new Attributes(ledger, input.ResourceDefaults));
        var operations = new OperationImport(
            // This is Pacemaker's older property for the default timeout of operations.
            input.OperationDefaults, _clusterOptions.Consume("default-action-timeout", CibValue.ParseTimeout),
            properties,
            ledger);
        var resources = new ResourceImport(input, _nodes, properties, operations, ledger);
        // Connections to remote nodes and fence devices are resources in Pacemaker, but not in Ocf.
        foreach (var definition in input.Resources.Where(each => !NodeImport.IsConnection(each)))
            if (FencingImport.WithoutDevices(definition) is { } withoutDevices)
                resources.Add(withoutDevices);
        foreach (var (id, ocfName) in resources.Names) Names[id] = ocfName;
        foreach (var (pacemakerName, node) in _nodes.PacemakerNames.Zip(_nodes.All)) Names[pacemakerName] = node.Name;

        var quorum = corosync is null ? AssumeQuorum(members) : new QuorumImport(corosync, members, ledger).Translate();
        // Older Pacemaker versions store the expected votes as a property. If the value agrees with the imported nodes,
        // consume it, so that the ledger does not report it as untranslated.
        if (_clusterOptions.Peek(ExpectedVotesOption) == $"{members.Sum(node => node.Votes)}")
            _clusterOptions.Consume(ExpectedVotesOption);
        var cluster = new ClusterConfiguration(
            name, _nodes.All, quorum, ImportTiming(corosync?.Nodes.Count() ?? members.Count), properties, Fencing: [],
            resources.Groups);
        var fencing = new FencingImport(input, tree.Levels, _nodes, _clusterOptions, ledger);
        cluster = fencing.AddTo(cluster, sbd);

        // Adjust the fencing delays, so that two nodes do not write poison pills for each other at the same time.
        cluster = PoisonPillDelayAdjuster.AdjustDelays(cluster, _clusterOptions, ledger);

        var constraints = new ConstraintImport(resources, _nodes, fencing, input, properties.SymmetricCluster, ledger);
        foreach (var location in input.Locations) constraints.Add(location);
        foreach (var colocation in input.Colocations) constraints.Add(colocation);
        foreach (var order in input.Orders) constraints.Add(order);
        foreach (var ticket in input.TicketConstraints) constraints.Add(ticket);

        ReportTagsTemplatesAndStatus();
        ReportLostRings();
        ReportWeakFencing(cluster);
        ReportTooManyResources(cluster);
        return PropertyImport.WithValidPolicy(cluster, _clusterOptions) with
        {
            Name = NameSanitizer.Sanitize(name),
            Networks =
                _nodes.RingCount > 1 ? [.. Enumerable.Range(0, _nodes.RingCount).Select(ring => $"ring{ring}")] : [],
            Locations = constraints.Locations,
            Tickets = constraints.Tickets,
            Colocations = constraints.Colocations,
            Orders = constraints.Orders,
            Alerts = new AlertImport(ledger).ImportAll(tree.Alerts),
        };
    }

    private void ReportTooManyResources(ClusterConfiguration cluster)
    {
        if (cluster.Resources.Count <= ChangeConfiguration.MaxResources) return;
        ledger.AddRemark(
            source: null, ImportImpact.Setup,
            $"the cluster has {cluster.Resources.Count} resources, and Ocf's limit is "
            + $"{ChangeConfiguration.MaxResources}, so 'ocf config apply' will refuse the file; remove some, or "
            + "divide them among several clusters");
    }

    private string ImportClusterName()
    {
        var nameInCib = _clusterOptions.Consume("cluster-name");
        var name = _totem.Consume("cluster_name") ?? nameInCib ?? "imported";
        if (NameSanitizer.Sanitize(name) != nameInCib)
            _clusterOptions.AddRemark("cluster-name", ImportImpact.Cosmetic, $"became {NameSanitizer.Sanitize(name)}");
        return name;
    }

    /// <summary>
    /// Guesses the quorum options when there is no corosync.conf. Two nodes get what pcs and crmsh would set up:
    /// two_node, or auto_tie_breaker for diskless SBD, which cannot work with two_node.
    /// </summary>
    private QuorumOptions AssumeQuorum(List<NodeConfiguration> members)
    {
        var (quorum, description) = GuessQuorum(members.Count);
        ledger.AddAssumption(
            source: null, ImportImpact.Quorum,
            $"without corosync.conf the import assumes {description}, no quorum device and Corosync's "
            + $"default token; give "
            + "that file too");
        return quorum;
    }

    private (QuorumOptions Quorum, string Description) GuessQuorum(int memberCount)
    {
        if (memberCount != 2) return (new QuorumOptions(), "one vote for each node");
        var isDisklessSbd =
            SbdImport.IsDiskless(_clusterOptions) && input.Resources.All(each => !SbdImport.UsesSbdDisk(each));
        return isDisklessSbd
            ? (new QuorumOptions { AutoTieBreaker = new([WitnessOptions.Lowest]) }, "auto_tie_breaker")
            : (QuorumOptions.Exactly(twoNode: true, waitForAll: true), "two_node");
    }

    /// <summary>
    /// Imports the totem timing. Corosync adds <c>token_coefficient</c> to the token for each node beyond two.
    /// </summary>
    private TimingOptions ImportTiming(int listedNodes)
    {
        var coefficientMs = _totem.ConsumeNumber("token_coefficient") ?? DefaultCoefficientMs;
        var baseTokenMs = _totem.ConsumeNumber("token") ?? DefaultTokenMs;
        var nodesBeyondTwo = Math.Max(0L, listedNodes - 2);
        var token = TimeSpan.FromMilliseconds(baseTokenMs + nodesBeyondTwo * coefficientMs);
        // Corosync's default for consensus, 1.2 times the token, is also the minimum.
        var minConsensus = token * 12 / 10;
        var consensus = _totem.ConsumeNumber("consensus") is { } consensusMs
            ? TimeSpan.FromMilliseconds(consensusMs)
            : minConsensus;
        if (consensus < minConsensus)
        {
            ledger.AddRemark(
                _totem, "consensus", ImportImpact.Operation,
                $"consensus became {TimeText.Write(minConsensus)}: it is at least 1.2 times the token with its "
                + $"coefficient");
            consensus = minConsensus;
        }

        var join =
            _totem.ConsumeNumber("join") is { } joinMs ? TimeSpan.FromMilliseconds(joinMs) : TimingOptions.Default.Join;
        return new TimingOptions(token, consensus, join);
    }

    /// <summary>
    /// Reports the rings that are left out. A multicast ring has only a network address (<c>bindnetaddr</c>) and no
    /// node addresses. The ledger's final report of unconsumed settings would therefore not reveal its loss.
    /// </summary>
    private void ReportLostRings()
    {
        // The imported rings have the numbers from 0 to RingCount - 1, so a ring with a higher number is left out.
        foreach (var ring in corosync?.Sections.Where(each => each.Name == "interface") ?? [])
            if (ring["bindnetaddr"] is { } network
                && CibValue.ParseCount(ring["ringnumber"] ?? ring["linknumber"] ?? "0") >= _nodes.RingCount)
                ledger.AddRemark(
                    ring, "bindnetaddr", ImportImpact.Quorum,
                    $"the ring in the network {network} is left out: the addresses of the nodes there are not known; "
                    + "add them, and 'networks'");
    }

    /// <summary>
    /// Reports it if the resource that controls the kernel's lock manager (DLM) will not start, because fencing is too
    /// weak.
    /// </summary>
    private void ReportWeakFencing(ClusterConfiguration cluster)
    {
        if (Resources.KernelDlm.ExplainWeakFencing(cluster) is not { } reason) return;
        var id = cluster.Resources.First(Resources.KernelDlm.IsController).Id;
        ledger.AddRemark(id, ImportImpact.Fencing, $"{id} will not start here: {reason}");
    }

    /// <summary>
    /// Reports what has no counterpart in Ocf: tags, which were replaced by their resources; templates that no resource
    /// uses; and the granted tickets, standby and maintenance in the status section of Pacemaker's configuration (CIB).
    /// </summary>
    private void ReportTagsTemplatesAndStatus()
    {
        foreach (var each in tree.Root.Subtree)
        {
            // Despite its name, input.Tags also lists each template that is in use.
            if (each.Name == "tag")
                ledger.AddRemark(each, ImportImpact.Cosmetic, $"the tag {each.Id} is replaced by its resources");
            else if (each.Name == "template" && input.Tags.All(used => used.Key != each.Id))
                ledger.ReportOmitted(
                    each, ImportImpact.Cosmetic, $"the template {each.Id} is left out: no resource uses it");
        }

        foreach (var ticket in input.Tickets.Where(each => each.Granted))
            ledger.AddRemark(ticket.Id, ImportImpact.Placement, $"the ticket {ticket.Id} has to be granted again");
        foreach (var attributes in input.Status.Select(node => new Attributes(ledger, node.Attributes)))
        {
            foreach (var name in (string[])["standby", "maintenance"])
                if (attributes.ConsumeBoolean(name, defaultValue: false))
                    attributes.AddRemark(name, ImportImpact.Placement, "is left out: set it with 'ocf node'");
        }
    }
}
