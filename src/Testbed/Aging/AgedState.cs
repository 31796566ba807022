using System.Globalization;
using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Events;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// The replicated state of a cluster whose histories are all full, as a backup. A thousand real fencings would take a
/// benchmark longer than its measurement, so the real state machine is given the commands that they would have made.
/// </summary>
internal sealed class AgedState
{
    /// <summary>More than the state keeps of the results of commands with a key.</summary>
    private const int Results = 11_000;

    private static readonly ulong Term = new ViewId(1, default).Packed;

    private readonly StateMachine _machine = new([EventService.Procedure]);
    private readonly long _date = DateTimeOffset.UtcNow.ToUnixTimeSeconds();
    private readonly ClusterConfiguration _cluster;
    private readonly StateEditor _editor;

    private AgedState(ClusterConfiguration cluster) =>
        (_cluster, _editor) = (cluster, new StateEditor(_machine, new ComponentContext(default, cluster)));

    /// <summary>Gives these nodes their stores before their first start.</summary>
    /// <param name="file">Their cluster file. Each node reads a copy of it, which it may change.</param>
    public static void Restore(string file, IEnumerable<(string Name, string Config, string Data)> nodes)
    {
        var (backup, cluster) = Of(file);
        var restoration = new Restoration(backup.Parts, backup.Date.ToUnixTimeSeconds());
        foreach (var (name, config, data) in nodes)
            Invariant.That(
                cluster.FindNode(name) is { } node && backup.TryRestore(restoration, cluster, node, config, data));
    }

    public static (BackupFile Backup, ClusterConfiguration Cluster) Of(string file)
    {
        var text = File.ReadAllBytes(file);
        var state = new AgedState(ConfigurationApplier.Read(text, file).Cluster);
        state.FillTopics();
        state.FillTables();
        var (snapshot, pieces) = state._machine.Snapshot();
        var head = new BackupHead(state._date, 1, 0, [.. state._cluster.Nodes.Select(_ => 1UL)], snapshot);
        BackupPart[] parts = [.. pieces.Chunk(16).Select(some => new BackupPart(head, some, []))];
        return (new BackupFile(text, parts), state._cluster);
    }

    private void FillTopics()
    {
        foreach (var topic in ClusterTopic.All)
            for (var i = 0; i < Topics.MaxEvents; i++)
                Apply(new EventHeader("aged", $"{i}", 0, _date).Publishing(topic.Name, LineOf(topic.Name, i)));
    }

    /// <summary>Client sessions, the results of commands with a key, and both rings of the audit trail.</summary>
    private void FillTables()
    {
        var (author, sessions) = (new StateAuthor("uid=0 pid=4711", _date), _cluster.Properties.ClientSessions);
        for (var i = 0; i < Results; i++) Apply(Change(ClusterEntry.Prefix + "aged") with { Once = $"aged-{i:D32}" });
        for (var i = 0UL; i <= (ulong)sessions; i++)
            Apply(Change("aged") with { Session = new(i, _machine.At.Position, 1), MaxSessions = sessions });

        Groups.StateCommand Change(string key) => new([], [new(StateActionKind.Set, key, "aged")], Author: author);
    }

    private string LineOf(string topic, int number)
    {
        var (node, other) = (_cluster.Names.ElementAt(number % _cluster.Nodes.Count), _cluster.Names.First());
        var resource = _cluster.Resources.Count == 0 ? "app" : _cluster.Resources[0].Id;
        var date = (_date - Topics.MaxEvents + number).ToString(CultureInfo.InvariantCulture);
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
        var at = new LogPoint(Term, _machine.At.Position + 1);
        var entry = new LogEntry(at, new ProgramCall(default, 1, at.Position), command, ProtocolLevel.Newest);
        Invariant.That(_machine.Apply(entry, _editor).Outcome == StateOutcome.Done);
    }
}
