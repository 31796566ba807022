using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A verb that makes a node's disk faulty, until <see cref="Step.For"/> has passed or a later step changes the disk's
/// state.
/// </summary>
/// <param name="Takes">
/// A time whose meaning depends on the fault. For <see cref="DiskFaultKind.Slow"/>, the duration of a sync. For
/// <see cref="DiskFaultKind.LoseSync"/>, the delay until a confirmed write is really durable, or zero for never. For
/// <see cref="DiskFaultKind.Replaced"/>, the node's downtime. For <see cref="DiskFaultKind.NoSpace"/>, the time until
/// half of the reserve is used up.
/// </param>
/// <remarks>The "reserve" is disk space that a node's store sets aside for when the file system is full.</remarks>
public sealed record DiskFault(NodeSelector Nodes, DiskFaultKind How, SpanDistribution Takes) : DirectVerb
{
    /// <summary>A disk that is slower than this counts as a failure of its node.</summary>
    private static readonly TimeSpan LongestTolerableSync = TimeSpan.FromSeconds(5);

    private static readonly (string Word, DiskFaultKind Value)[] KindNames =
    [
        ("slow", DiskFaultKind.Slow), ("stall", DiskFaultKind.Stall), ("ok", DiskFaultKind.None),
        ("full", DiskFaultKind.Full), ("eio", DiskFaultKind.Eio), ("torn", DiskFaultKind.Torn),
        ("lose-sync", DiskFaultKind.LoseSync), ("bit-rot", DiskFaultKind.BitRot), ("rot-tail", DiskFaultKind.RotTail),
        ("misdirect", DiskFaultKind.Misdirect), ("replaced", DiskFaultKind.Replaced),
        ("reinstalled", DiskFaultKind.Reinstalled), ("snapshot", DiskFaultKind.Snapshot),
        ("rolled-back", DiskFaultKind.RolledBack), ("low-space", DiskFaultKind.LowSpace),
        ("no-space", DiskFaultKind.NoSpace), ("no-inodes", DiskFaultKind.NoInodes),
        ("config-stall", DiskFaultKind.ConfigStall), ("config-error", DiskFaultKind.ConfigError),
    ];

