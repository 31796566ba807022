namespace Ocf.Scenarios;

/// <summary>Declares the swarm features, coverage probes and facts about machines and their daemons.</summary>
public static class HostingTestbed
{
    public static TestbedSlice Slice { get; } = new("hosting")
    {
        Features = [.. HostingFeatures.All, .. LocalFaultFeatures.All],
        Probes = HostingProbes.All,
        Facts =
        [
            // Each fact has its name in conditions, its help text for users, and a function that evaluates it. The
            // function returns null if the fact is unknown, as a simulator-only fact (IExactTruth) is in the lab.
            Fact.OfNode("up", "up(alice): its cluster process lives", static (facts, node) => facts.IsUp(node)),
            Fact.OfNode(
                "down", "down(alice): its cluster process does not live", static (facts, node) => !facts.IsUp(node)),
            Fact.OfNode("powered", "powered(alice): it has power", static (facts, node) => facts.HasPower(node)),
            Fact.OfNode(
                "hampered",
                "hampered(alice): its cluster process lives, but hangs or is slow, or its disk is late",
                static (facts, node) => facts is ITruth truth ? truth.IsUp(node) && !truth.IsWell(node) : null),
            // The largest number of answers that are queued for any one client, because it has not read them.
            Fact.OfNode(
                "unread",
                "unread(alice): how many answers the node keeps for the client that reads least; simulated nodes only",
                static (facts, node) => (facts as IExactTruth)?.UnreadOn(node)),
            Fact.OfNode(
                "losses",
                "losses(alice): how many calls of clients on it ended because they did not read; simulated nodes only",
                static (facts, node) => (facts as IExactTruth)?.LossesOn(node)),
            Fact.OfNode(
                "ousted",
                "ousted(alice): how often a client on it lost its connection, lock or session; simulated nodes only",
                static (facts, node) => (facts as IExactTruth)?.OustedOn(node)),
            // The number of the last configuration revision that the node has applied.
            Fact.OfNode(
                "change",
                "change(alice): the last change of the configuration that it took up; simulated nodes only",
                static (facts, node) => (facts as IExactTruth)?.ChangeOn(node)),
        ],
    };
}
