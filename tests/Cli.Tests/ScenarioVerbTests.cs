using System.CommandLine;
using Ocf.Cli;
using Ocf.Lab;
using Ocf.Scenarios;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary>Each command that changes a cluster is a step of scenarios in both worlds, or says why not.</summary>
public sealed class ScenarioVerbTests
{
    private static readonly Dictionary<string, string> Steps = new()
    {
        ["node run"] = "restart: n1",
        ["node attribute"] = "attribute: {node: n1, name: rack}, for: 1s",
        ["node standby"] = "standby: n1",
        ["node unstandby"] = "unstandby: n1",
        ["node leave"] = "leave: n1",
        ["cluster stop"] = "cluster-stop: n1",
        ["cluster recover"] = "recover: n1",
        ["cluster backup"] = "backup: n1",
        ["cluster restore"] = "restore: all",
        ["node votes"] = "reconfigure: {votes: [1, 1, 0]}",
        ["node maintenance"] = "maintenance: n1",
        ["node unmaintenance"] = "unmaintenance: n1",
        ["node lock"] = "lock-node: n1",
        ["node unlock"] = "unlock-node: n1",
        ["resource cleanup"] = "config: {cleanup: vip}",
        ["resource disable"] = "config: {disable: vip}",
        ["resource enable"] = "config: {enable: vip}",
        ["resource restart"] = "config: {restart: vip}",
        ["resource refresh"] = "config: {refresh: vip}",
        ["resource reload"] = "config: {reload: vip}",
        ["resource move"] = "move: {resource: vip, to: n1}",
        ["resource ban"] = "ban: {resource: vip, node: n1}",
        ["resource switchover"] = "switchover: {resource: vip, to: n2}",
        ["resource force-promote"] = "force-promote: {resource: vip, to: n2}",
        ["resource unmove"] = "unmove: vip",
        ["resource unmanage"] = "unmanage: vip",
        ["resource manage"] = "manage: vip",
        ["resource report"] = "report: {resource: vip, node: n1}",
        ["resource update"] = "edit: resource update vip meta migration-threshold=2",
        ["resource rename"] = "reconfigure: {rename: vip}",
        ["resource delete"] = "reconfigure: {remove: vip}",
        ["resource create"] = "reconfigure: {remove: vip}, for: 1s",
        ["database restart"] = "database: {id: vip, do: restart}",
        ["database restore"] = "database: {id: vip, do: restore}",
        ["database undo-restore"] = "database: {id: vip, do: undo-restore}",
        ["database upgrade"] = "database: {id: vip, do: upgrade}",
        ["database undo-upgrade"] = "database: {id: vip, do: undo-upgrade}",
        ["database cancel"] = "database: {id: vip, do: cancel}",
        ["constraint add"] = "edit: constraint add location vip avoids n2",
        ["constraint remove"] = "edit: constraint remove location vip prefers n1",
        ["constraint location"] = "edit: constraint add location vip prefers n2",
        ["property set"] = "edit: property set maintenance-mode=true",
        ["ticket grant"] = "grant: {ticket: site}",
        ["ticket standby"] = "revoke: {ticket: site, standby: true}",
        ["ticket revoke"] = "revoke: {ticket: site}",
        ["fence"] = "fence: n1",
        ["fence disarm"] = "edit: property set fencing-disarmed=true",
        ["fence arm"] = "edit: property set fencing-disarmed=true, for: 1s",
        ["fence confirm"] = "fence-confirm: n1",
        ["node add"] = "add-node: n2",
        ["cluster invite"] = "add-node: n2",
        ["node remove"] = "remove-node: n2",
        ["cluster rotate-key"] = "rotate-key: n1",
        ["cluster cancel"] = "cancel-procedure: n1",
        ["config apply"] = "reconfigure: {token: 2s}",
        ["config rollback"] = "reconfigure: {token: 2s}, for: 1s",
    };

