using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates the cluster file of one machine, and answers the daemon's calls that read or change it.
/// </summary>
/// <remarks>
/// <see cref="Ask"/> receives each call. A call that only computes gets its reply after a short delay. A call that
/// touches files is scheduled, and <see cref="HandleEvent"/> carries it out, subject to the disk's faults.
/// <para>
/// The "evidence" is a note beside the cluster file that says to which cluster and generation the machine belongs, and
/// that outlasts the data directory. A live revision is one that the node applies without restarting its daemon.
/// <c>node.Program</c> holds what the machine's daemon is started with, including the cluster file (<c>File</c>).
/// </para>
/// <para>
/// MODEL: each call takes milliseconds, and an occasional write up to three seconds. Calls that touch files are made
/// one at a time, and have no timeout. Addresses and parameters are always valid. The file survives every crash and
/// every disk replacement. While the disk is full or failing, the evidence cannot be written. A revision with
/// <c>MayWriteLater</c> cannot be written either, but the node runs it while the disk keeps the older file.
/// </para>
/// </remarks>
internal sealed class SimClusterFile(World world, SimNode node) : IClusterFile, IWorldPart
{
    private static readonly SpanDistribution NormalLatency = SpanDistribution.Uniform(
        least: default, TimeSpan.FromMilliseconds(20));
    private static readonly SpanDistribution SlowWriteLatency =
        SpanDistribution.Uniform(least: default, TimeSpan.FromSeconds(3));

    private static readonly TimeSpan EvidenceWriteDuration = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan TrialDuration = TimeSpan.FromMilliseconds(1);

    // The calls that hang while the disk has the fault ConfigStall.
    private readonly Queue<ScheduledEvent> _stalledCalls = new();
    private RandomSource? _random;

    public NodeId? Owner => node.Id;

    /// <summary>Begins a call. The reply goes to the daemon's <paramref name="component"/>.</summary>
    public void Ask(int component, ConfigurationCall call)
    {
        // This call has no reply. Outsiders are learners and removed nodes, which the cluster file does not list.
        if (call is ReachOutsiders outsiders)
        {
            node.Installation.Outsiders = outsiders.Nodes.Aggregate(NodeSet.Empty, (nodes, each) => nodes + each.Id);
            node.Installation.AcceptsStrangers = outsiders.AcceptsStrangers;
            node.Installation.RetiredKeys = outsiders.Keys;
            return;
        }

        _random ??= new RandomSource(world.Choices, "changes", world.Configuration.NameOf(node.Id));
        var random = _random.Value;
        var duration = call switch
        {
            KeepEvidence => EvidenceWriteDuration.Ticks,
            TryFile => TrialDuration.Ticks,
            // One in eight of these writes is slow.
            InstallRevision { IsLive: true } => random.Draw(random.Below(8) == 0 ? SlowWriteLatency : NormalLatency),
            _ => random.Draw(NormalLatency),
        };
        // These calls touch files, so HandleEvent carries them out later, subject to the disk's faults.
        if (call is InstallRevision or KeepEvidence or PrepareRevision or TryFile or KeyCall)
        {
            world.Simulation.Schedule(duration, new(this, Code: 0, node.SimulatedIncarnation, component, call));
            return;
        }

        var reply = CreateReply(call);
        // Parsing a file may have read the meta-data of fence agents. The time for which those hung delays the reply.
        node.Schedule(duration + node.FenceAgents.ConsumeDelay(), NodeInput.Reply, component, reply);
    }

    /// <summary>Returns a copy of the file as it is on this machine.</summary>
    public SimFile CreateCopy() => world.FileRegistry.Add(
        node.Installation.File, world.FileRegistry.RecipeOf(node.Installation.File) with { Keys = node.Keys.InUse });

