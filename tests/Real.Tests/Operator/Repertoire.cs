using static Ocf.Tests.Operator.HoldKind;

namespace Ocf.Tests.Operator;

/// <summary>The commands that the operator types, with their arguments and what they promise.</summary>
internal static class Repertoire
{
    /// <summary>Those by which <see cref="Session"/> starts a machine, or adds one.</summary>
    public static readonly string[] OfMachines =
        ["node keygen", "node run", "node add", "cluster invite", "cluster join"];

    private static readonly Row[] Resources =
    [
        new("resource disable", 5, it => new(it.Id) { Sets = new(Disable, it.Subject) }),
        new("resource enable", 3, it => new(it.Id)
        {
            Ends = hold => hold == new Hold(Disable, it.Subject), Promise = end => end.Now.Of(it.Subject).Any(),
        }, Disable),
        new("resource unmanage", 3, it => new(it.GroupId) { Sets = new(Unmanage, it.Group) }),
        new("resource manage", 2, it => new(it.GroupId)
        {
            Ends = hold => hold == new Hold(Unmanage, it.Group), FallsShortUnder = hold => hold.Freezes,
        }, Unmanage),
        new("resource ban", 3, it => new($"{it.GroupId} {it.Node}") { Sets = new(Ban, it.Group, it.Node) }),
        new("resource unmove", 2, it => new(it.GroupId)
        {
            Ends = hold => hold.Kind == Ban && hold.Subject == it.Group,
        }, Ban),
        new("resource move", 4, it => new($"{it.GroupId} {it.Node}")
        {
            Loosens = hold => hold == new Hold(Ban, it.Group, it.Node),
            Promise = end => end.Now.Serving(it.Group).Any(each => each.Node == it.Node),
        }),
        new("resource switchover", 2, Promote),
        new("resource force-promote", 1, Promote),
        new("resource restart", 3, it => new(it.Id)
        {
            Promise = end => end.Acts.Any(act => act.Action == "start" && Services.Covers(it.Subject, act.Service)),
        }),
        new("resource reload", 1, it => new(it.Id)),
        new("resource cleanup", 1, it => new(it.OneOf(it.Id, ""))),
        new("resource refresh", 1, it => new(it.OneOf(it.Id, ""))),
        new("ticket revoke", 1, _ => new("geo") { Sets = new(Revoke, "mail"), Settles = false }),
        new("ticket standby", 1, _ => new("geo") { Sets = new(Revoke, "mail"), Settles = false }),
        new("ticket grant", 1, _ => new("geo") { Ends = hold => hold.Kind == Revoke, Settles = false }, Revoke),
    ];

    private static readonly Row[] Edits =
    [
        new("resource create", 2, it =>
            Writes($"{it.IdOf(Services.Extra)} ocf:test:service name=extra version=first", "name: extra")),
        new("resource delete", 2, it => new(it.IdOf(Services.Extra))
        {
            Ends = IsOfExtra, Promise = end => !end.File.Contains("name: extra"),
        }),
        new("resource rename", 4, it => Writes($"{it.Id} {it.NewId}", $"id: {it.NewId}") with { Renames = it.Group }),
        new("resource update", 3, it =>
            Updates(it.Primitive, it.OneOf("version", "level"), $"v{it.FuzzRandom.Below(3)}")),
        new("resource meta", 1, it => Updates(it.Primitive, "migration-threshold", it.OneOf("3", "5"))),
        new("resource edit", 1, it => new(it.Id)),
        new("constraint add", 2, it => new(Constraint(it))),
        new("constraint remove", 2, it => new(Constraint(it))),
        new("constraint location", 1, it => new($"{it.IdOf("vip")} {it.OneOf("prefers", "avoids")} {it.Node}")),
        new("constraint colocation", 1, it => new($"add {it.IdOf("vip")} with {it.IdOf(Services.Group)}")),
        new("constraint order", 1, it => new($"promote {it.IdOf(Services.Clone)} then start {it.IdOf("vip")}")),
        new("property set", 1, it => Updates("", "resource-stickiness", it.OneOf("1", "100"))),
        new("property set", 2, _ => new("maintenance-mode=true") { Sets = new(MaintenanceMode) }),
        new("property set", 0, _ => new("maintenance-mode=") { Ends = Is(MaintenanceMode) }, MaintenanceMode),
        new("property set", 1, _ => new("stop-all-resources=true") { Sets = new(StopAll) }),
        new("property set", 0, _ => new("stop-all-resources=") { Ends = Is(StopAll) }, StopAll),
        new("config apply", 6, it => OldFile(it, it.OneOf("kept.yaml", "kept.yaml", "shown.yaml"))),
        new("config rollback", 3, it => OldFile(it, $"{1 + it.FuzzRandom.Below((int)it.Status.Details.Revision + 1)}")),
        new("fence device add", 1, _ => Writes("spare fence_test --fence-agents fence", "id: spare")),
        new("fence device update", 1, it => new($"pdu pcmk_off_timeout={it.OneOf("70", "80")} --fence-agents fence")),
        new("fence device delete", 1, _ => new("spare") { Promise = end => !end.File.Contains("id: spare") }),
        new("fence disarm", 2, _ => new() { Sets = new(Disarm) }),
        new("fence arm", 1, _ => new() { Ends = Is(Disarm) }, Disarm),
        new("quorum update", 1, it => new($"wait-for-all={it.OneOf("true", "")}")),
        new("node votes", 1, it => new($"{it.Node} {it.OneOf("1", "1", "2")}")),
        new("cluster rotate-key", 2, _ => new()),
    ];

