using System.Globalization;
using Ocf.Changes;
using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Events;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Real;

namespace Ocf.TestbedCli;

/// <summary>
/// Builds a backup of the replicated state of an aged cluster, in which every bounded history is full. A thousand real
/// fencings would take longer than the benchmark itself, so the commands that they would have produced are applied
/// directly to the real state machine.
/// </summary>
internal sealed class AgedState
{
    /// <summary>More than the number of results that the state keeps for commands with an idempotency key.</summary>
    private const int IdempotentCommandCount = 11_000;

    /// <summary>How many chunks of the snapshot go into one part of the backup.</summary>
    private const int ChunksPerPart = 16;

    private static readonly ulong Term = new ViewId(Epoch: 1, Founder: default).Packed;

    private readonly StateMachine _machine = new([EventService.Procedure]);
    private readonly long _nowUnixSeconds = DateTimeOffset.UtcNow.ToUnixTimeSeconds();
    private readonly ClusterConfiguration _cluster;
    private readonly StateEditor _editor;

    private AgedState(ClusterConfiguration cluster)
    {
        _cluster = cluster;
        _editor = new StateEditor(_machine, new ComponentContext(Self: default, cluster));
    }

    /// <summary>Restores the aged state into the stores of the given nodes, before their first start.</summary>
    /// <param name="file">Their cluster file. Each node reads a copy of it, which it may change.</param>
    public static void Restore(string file, IEnumerable<(string Name, string Config, string Data)> nodes)
    {
        var (backup, cluster) = BuildBackup(file);
        var restorer = new BackupRestorer(backup.Parts, backup.Date.ToUnixTimeSeconds());
        foreach (var (name, config, data) in nodes)
            Invariant.That(
                cluster.FindNode(name) is { } node && backup.TryRestore(restorer, cluster, node, config, data));
    }

    /// <summary>Builds the backup for a cluster file, and returns it with the parsed configuration.</summary>
    public static (BackupFile Backup, ClusterConfiguration Cluster) BuildBackup(string file)
    {
        var text = File.ReadAllBytes(file);
        var state = new AgedState(ConfigurationApplier.ParseClusterFile(text, file).Cluster);
        state.FillTopics();
        state.FillTables();
        var (snapshot, chunks) = state._machine.CreateSnapshot();
        var head = new BackupHead(
            state._nowUnixSeconds, Epoch: 1, Revision: 0, [.. state._cluster.Nodes.Select(_ => 1UL)], snapshot);
        BackupPart[] parts =
            [.. chunks.Chunk(ChunksPerPart).Select(batch => new BackupPart(head, batch, Entries: []))];
        return (new BackupFile(text, parts), state._cluster);
    }

    private void FillTopics()
    {
        foreach (var topic in ClusterTopic.All)
        {
            for (var i = 0; i < Topics.MaxEvents; i++)
            {
                var header = new EventHeader("aged", $"{i}", Priority: 0, _nowUnixSeconds);
                Apply(header.ToPublishCommand(topic.Name, FormatEvent(topic.Name, i)));
            }
        }
    }

    /// <summary>
    /// Fills the client sessions, the results of commands with an idempotency key, and both ring buffers of the audit
    /// trail.
    /// </summary>
    private void FillTables()
    {
        var author = new StateAuthor("uid=0 pid=4711", _nowUnixSeconds);
        var maxSessions = _cluster.Properties.ClientSessions;
        for (var i = 0; i < IdempotentCommandCount; i++)
            Apply(CreateSetCommand(ClusterEntry.Prefix + "aged") with { Once = $"aged-{i:D32}" });

        // Open one session more than the limit, so that the session table is full.
        for (var i = 0UL; i <= (ulong)maxSessions; i++)
            Apply(CreateSetCommand("aged") with { Session = new(i, _machine.LastApplied.Position, Sequence: 1),
                MaxSessions = maxSessions });

        Groups.StateCommand CreateSetCommand(string key) =>
            new(Conditions: [], [new(StateActionKind.Set, key, "aged")], Author: author);
    }

    /// <summary>Returns a made-up event line, in the format that a real cluster publishes on the topic.</summary>
    private string FormatEvent(string topic, int number)
    {
        var node = _cluster.Names.ElementAt(number % _cluster.Nodes.Count);
        var other = _cluster.Names.First();
        var resource = _cluster.Resources.Count == 0 ? "app" : _cluster.Resources[0].Id;
        var date = (_nowUnixSeconds - Topics.MaxEvents + number).ToString(CultureInfo.InvariantCulture);
        return topic switch
        {
            Topics.Membership => $"view={number + 1}.0 members={string.Join(',', _cluster.Names)}",
            Topics.Lives => $"lives={node}:{number + 1}",
            Topics.Liveness => $"node={node} condition=alive",
            Topics.Quorum => $"node={node} lost={number}",
            Topics.Nodes => $"node={node} part=resource name=\"{resource}\" state=started",
            Topics.Configuration => $"change={number + 1}",
            Topics.Resources => $"{date} {resource} start {node} it has the best score there, and {other} is lost",
            Topics.Fencing => $"at={date}000 target={node} outcome=confirmed by={other} device=pdu attempt=1 ms=900 "
                + $"coordinator={other} text=\"Success: Powered OFF\" why=\"it has left the view without a goodbye\"",
            Topics.Groups => $"group=\"aged-{number}\" members=0",
            Topics.Locks => $"node={node} lockspace=\"aged-{number}\" change=closed",
            Topics.Audit => $"at={date}000 node={node} user=\"uid=0\" command=\"standby {other}\" outcome=\"done\"",
            _ => $"change=set key=\"aged/{number}\" value=\"{number}\"",
        };
    }

    private void Apply(Groups.StateCommand command)
    {
        var at = new LogPoint(Term, _machine.LastApplied.Position + 1);
        var entry = new LogEntry(
            at, new ProgramCall(Node: default, Life: 1, at.Position), command, ProtocolLevel.Newest);
        Invariant.That(_machine.Apply(entry, _editor).Outcome == StateOutcome.Done);
    }
}