    private static readonly (string Why, string[] Commands)[] WithoutVerb =
    [
        ("It changes no running cluster.",
        [
            "demo", "rehearse", "simulate", "doctor", "import", "export", "status", "why", "query", "wait",
            "completion", "report", "quorum", "monitor", "alert test", "resource show",
            "node keygen", "node liveness", "resource trace", "constraint list", "property list", "ticket list",
            "fence history", "fence device list", "config check", "config show", "config diff", "config history",
            "state get", "state list", "state watch", "group list", "group report", "event topics", "election leader",
            "lock list", "lock explain", "lock deadlocks", "lock spaces", "transaction list", "transaction crash-test",
            "vote show", "history check", "agent list", "agent info", "agent validate", "agent link",
            "resource describe",
        ]),
        ("It drives an agent or device itself. To the cluster that is a fault, such as 'power-off', and no command.",
        [
            "resource debug-start", "agent test", "agent measure", "fence device measure", "fence storage serve",
            "fence storage ask",
        ]),
        ("It sets up, shows or removes machines, as the world of a scenario does itself.",
        [
            "cluster dev", "cluster dev power", "cluster init", "cluster join", "cluster destroy", "cluster status",
            "arbiter run", "arbiter status", "arbiter request", "arbiter admit", "arbiter remove", "quorum disk init",
        ]),
        ("It edits the file in the client. The cluster gets the request of 'config apply'.",
        [
            "constraint colocation", "constraint order", "fence device add", "fence device update",
            "fence device delete", "quorum update", "quorum device add", "quorum device remove", "quorum disk add",
            "quorum disk remove", "resource edit", "resource meta", "resource group add", "resource group remove",
            "resource clone", "resource promotable", "resource op add", "resource op remove",
        ]),
        ("Its only change is that of 'fence' with 'for'.", ["fence device test"]),
        ("It is a client. Scenarios have clients as workloads, whose checkers must know every request.",
        [
            "state set", "state add", "state remove", "group join", "group cat", "group send", "group bench",
            "event create", "event publish", "event read", "queue put", "queue work", "election run", "lock run",
            "lock mount", "lock purge", "barrier", "vote join", "vote propose", "mpi run", "mpi serve",
            "state hold", "semaphore run", "queue list", "queue remove", "queue retry",
        ]),
        ("It discards or overrules data of clients, by names that only a running workload knows.",
        [
            "event clear", "event forget", "event remove", "event unlink", "transaction resolve", "transaction force",
        ]),
    ];

    public static TheoryData<string> Commands => [.. Steps.Keys];

    [Fact]
    public void Each_command_has_a_verb_or_a_reason()
    {
        // These two build clusters of their own.
        var all = ProgramRun.Tree().Subcommands
            .Where(each => each.Name is not ("sim" or "real")).SelectMany(PathsOf).ToArray();
        string[] listed = [.. Steps.Keys, .. WithoutVerb.SelectMany(each => each.Commands)];
        Assert.Empty(all.Except(listed));
        Assert.Empty(listed.Except(all));
    }

    [Theory, MemberData(nameof(Commands))]
    public void Both_worlds_take_the_verb_of(string command)
    {
        var read = ScenarioReader.Read(
            $$$"""
            ocf: 1
            name: command
            cluster:
              nodes: [n1, n2, n3]
              fencing: [{id: pdu, agent: "sim:power-switch"}]
              resources: [{id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 1}}]
            steps: [{at: 5s, {{{Steps[command]}}} }]
            expect: {sometimes: [{that: running(vip)}]}
            """,
            "command.yaml");
        Assert.True(read.Value is not null, string.Join('\n', read.Diagnostics));

        // The lab has a fixed set of nodes and one key. LifeCycleTests gives these commands to real nodes. Nor
        // has it a PostgreSQL, for which there is PostgreSqlAgentTests.
        Assert.Equal(
            read.Value.Steps[0].Verb.Kind.Name is "add-node" or "remove-node" or "rotate-key" or "database"
                or "cancel-procedure",
            LabLimits.Of(read.Value).Any());
        Assert.Equal(Verdict.Held, Sim.ScenarioRunner.Run(read.Value, 1).Verdict);
    }

    private static IEnumerable<string> PathsOf(Command command)
    {
        var below = command.Subcommands.SelectMany(PathsOf).Select(path => $"{command.Name} {path}");
        return command.Action is null ? below : below.Append(command.Name);
    }
}