    internal static VerbKind Definition { get; } = new(
        "disk", VerbFamily.Outside,
        """
        description: A disk has a fault. A cluster process whose disk reports an error ends at once.
        type: object
        required: [node, how]
        additionalProperties: false
        properties:
          node: {$ref: "#/definitions/nodes", description: The nodes whose disks have the fault.}
          how:
            enum: [slow, stall, ok, full, eio, torn, lose-sync, bit-rot, rot-tail, misdirect, replaced, reinstalled,
              snapshot, rolled-back, low-space, no-space, no-inodes, config-stall, config-error]
            description: The kind of the fault.
            enumDescriptions:
              - Every sync is slow.
              - No sync ends while the fault lasts; all pending syncs end afterwards.
              - The disk works again. Permanent damage remains.
              - The next write fails despite the reserve, and so does the first of every later start (ENOSPC).
              - The next write or sync fails, and so does the first one of every later start (EIO).
              - A crash leaves a record half written, which the next start removes.
              - >-
                The disk confirms writes that are still in its cache and that a power failure may lose. No
                cluster stays safe.
              - Bits flip in a record, at once. The node refuses its next start.
              - >-
                The last record reads as zeros, at once. The next start mistakes that for a torn write, so the node
                forgets what it had promised its peers. No cluster stays safe.
              - The next record overwrites an earlier record. The node refuses its next start.
              - >-
                An operator replaces the disk by an empty one. The cluster process ends and starts again as
                a new member.
              - As replaced, and the file with the cluster's id beside the cluster file is gone too.
              - An operator takes a snapshot of the disk, while the cluster process runs.
              - As replaced, but the new disk has the last snapshot, if there is one.
              - The file system is 95 % full. Every node warns of it.
              - >-
                The file system is full, and the store lives on its reserve. Resources prefer other nodes. When
                half of the reserve is spent, the node leaves until the disk works again.
              - As no-space, but the file system lacks inodes, so writes of the store spend no reserve.
              - No access to the cluster file or its key ends while the fault lasts. The store works.
              - No revision of the cluster file can be applied, as if its key were unreadable. The store works.
          takes:
            $ref: "#/definitions/span"
            description: >-
              For slow: how long a sync takes. For lose-sync: how long after its confirmation a write is
              durable; without this key it never is. For replaced, reinstalled and rolled-back: how long the
              node is down. For no-space and no-inodes: when half of the reserve is spent; without this key
              only the store's writes spend it.
          for:
            $ref: "#/definitions/span"
            description: >-
              The disk works again after this time. Not allowed for bit-rot, rot-tail, misdirect, replaced,
              reinstalled, snapshot and rolled-back, which are permanent.
        examples:
          - {node: n1, how: slow, takes: 500ms, for: 20s}
        """,
        Read)
    {
        For = UseOfFor.Allowed,
        Cures = ["disk"],
        Faults =
        [
            CreateFaultKind("slow-disk", "Every sync is slow.", weight: 5, DiskFaultKind.Slow),
            CreateFaultKind("stalled-disk", "No sync ends.", weight: 4, DiskFaultKind.Stall),
            CreateFaultKind("full-disk", "The next write finds no space.", weight: 3, DiskFaultKind.Full),
            CreateFaultKind("disk-error", "The next write or sync fails.", weight: 3, DiskFaultKind.Eio),
            CreateFaultKind("torn-write", "A crash cuts the record being written.", weight: 3, DiskFaultKind.Torn),
            CreateFaultKind(
                "lost-sync",
                "The disk confirms writes that a power failure may lose.",
                weight: 3,
                DiskFaultKind.LoseSync),
            CreateFaultKind("bit-rot", "Bits flip in a record.", weight: 1, DiskFaultKind.BitRot),
            CreateFaultKind("rotten-tail", "The last record reads as zeros.", weight: 1, DiskFaultKind.RotTail),
            CreateFaultKind(
                "misdirected-write", "A record overwrites an earlier record.", weight: 1, DiskFaultKind.Misdirect),
            CreateFaultKind(
                "replaced-disk", "An empty disk replaces the old one, and the node joins as a new member.", weight: 3,
                DiskFaultKind.Replaced),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => IsDiskReplacement ? Lasting.UntilBoot : Lasting.UntilEnded;

    /// <summary>Whether the fault is a one-time event that cannot be undone.</summary>
    public bool IsDamage => IsDiskReplacement
        || How is DiskFaultKind.BitRot or DiskFaultKind.RotTail or DiskFaultKind.Misdirect or DiskFaultKind.Snapshot;

    /// <summary>Whether the node restarts on another disk, which lacks the promises that it had persisted.</summary>
    internal bool IsDiskReplacement => ReplacesDisk(How);

    /// <summary>The part of the cluster that the fault makes unavailable. A tolerably slow disk fails none.</summary>
    internal override FailureDomain Domain => How switch
    {
        DiskFaultKind.None => FailureDomain.None,
        DiskFaultKind.Slow when Takes.High <= LongestTolerableSync => FailureDomain.None with { SyncTime = Takes.High },
        DiskFaultKind.Slow or DiskFaultKind.Stall => FailureDomain.ForNodes(Nodes),
        _ => base.Domain,
    };

    internal override IReadOnlyList<Act> RequiredOperations => How switch
    {
        DiskFaultKind.None or DiskFaultKind.Slow or DiskFaultKind.Stall => [Act.SlowDisk],
        DiskFaultKind.Full or DiskFaultKind.LowSpace or DiskFaultKind.NoSpace or DiskFaultKind.NoInodes =>
            [Act.FillDisk],
        DiskFaultKind.BitRot or DiskFaultKind.RotTail => [Act.DamageStore],
        DiskFaultKind.Replaced or DiskFaultKind.Reinstalled => [Act.ReplaceDisk],
        _ => [Act.BreakDisk],
    };

    public override bool IsEndedBy(Verb later) => later is DiskFault;

    internal override YamlNode Write(StepWriter steps) => steps.CreateNodeMapping(Nodes)
        .Add("how", Words.Of(KindNames, How))
        .AddSpan("takes", Takes == SpanDistribution.Zero ? null : Takes)
        .Mapping;

    /// <summary>Chooses the concrete nodes, and for a disk replacement draws the downtime.</summary>
    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) => IsDiskReplacement
        ? resolver.CreateVerbsWithDowntime(
            resolver.ResolveAny(Nodes), Takes,
            (nodes, downtime) => this with { Nodes = nodes, Takes = downtime ?? SpanDistribution.Zero })
        : [this with { Nodes = resolver.ResolveRunning(Nodes) }];

    /// <summary>Injects the fault, and returns the action that undoes it.</summary>
    internal override Action Execute(IScenarioHost host)
    {
        if (IsDiskReplacement)
        {
            // Resolve has drawn a fixed downtime, which Takes.First holds.
            foreach (var node in Nodes.Named)
                host.Injector.ReplaceDisk(
                    node, () => host.Schedule(Takes.First, () => Restart.PowerOnOrStart(host, node)), How);
            return NoUndo;
        }

        if (How == DiskFaultKind.Snapshot)
        {
            foreach (var node in Nodes.Named)
            {
                host.Injector.SnapshotDisk(node);
                host.Report(node, new PartChanged(MachinePart.Disk, "has a snapshot of its disk taken"));
            }

            return NoUndo;
        }

        SetFault(host, How);
        return () => SetFault(host, DiskFaultKind.None);
    }

    private static bool ReplacesDisk(DiskFaultKind how) =>
        how is DiskFaultKind.Replaced or DiskFaultKind.Reinstalled or DiskFaultKind.RolledBack;

    private void SetFault(IScenarioHost host, DiskFaultKind how)
    {
        var state = how switch
        {
            DiskFaultKind.None => "works",
            DiskFaultKind.Slow => "becomes slow",
            DiskFaultKind.Stall => "stalls",
            DiskFaultKind.Full => "is full",
            DiskFaultKind.LowSpace => "is short of space",
            DiskFaultKind.NoSpace => "has no space but the store's reserve",
            DiskFaultKind.NoInodes => "has no inodes but the store's reserve",
            DiskFaultKind.ConfigStall => "stalls for the cluster file",
            DiskFaultKind.ConfigError => "answers with errors for the cluster file",
            DiskFaultKind.Eio => "answers with errors",
            DiskFaultKind.Torn => "tears what it writes in a crash",
            DiskFaultKind.LoseSync => "confirms what it has yet to keep",
            DiskFaultKind.BitRot => "lets an old record decay",
            DiskFaultKind.RotTail => "lets its last record decay",
            DiskFaultKind.Misdirect => "will write the next record in a wrong place",
            _ => throw new InvariantViolation($"the disk fault {how} has no text"),
        };
        foreach (var node in Nodes.Named)
        {
            host.Injector.SetDiskFault(node, how, Takes);
            host.Report(node, new PartChanged(MachinePart.Disk, $"has a disk that {state}"));
        }
    }

    private static Verb? Read(VerbParseContext context, YamlNode value)
    {
        if (context.ReadMapping(value) is not { } disk) return null;
        context.ReadFor(disk);
        var nodes = context.ReadNodes(disk.Require("node"), "'node'");
        var how = context.Values.Word(disk.Require("how"), "'how'", DiskFaultKind.Slow, KindNames);
        var isTimeOptional =
            how is DiskFaultKind.LoseSync or DiskFaultKind.NoSpace or DiskFaultKind.NoInodes || ReplacesDisk(how);
        var duration = isTimeOptional
            ? context.Values.Span(disk.Get("takes"), "'takes'") ?? SpanDistribution.Zero
            : context.ReadSlowDuration(
                disk, how == DiskFaultKind.Slow, "'how: slow', 'how: lose-sync' and 'how: replaced'");
        disk.Finish();
        if (nodes is null) return null;
        var fault = new DiskFault(nodes, how, duration);
        if (context.Duration is not null && fault.IsDamage)
            context.ReportError(
                disk.Mapping.Place, Codes.Contradiction, "what 'disk' damages stays damaged, so it takes no 'for'");
        return fault;
    }

    /// <summary>Declares a kind of disk fault that a swarm can generate, with the ranges of its random times.</summary>
    private static ChaosKind CreateFaultKind(string name, string description, int weight, DiskFaultKind how) => new(
        name, description, weight, ChaosNeeds.Nodes,
        // No cluster stays safe if a disk silently loses writes that it has confirmed.
        IsSafe: how is not (DiskFaultKind.LoseSync or DiskFaultKind.RotTail),
        Is: verb => verb is DiskFault fault && fault.How == how,
        Draw: draw =>
        {
            var duration = how switch
            {
                DiskFaultKind.Slow => draw.UpTo(leastMs: 20, mostMs: 3_000),
                DiskFaultKind.Replaced => draw.DownFor(leastMs: 1_000, mostMs: 20_000),
                DiskFaultKind.LoseSync => draw.OneOf(SpanDistribution.Zero, draw.UpTo(leastMs: 50, mostMs: 10_000)),
                _ => SpanDistribution.Zero,
            };
            var fault = new DiskFault(draw.Node, how, duration);
            return new(fault, fault.IsDamage ? null : draw.Lasts(leastMs: 100, mostMs: 25_000));
        });
}
