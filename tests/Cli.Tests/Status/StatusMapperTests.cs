using Ocf.Real;

namespace Ocf.Tests;

/// <summary>A status in JSON lines, for the rules of configuration changes.</summary>
internal static class StatusMapperTests
{
    internal static readonly NodeStatus Coordinator = new(
        NodeStatus.CurrentFormat,
        "demo",
        "alice",
        [new ConfiguredNode("alice", 0), new ConfiguredNode("bob", 1), new ConfiguredNode("carol", 5)],
        3,
        60_000,
        new ViewStatus(7, "alice", [new MemberStatus("alice", 3, 1), new MemberStatus("bob", 1, 7)], [7, 7, 4], 2),
        true,
        true,
        false,
        true,
        ["bob"],
        new FencingStatus([], ["carol"], "lost", [new FencingEntryStatus(
            "carol", "alice", "bob", "pdu", 1, "failed", "the device said no")]),
        [
            new LocalResourceStatus("vip", "", "ocf:heartbeat:IPaddr2", "alice", "stopped", 0, ""),
            new LocalResourceStatus("vip", "", "ocf:heartbeat:IPaddr2", "bob", "started", 0, ""),
            new LocalResourceStatus("db", "", "ocf:heartbeat:pgsql", "alice", "stopfailed", 2, "stop: exit code 1"),
            new LocalResourceStatus("db", "", "ocf:heartbeat:pgsql", "bob", "stopped", 0, ""),
        ],
        [new GroupStatus("vip", false, ""), new GroupStatus("db", true, "alice could not stop it")],
        [],
        new NodeCounters(0, 0, 0, 0, 0, 0, 0, false, new Dictionary<string, long>()));
}
