using System.Collections.Immutable;

namespace Ocf.Tests.Operator;

internal readonly record struct Instance(string Service, string Node, bool IsPromoted = false)
{
    public override string ToString() => $"{(IsPromoted ? "promoted " : "")}{Service} on {Node}";
}

/// <summary>What runs where. A subject is a service of <c>cluster.yaml</c>, or its group.</summary>
internal sealed class Services(ImmutableHashSet<Instance> all)
{
    public const string Group = "site";
    public const string Clone = "db";

    /// <summary>The one that commands create and delete.</summary>
    public const string Extra = "extra";

    public static readonly string[] Subjects = [Group, "disk", "web", "vip", "mail", Clone, Extra];

    public static Services None { get; } = new([]);

    public ImmutableHashSet<Instance> All => all;

    private IEnumerable<string> Roles => all.Select(each => $"{each with { Node = "" }}").Order();

    /// <summary>A rename adds a 2 to the id, or takes it away.</summary>
    public static string SubjectOf(string id) => id.TrimEnd('2');

    public static string GroupOf(string subject) => subject is "disk" or "web" ? Group : subject;

    public static bool Covers(string subject, string service) => subject == service || subject == GroupOf(service);

    public IEnumerable<Instance> Of(string subject) => all.Where(each => Covers(subject, each.Service));

    /// <summary>The instances of which there may be only one.</summary>
    public IEnumerable<Instance> Serving(string subject) =>
        Of(subject).Where(each => each.IsPromoted || each.Service != Clone);

    /// <summary>Which of several equal nodes gets a service depends on which agent answers first.</summary>
    public bool ServesAs(Services other) => Roles.SequenceEqual(other.Roles);

    public Services After(IEnumerable<Act> acts) => acts.Aggregate(this, (now, act) => now.After(act));

    public Services After(Act act)
    {
        var (plain, promoted) = (new Instance(act.Service, act.Node), new Instance(act.Service, act.Node, true));
        return new(act.Action switch
        {
            "start" or "demote" => all.Remove(promoted).Add(plain),
            "promote" => all.Remove(plain).Add(promoted),
            "stop" or "kill" => all.Remove(plain).Remove(promoted),
            _ when act.CutsPower => all.Except(all.Where(each => each.Node == act.Node)),
            _ => all,
        });
    }

    public override string ToString() => $"[{string.Join(", ", all.Select(each => $"{each}").Order())}]";
}
