using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The facts about resources that a scenario's conditions can use. A fact is null where it cannot be known.
/// </summary>
internal static class ResourceFacts
{
    public static IReadOnlyList<Fact> All { get; } =
    [
        .. LiveFacts.Resources,
        Fact.OfResources(
            "served", "served(app): its clients are served, by the measure of downtime_seconds", IsServed),
        Fact.OfResources(
            "previous_owner", "previous_owner(vip): the node that ran it before", GetPreviousOwners),
        Fact.OfResources(
            "takeover", "takeover(vip): it is being recovered from a node that did not stop it", IsTakenOver),
        Fact.OfResources(
            "missed_news",
            "missed_news(db): how many changes of its instances another one was not told of in time (notify)",
            CountMissedNotifications),
        Fact.OfResources(
            "outdated",
            "outdated(vip): on how many nodes it runs without a parameter that has changed",
            CountOutdatedInstances),
        CreateDatabaseFact("writable", "on how many nodes it acknowledges writes", each => each.Acknowledging.Count),
        CreateDatabaseFact(
            "streaming", "how many of its standbys have caught up with a primary", each => each.Streaming.Count),
        CreateDatabaseFact(
            "repairing", "how many of its copies are being rewound or copied", each => each.Repairing.Count),
        CreateDatabaseFact(
            "finished", "how many of its procedures have ended well", each => each.CompletedProcedureCount),
    ];

    /// <summary>
    /// Creates a fact that counts something about a PostgreSQL resource. It has no value for other resources.
    /// </summary>
    private static Fact CreateDatabaseFact(string name, string meaning, Func<IDatabaseTruth, int> count)
    {
        return Fact.OfResources(name, $"{name}(db): {meaning} (ocf:ocf:postgresql)", Count);

        int? Count(IFacts facts, int[] resources) =>
            (facts as IServiceTruth)?.FindDatabase(resources[0]) is { } database ? count(database) : null;
    }

    /// <summary>
    /// Returns whether the resources serve their clients. A member of a resource group stands for the whole group.
    /// </summary>
    private static bool? IsServed(IFacts facts, int[] resources)
    {
        if (facts is not ITruth truth) return null;
        var cluster = truth.Cluster;
        return resources.Select(each => cluster.Groups[cluster.FindGroupWith(cluster.Resources[each].Id)])
            .All(group => truth.Availability.IsServed(ClientService.GetServiceId(group)));
    }

    private static NodeSet? GetPreviousOwners(IFacts facts, int[] resources)
    {
        var nodes = NodeSet.Empty;
        foreach (var resource in resources)
            if (facts.PreviousOwner(resource) is { } node)
                nodes += node;
        return nodes;
    }

    private static bool? IsTakenOver(IFacts facts, int[] resources)
    {
        foreach (var resource in resources)
            if (facts.TakeoverNow(resource))
                return true;
        return false;
    }

    private static int? CountMissedNotifications(IFacts facts, int[] resources) =>
        facts is IExactTruth exact ? resources.Sum(exact.MissedNews) : null;

    private static int? CountOutdatedInstances(IFacts facts, int[] resources)
    {
        if (facts is IExactTruth exact) return resources.Sum(exact.Outdated);
        if (facts is ITruth truth) return resources.Sum(each => truth.OutdatedOn(each).Count);
        return null;
    }
}