    private static readonly Row[] Nodes =
    [
        new("node standby", 4, it => new(it.Node) { Sets = new(Standby, Node: it.Node) }),
        new("node unstandby", 1, it => new(it.Node)
        {
            Ends = Is(Standby, it.Node), FallsShortUnder = Is(HoldKind.Lock, it.Node),
        }, Standby),
        new("node maintenance", 2, it => new(it.Node) { Sets = new(Maintenance, Node: it.Node) }),
        new("node unmaintenance", 1, it => new(it.Node)
        {
            Ends = Is(Maintenance, it.Node), FallsShortUnder = hold => hold.Freezes,
        }, Maintenance),
        new("node lock", 1, it => new(it.Node) { Sets = new(HoldKind.Lock, Node: it.Node), Settles = false }),
        new("node unlock", 1, it => new(it.Node) { Ends = Is(HoldKind.Lock, it.Node) }, HoldKind.Lock),
        new("node attribute", 1, it => new($"drained yes --node {it.Node}")
        {
            Sets = new(Drain, "vip", it.Node), Settles = false,
        }),
        new("node attribute", 0, it => new($"drained --remove --node {it.Node}")
        {
            Ends = Is(Drain, it.Node), Settles = false,
        }, Drain),
        new("node leave", 3, it => new(it.Node) { Settles = false }),
        new("node remove", 3, it => new(it.Node) { Promise = end => !end.File.Contains($" {it.Node}: {{") }),
        new("cluster destroy", 1, it => it is { AreAllUp: true, Status.Nodes.Count: > 1 }
            ? new($"--yes --node {it.Terminal} $(paths {it.Terminal})")
            {
                Promise = end => end.File == "", Settles = false, IsExclusive = true,
            }
            : null),
        new("cluster stop", 1, _ => new("--all") { Settles = false }),
        new("fence", 1, it => it.Node == it.Terminal ? null : Fence(it.Node)),
        new("fence confirm", 1, it =>
            it.Status.Nodes.Any(each => each.IsDetached) ? null : new(it.Node) { Settles = false, IsExclusive = true }),
    ];

    private static readonly Row[] Rows = [.. Resources, .. Edits, .. Nodes];

    private static readonly Row[] ByWeight = [.. Rows.SelectMany(row => Enumerable.Repeat(row, row.Weight))];

    public static IEnumerable<string> Commands => Rows.Select(row => row.Command).Concat(OfMachines).Distinct();

    public static Entry Draw(Scene scene)
    {
        while (true)
            if (scene.FuzzRandom.Pick(ByWeight).EntryIn(scene) is { } entry)
                return entry;
    }

    public static Entry Undo(Hold hold, Scene scene) =>
        Rows.Single(row => row.Undoes == hold.Kind).EntryIn(scene with { Subject = hold.Subject, Node = hold.Node })
        ?? throw new InvalidOperationException($"nothing ends {hold}");

    public static Entry Fence(string node) => new(node)
    {
        Command = "fence", Fences = node, Settles = false, Promise = end => end.Now.All.All(each => each.Node != node),
    };

    private static Func<Hold, bool> Is(HoldKind kind, string node = "") =>
        hold => (hold.Kind, hold.Node) == (kind, node);

    private static bool IsOfExtra(Hold hold) => hold.Subject == Services.Extra;

    private static Entry Writes(string arguments, string text) =>
        new(arguments) { Promise = end => end.File.Contains(text) };

    private static Entry Updates(string id, string key, string value) =>
        Writes($"{id} {key}={value}".TrimStart(), $"{key}: {value}");

    /// <summary>Another id with other parameters is another resource, and commands end with the deleted one.</summary>
    private static Entry OldFile(Scene it, string which) => new(which)
    {
        Loosens = hold => IsOfExtra(hold) || it.Renamed.Contains(Services.GroupOf(hold.Subject)), Settles = false,
    };

    private static Entry Promote(Scene it) => new($"{it.IdOf(Services.Clone)} {it.Node}")
    {
        Promise = end => end.Now.All.Contains(new(Services.Clone, it.Node, IsPromoted: true)),
    };

    /// <summary>Only the address depends on another service, so all others can run in the end.</summary>
    private static string Constraint(Scene it) => it.OneOf(
        $"colocation {it.IdOf("vip")} with {it.IdOf(Services.Group)}",
        $"order {it.IdOf(Services.Group)} then {it.IdOf("vip")}",
        $"location {it.IdOf("vip")} avoids {it.Node}");

    /// <param name="Make">Null where a careful operator would not give the command.</param>
    /// <param name="Undoes">The kind of hold that the operator ends by it.</param>
    private sealed record Row(string Command, int Weight, Func<Scene, Entry?> Make, HoldKind? Undoes = null)
    {
        public Entry? EntryIn(Scene scene) => Make(scene) is { } entry ? entry with { Command = Command } : null;
    }
}
