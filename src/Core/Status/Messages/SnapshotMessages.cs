using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Asks for the detailed status and the other facts needed to judge health. The answers are the parts of a
/// <see cref="StatusTold"/>, followed by the parts of the <see cref="HealthFacts"/>. All describe the same moment.
/// </summary>
/// <param name="Timeout">
/// How long the node waits for other members, at most a minute. Zero means one token timeout.
/// </param>
/// <param name="Explain">A resource or group whose placement the details are to explain; empty for none.</param>
[Wire(7, 16), Since(FeatureLevel.MemberWarnings)]
internal sealed partial record GetHealthFacts(TimeSpan Timeout, [Max(WireBounds.Id)] string Explain) : HostedRequest
{
    /// <summary>The status request that this request includes.</summary>
    public GetStatus Status => new(IsDetailed: true, Timeout, Explain);
}

/// <summary>
/// Asks for <see cref="HealthFacts"/> that contain only the databases. The node does not wait for other members.
/// </summary>
[Wire(7, 47), Since(FeatureLevel.Switchovers)]
internal sealed partial record GetDatabases : HostedRequest;

/// <summary>
/// The facts besides the status that health depends on. They are sent in parts, and the client concatenates each list
/// over all parts.
/// </summary>
/// <param name="Silent">The members whose findings have not come in time.</param>
/// <param name="Warnings">
/// For clients of earlier releases: the findings that the status details lack, as sentences.
/// </param>
/// <param name="Targets">How many instances should run, for each clone and each group that lacks a ticket.</param>
/// <param name="Disabled">
/// The groups and resources that are disabled directly, and not only because another one is.
/// </param>
/// <param name="Findings">The findings of the answering node, followed by those of the other members.</param>
/// <param name="Members">
/// The facts of this node, and of each member that has sent a <see cref="FindingsReport"/>.
/// </param>
/// <param name="Fenced">The absent nodes that are known to be off, and did not leave by themselves.</param>
/// <param name="StorageDevices">
/// The fence devices that disconnect a node from its storage, or from the network and with it from its storage.
/// </param>
/// <param name="EndOfMaintenance">The command that ends the maintenance of the whole cluster; else empty.</param>
/// <param name="Notices">Findings of all members that do not lower the health.</param>
[Wire(7, 17), Since(FeatureLevel.MemberWarnings)]
internal sealed partial record HealthFacts(
    bool IsFencingDisabled,
    [Max(NodeSet.Capacity, MemberTold.MaxName)] IReadOnlyList<string> Silent,
    [Max(HealthFacts.MaxItems, StatusSection.MaxWarningBytes)] IReadOnlyList<string> Warnings,
    [Max(HealthFacts.MaxItems)] IReadOnlyList<ServiceTarget> Targets,
    [Max(HealthFacts.MaxItems, WireBounds.Id)] IReadOnlyList<string> Disabled,
    [Max(1)] IReadOnlyList<DatabaseSummary> Databases,
    [Since(FeatureLevel.Findings), Max(HealthFacts.MaxFindings)] IReadOnlyList<Finding> Findings,
    [Since(FeatureLevel.Findings), Max(NodeSet.Capacity)] IReadOnlyList<MemberFacts> Members,
    [Since(FeatureLevel.Findings)] NodeSet Fenced,
    [Since(FeatureLevel.Findings), Max(HealthFacts.MaxItems, WireBounds.Id)] IReadOnlyList<string> StorageDevices,
    [Since(FeatureLevel.Findings), Max(100)] string EndOfMaintenance,
    [Since(FeatureLevel.Notices), Max(HealthFacts.MaxFindings)] IReadOnlyList<Finding> Notices) : ClientAnswer
{
    // This many items of maximum length fit in one frame.
    private const int MaxItems = 400;
    private const int MaxFindings = 30;

    /// <summary>Empty facts, which stand in for those of a node that runs an earlier release.</summary>
    public static HealthFacts None { get; } = new(
        IsFencingDisabled: false,
        Silent: [],
        Warnings: [],
        Targets: [],
        Disabled: [],
        Databases: [],
        Findings: [],
        Members: [],
        NodeSet.Empty,
        StorageDevices: [],
        EndOfMaintenance: "",
        Notices: []);

    /// <summary>
    /// Whether the answer has structured findings. An earlier release sends no <c>Members</c> and no <c>Findings</c>,
    /// but only the sentences in <c>Warnings</c>.
    /// </summary>
    public bool HasFindings => Members.Count > 0;

    internal override bool IsObservation => true;

    /// <summary>Reassembles the parts that <see cref="Split"/> has produced.</summary>
    public static HealthFacts Join(IReadOnlyList<HealthFacts> parts) => (parts is [var first, ..] ? first : None) with
    {
        Silent = [.. parts.SelectMany(part => part.Silent)],
        Warnings = [.. parts.SelectMany(part => part.Warnings)],
        Targets = [.. parts.SelectMany(part => part.Targets)],
        Disabled = [.. parts.SelectMany(part => part.Disabled)],
        Databases = [.. parts.SelectMany(part => part.Databases)],
        Findings = [.. parts.SelectMany(part => part.Findings)],
        Members = [.. parts.SelectMany(part => part.Members)],
        StorageDevices = [.. parts.SelectMany(part => part.StorageDevices)],
        Notices = [.. parts.SelectMany(part => part.Notices)],
    };

    /// <summary>Splits the facts into parts that each fit in one frame. The first part has the short fields.</summary>
    public IReadOnlyList<HealthFacts> Split() =>
    [
        None with
        {
            IsFencingDisabled = IsFencingDisabled, Silent = Silent, Members = Members, Fenced = Fenced,
            EndOfMaintenance = EndOfMaintenance,
        },
        .. Warnings.Chunk(MaxItems).Select(chunk => None with { Warnings = chunk }),
        .. Targets.Chunk(MaxItems).Select(chunk => None with { Targets = chunk }),
        .. Disabled.Chunk(MaxItems).Select(chunk => None with { Disabled = chunk }),
        .. Databases.Select(database => None with { Databases = [database] }),
        .. Findings.Chunk(MaxFindings).Select(chunk => None with { Findings = chunk }),
        .. StorageDevices.Chunk(MaxItems).Select(chunk => None with { StorageDevices = chunk }),
        .. Notices.Chunk(MaxFindings).Select(chunk => None with { Notices = chunk }),
    ];
}

/// <summary>How many instances of a group should run and be promoted while it is enabled.</summary>
/// <param name="Instances">
/// The number that should run; at most the number of nodes that its configuration allows.
/// </param>
/// <param name="Promoted">The most instances that are to be promoted.</param>
/// <param name="ToStart">Whether a missing ticket keeps the group from starting at this site.</param>
/// <param name="ToPromote">Whether a missing ticket keeps the group from being promoted at this site.</param>
[Wire]
internal sealed partial record ServiceTarget(
    [Max(WireBounds.Id)] string Group, int Instances, int Promoted, TicketLack ToStart, TicketLack ToPromote);

/// <summary>
/// Whether a missing ticket explains why a role is not active at this site. If several values apply, the highest
/// counts.
/// </summary>
internal enum TicketLack
{
    /// <summary>No ticket explains it: none is missing, or one is granted but no site is known to hold it.</summary>
    None,

    /// <summary>The arbiters lease the ticket to another site.</summary>
    Elsewhere,

    /// <summary>An operator has revoked the ticket, or has not granted it. No site is known to run the role.</summary>
    NotGranted,
}
