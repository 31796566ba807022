using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates the cluster file of one machine. MODEL: each call takes milliseconds, and an occasional write up to three
/// seconds. Addresses and parameters are always valid. The file survives every crash and every disk replacement. While
/// the disk is full or failing, neither the cluster's id nor a revision whose write may be deferred can be written.
/// Calls that touch files are made one at a time, and have no timeout.
/// </summary>
internal sealed class SimClusterFile(World world, SimNode node) : IClusterFile, IWorldPart
{
    private static readonly SpanDistribution Quick = SpanDistribution.Uniform(
        least: default, TimeSpan.FromMilliseconds(20));
    private static readonly SpanDistribution Slow = SpanDistribution.Uniform(least: default, TimeSpan.FromSeconds(3));

    private static readonly TimeSpan EvidenceTakes = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan TrialTakes = TimeSpan.FromMilliseconds(1);

    private readonly Queue<Occurrence> _held = new();
    private RandomSource? _random;

    public NodeId? Owner => node.Id;

    public void Ask(int component, ConfigurationCall call)
    {
        if (call is ReachOutsiders outsiders)
        {
            node.Program.Outsiders = outsiders.Nodes.Aggregate(NodeSet.Empty, (nodes, each) => nodes + each.Id);
            node.Program.AcceptsStrangers = outsiders.AcceptsStrangers;
            node.Program.RetiredKeys = outsiders.Keys;
            return;
        }

        _random ??= new RandomSource(world.Choices, "changes", world.Configuration.NameOf(node.Id));
        var random = _random.Value;
        var takes = call switch
        {
            KeepEvidence => EvidenceTakes.Ticks,
            TryFile => TrialTakes.Ticks,
            InstallRevision { IsLive: true } => random.Draw(random.Below(8) == 0 ? Slow : Quick),
            _ => random.Draw(Quick),
        };
        // These calls touch files, so Happen carries them out later, subject to the disk's faults.
        if (call is InstallRevision or KeepEvidence or PrepareRevision or TryFile or KeyCall)
        {
            world.Simulation.Schedule(takes, new(this, Code: 0, node.IncarnationCount, component, call));
            return;
        }

        var reply = Answer(call);
        node.Schedule(takes + node.FenceAgents.ConsumeDelay(), NodeInput.Reply, component, reply);
    }

    /// <summary>Returns a copy of the file as it is on this machine.</summary>
    public SimFile Copy() => world.Drafts.Add(
        node.Program.File, world.Drafts.RecipeOf(node.Program.File) with { Keys = node.Keys.InUse });

    /// <summary>
    /// Installs the file that adds this node, as an operator would. To the node it looks like a file edited by hand.
    /// </summary>
    public void Provision(SimFile file)
    {
        node.Program.File = file.Cluster with { Agreed = new AgreedText(node.Program.File.Agreed.Number, Text: "") };
        node.Keys.Copy(file.KeyFiles);
        if (!node.IsRunning) return;
        node.StopDaemon("is restarted with the file that adds it");
        node.StartDaemon();
    }

    /// <summary>
    /// Retries the stalled calls and the deferred write, after the disk's fault has changed or ended.
    /// </summary>
    public void Retry()
    {
        while (_held.TryDequeue(out var call)) world.Simulation.Schedule(delay: 0, call);
        if (node is { IsRunning: true, Disk.Error: "", Program.Written: not null }) SetWritten(written: null);
    }

    public void Happen(in Occurrence occurrence)
    {
        if (occurrence.Incarnation != node.IncarnationCount || occurrence.Content is not ConfigurationCall call) return;
        var fault = node.Disk.Fault;
        var error = fault == DiskFaultKind.ConfigError ? node.Disk.Error : "";
        if (error == "")
        {
            var file = call is TryFile trial ? world.Drafts.Find(trial.Text) : (call as PrepareRevision)?.File;
            error = node.Keys.WhyMissing(file);
        }

        if (fault == DiskFaultKind.ConfigStall) _held.Enqueue(occurrence);
        else if (call is KeepEvidence evidence) Keep(evidence, occurrence);
        else if (call is KeyCall key) Reply(occurrence, new KeyReply(call.Id, node.Keys.Run(key.Step, error)));
        else if (call is TryFile) Reply(occurrence, new FileTried(call.Id, error));
        else if (call is not InstallRevision install) Reply(occurrence, new RevisionPrepared(call.Id, error));
        else if (error != "" && !install.MayWriteLater) Reply(occurrence, new RevisionInstalled(call.Id, error));
        else Install(install, occurrence);
    }