    /// <summary>
    /// Installs the file that adds this node, as an operator would. To the node it looks like a file edited by hand.
    /// </summary>
    public void Provision(SimFile file)
    {
        // An empty text marks a file that was edited by hand.
        node.Installation.File =
            file.Cluster with { Agreed = new AgreedText(node.Installation.File.Agreed.Number, Text: "") };
        node.Keys.InstallKeys(file.KeyFiles);
        var mustStart = node.IsRunning || (node.Installation.IsDestroyed && node.HasBooted);
        node.Installation.IsDestroyed = false;
        if (!mustStart) return;
        node.StopDaemon("is restarted with the file that adds it");
        node.StartDaemon();
    }

    /// <summary>
    /// Does what <c>ocf cluster destroy</c> does: deletes the cluster file, the keys and the store. MODEL: a reboot
    /// ends whatever runs on the machine, and the evidence stays, because a later join would write it again.
    /// </summary>
    public void Destroy()
    {
        if (node.Installation.IsDestroyed) return;
        var hadPower = node.HasPower;
        node.PowerOff("is shut down to be wiped");
        node.Installation.IsDestroyed = true;
        node.Installation.File = node.Installation.File with { Agreed = AgreedText.None };
        node.Keys.DeleteAll();
        node.ReplaceDisk(onDone: () => { });
        if (hadPower) node.PowerOn();
    }

    /// <summary>
    /// Retries the stalled calls and the deferred write, after the disk's fault has changed or ended.
    /// </summary>
    public void RetryStalledWork()
    {
        while (_stalledCalls.TryDequeue(out var call)) world.Simulation.Schedule(delay: 0, call);

        // If the disk works again, the running file now replaces the older one on it.
        if (node is { IsRunning: true, Disk.Error: "", Installation.StaleFileOnDisk: not null })
            SetStaleFileOnDisk(fileOnDisk: null);
    }

    /// <summary>Carries out a scheduled call that touches files, unless the daemon has restarted since.</summary>
    public void HandleEvent(in ScheduledEvent scheduledEvent)
    {
        if (scheduledEvent.Incarnation != node.SimulatedIncarnation
            || scheduledEvent.Content is not ConfigurationCall call) return;
        var fault = node.Disk.Fault;

        // The call fails if the file cannot be accessed, or if the new file names a key that the machine lacks.
        var error = fault == DiskFaultKind.ConfigError ? node.Disk.Error : "";
        if (error == "")
        {
            var file = call is TryFile trial ? world.FileRegistry.Find(trial.Text) : (call as PrepareRevision)?.File;
            error = node.Keys.DescribeMissingKey(file);
        }

        if (fault == DiskFaultKind.ConfigStall)
        {
            _stalledCalls.Enqueue(scheduledEvent);
            return;
        }

        switch (call)
        {
            case KeepEvidence evidence:
                StoreEvidence(evidence, scheduledEvent);
                break;
            case KeyCall key:
                SendReply(scheduledEvent, new KeyReply(call.Id, node.Keys.RunRotationStep(key.Step, error)));
                break;
            case TryFile:
                SendReply(scheduledEvent, new FileTried(call.Id, error));
                break;
            case InstallRevision install:
                // With MayWriteLater, the node runs the revision even if it cannot write it now.
                if (error != "" && !install.MayWriteLater)
                    SendReply(scheduledEvent, new RevisionInstalled(call.Id, error));
                else Install(install, scheduledEvent);
                break;
            default: // PrepareRevision
                SendReply(scheduledEvent, new RevisionPrepared(call.Id, error));
                break;
        }
    }

    /// <summary>Replies to a scheduled call, whose <c>Number</c> is the component that has made it.</summary>
    private void SendReply(in ScheduledEvent call, Reply reply) =>
        node.Schedule(delay: 0, NodeInput.Reply, call.Number, reply);

