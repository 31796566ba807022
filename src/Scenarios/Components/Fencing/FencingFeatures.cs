using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>The kinds of fencing of the one swarm. A run without any of them keeps its drawn power switches.</summary>
internal static class FencingFeatures
{
    private static readonly Feature[] Kinds =
    [
        new("no fencing", 20, draft =>
        {
            // No resource is safe in such a cluster. It serves clients alone.
            draft.SetProperty("stop-all-resources", "true");
            draft.SetProperty("fencing-enabled", "false");
            draft.SetProperty("startup-fencing", "false");
        })
        {
            Fits = draft => !draft.HasAllObjects,
            Excludes = ["on-fail", "a ticket", "no-quorum-policy", "remote nodes"],
        },
        new("storage fencing", 8, draft => Use(draft, "id: san, agent: fence_scsi")),
        new("network fencing", 16, draft => Use(draft, "id: port, agent: fence_ifmib, cuts: network")),
        new("a poison pill", 8, draft => Use(draft, $"id: pill, agent: fence_poison_pill, timeout: {Timeout(draft)}"))
        {
            Fits = draft => !draft.HasRemotes,
            Excludes = ["remote nodes"],
        },
        new("watchdogs", 4, draft => Use(draft, $"id: dog, agent: fence_watchdog, timeout: {Timeout(draft)}"))
        {
            Fits = draft => !draft.IsPair && !draft.HasRemotes,
            Excludes = ["a pair", "remote nodes"],
        },
        new("fencing levels", 8, draft =>
        {
            Use(draft, [.. "board left right".Split().Select(id => $"id: {id}, agent: 'sim:power-switch'")]);
            draft.Set("fencing-topology", "{all: [board, [left, right]]}");
        }),
        new("a fenced path", 16, draft =>
        {
            draft.Add("resources", "id: share, agent: 'ocf:heartbeat:Dummy', meta: {requires: unfencing}");
            Use(draft, "id: export, agent: 'sim:storage', resources: [share]", "id: san, agent: 'sim:storage'");
            draft.Set("fencing-topology", "{all: [[export, san]]}");
        }),
        new("fencing by reboot", 3, draft =>
        {
            draft.SetOnEach("fencing", "action", "reboot");
            var requires = draft.OneOf("network", "fencing");
            draft.Add("resources", $"id: strict, agent: 'ocf:heartbeat:Dummy', meta: {{requires: {requires}}}");
        }),
        new("unreliable switches", 8, draft =>
        {
            draft.SetOnEach("fencing", "status-takes", "100ms..1s");
            draft.SetOnEach("fencing", "fails", "20%");
        })
        {
            // The retry of one node could meet the first attempt of the other.
            Fits = draft => !draft.IsPair,
            Excludes = ["a pair"],
        },
    ];

    public static IReadOnlyList<Feature> All { get; } =
    [
        .. Kinds.Select(kind => kind with { Excludes = [.. kind.Excludes, .. Kinds.Select(each => each.Name)] }),
        Feature.Property("priority-fencing-delay", 12, "10s"),
    ];

    /// <summary>Long enough for the token of the cluster, and for the longest that a change of it draws.</summary>
    private static string Timeout(Draft draft) =>
        $"{WatchdogTimes.LeastTokens * (draft.Get("timing", "token") == "5s" ? 5 : 2)}s";

    private static void Use(Draft draft, params string[] devices)
    {
        draft.Set("fencing", "[]");
        foreach (var device in devices) draft.Add("fencing", device);
        if (draft.IsPair) draft.SetOnEach("fencing", "delay", $"{{{draft.OneOf(draft.Members)}: 6s}}");
    }
}