    private void Reply(in Occurrence call, Reply reply) => node.Schedule(delay: 0, NodeInput.Reply, call.Number, reply);

    private void Install(InstallRevision install, in Occurrence occurrence)
    {
        var id = install.Id;
        var next = install.Next;
        if (node.IsFrozen)
        {
            world.Simulation.Schedule(next.Timing.Heartbeat.Ticks, occurrence);
            return;
        }

        var kept = next with { Agreed = next.Agreed with { IsNew = false } };
        ((SimFile)install.File).Applied?.Invoke(kept);
        world.Report(node.Id, new Told("reconfigure", $"applies change {next.Agreed.Number} of the configuration"));
        world.Truth.Changed |= Aspect.Scenario;
        var previous = node.Program.Written ?? node.Program.File;
        node.Program.File = next;
        node.Keys.InUse = install.File.KeyFiles;
        node.FenceAgents.Remember();
        if (install.IsLive)
        {
            // Deliver directly, because the simulation's queue may reorder inputs that are due at the same moment.
            node.Happen(
                new(node, NodeInput.Command, occurrence.Incarnation, Number: 0, new Reconfigured(next, node.Date)));
            node.Happen(
                new(node, NodeInput.Reply, occurrence.Incarnation, occurrence.Number, new RevisionInstalled(id)));
        }
        else
        {
            node.StopDaemon("starts again for the change");
            node.StartDaemon();
        }

        node.Program.File = node.Program.File with { Agreed = kept.Agreed };
        if (install.MayWriteLater && node.Disk.Error != "") SetWritten(previous);
    }

    /// <summary>
    /// Records the older file that stays on the disk after a failed write; null once the disk has the running file.
    /// </summary>
    private void SetWritten(ClusterConfiguration? written)
    {
        var state = written is null ? FileState.Same : FileState.Unwritten;
        node.Schedule(delay: 0, NodeInput.Command, number: 0, new FileCompared("cluster.yaml", state));
        node.Program.Written = written;
    }

    private void Keep(KeepEvidence call, in Occurrence occurrence)
    {
        if (node.IsFrozen)
        {
            world.Simulation.Schedule(EvidenceTakes.Ticks, occurrence);
            return;
        }

        if (node.Disk.Error != "")
        {
            Reply(occurrence, new EvidenceKept(call.Id, node.Disk.Error));
            return;
        }

        node.Program.Evidence = call.Evidence;
        if (!call.DropsRevision)
        {
            Reply(occurrence, new EvidenceKept(call.Id));
            return;
        }

        node.Program.File = node.Program.File with { Agreed = AgreedText.None };
        node.StopDaemon("drops the revision of another history, and starts again");
        node.StartDaemon();
    }

    private Reply Answer(ConfigurationCall call) => call switch
    {
        ParseFile parse => Parsed(call, world.Drafts.Find(parse.Content)),
        ParseRevision parse => Parsed(call, world.Drafts.Find(parse.Revision.Text)),
        ReadStartFile => Parsed(call, world.Drafts.Find(node.Program.File.Agreed.Text) ?? Copy()),
        InspectChange inspect =>
            new ChangeInspected(
                call.Id, ParameterErrors: [], inspect.Key is { } key ? node.Keys.FindWithout(key) : NodeSet.Empty),
        EditFile edit => world.Drafts.Edit(edit),
        ReadRetiredKey read => node.Keys.Read(read),
        MakeKey make => node.Keys.Make(make),
        _ => throw new InvariantViolation($"the cluster file takes no {call.GetType().Name}"),
    };

    private FileParsed Parsed(ConfigurationCall call, SimFile? file) => file is null
        ? new(call.Id, File: null, ["that is no cluster file"])
        : new(call.Id, file with { Cluster = node.FenceAgents.Scope(file.Cluster, node.Program.File) }, Errors: []);
}