    /// <summary>
    /// Makes the node run a revision, at once or by restarting its daemon. A frozen node does so later.
    /// </summary>
    private void Install(InstallRevision install, in ScheduledEvent occurrence)
    {
        var id = install.Id;
        var next = install.Next;
        if (node.IsFrozen)
        {
            world.Simulation.Schedule(next.Timing.Heartbeat.Ticks, occurrence);
            return;
        }

        // Agreed.IsNew tells the daemon that it has just learned of the revision. The daemon gets 'next' with that flag
        // below. The stored file then loses the flag, so that a later start does not treat the revision as new.
        var revisionWithoutNewFlag = next with { Agreed = next.Agreed with { IsNew = false } };
        ((SimFile)install.File).OnApplied?.Invoke(revisionWithoutNewFlag);
        world.Report(node.Id, new Told("reconfigure", $"applies change {next.Agreed.Number} of the configuration"));
        // Tell the test oracle that the configuration has changed.
        world.Truth.ChangedAspects |= Aspect.Scenario;
        var previousFileOnDisk = node.Installation.StaleFileOnDisk ?? node.Installation.File;
        node.Installation.File = next;
        node.Keys.InUse = install.File.KeyFiles;
        node.FenceAgents.PersistAgentScopes();
        if (install.IsLive)
        {
            // Deliver directly, because the simulation's queue may reorder inputs that are due at the same moment.
            node.HandleEvent(
                new(node, NodeInput.Command, occurrence.Incarnation, Number: 0, new Reconfigured(next, node.Date)));
            node.HandleEvent(
                new(node, NodeInput.Reply, occurrence.Incarnation, occurrence.Number, new RevisionInstalled(id)));
        }
        else
        {
            node.StopDaemon("starts again for the change");
            node.StartDaemon();
        }

        node.Installation.File = node.Installation.File with { Agreed = revisionWithoutNewFlag.Agreed };
        if (install.MayWriteLater && node.Disk.Error != "") SetStaleFileOnDisk(previousFileOnDisk);
    }

    /// <summary>
    /// Records the older file that stays on the disk after a failed write; null once the disk has the running file.
    /// </summary>
    private void SetStaleFileOnDisk(ClusterConfiguration? fileOnDisk)
    {
        var state = fileOnDisk is null ? FileState.Same : FileState.Unwritten;
        node.Schedule(delay: 0, NodeInput.Command, number: 0, new FileCompared("cluster.yaml", state));
        node.Installation.StaleFileOnDisk = fileOnDisk;
    }

    private void StoreEvidence(KeepEvidence call, in ScheduledEvent occurrence)
    {
        if (node.IsFrozen)
        {
            world.Simulation.Schedule(EvidenceWriteDuration.Ticks, occurrence);
            return;
        }

        if (node.Disk.Error != "")
        {
            SendReply(occurrence, new EvidenceKept(call.Id, node.Disk.Error));
            return;
        }

        node.Installation.Evidence = call.Evidence;
        if (!call.DropsRevision)
        {
            SendReply(occurrence, new EvidenceKept(call.Id));
            return;
        }

        // The node's revision is of another history. The file stays, but no longer counts as an agreed revision.
        node.Installation.File = node.Installation.File with { Agreed = AgreedText.None };
        node.StopDaemon("drops the revision of another history, and starts again");
        node.StartDaemon();
    }

    private Reply CreateReply(ConfigurationCall call) => call switch
    {
        ParseFile parse => CreateParseReply(call, world.FileRegistry.Find(parse.Content)),
        ParseRevision parse => CreateParseReply(call, world.FileRegistry.Find(parse.Revision.Text)),
        ReadStartFile =>
            CreateParseReply(call, world.FileRegistry.Find(node.Installation.File.Agreed.Text) ?? CreateCopy()),
        InspectChange inspect =>
            new ChangeInspected(
                call.Id, ParameterErrors: [],
                inspect.Key is { } key ? node.Keys.FindPeersWithoutKey(key) : NodeSet.Empty),
        EditFile edit => world.FileRegistry.Edit(edit),
        ReadRetiredKey read => node.Keys.ReadRetiredKeyFile(read),
        MakeKey make => node.Keys.CreateKey(make),
        _ => throw new InvariantViolation($"the cluster file takes no {call.GetType().Name}"),
    };

    private FileParsed CreateParseReply(ConfigurationCall call, SimFile? file) => file is null
        ? new(call.Id, File: null, ["that is no cluster file"])
        : new(call.Id, file with { Cluster = node.FenceAgents.ApplyAgentScopes(file.Cluster, node.Installation.File) },
            Errors: []);
}
