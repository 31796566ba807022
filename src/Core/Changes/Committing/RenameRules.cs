using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// Handles a change that renames resources or resource groups: carries the promotion scores and operator commands in
/// the replicated state over to the new ids, and objects to what would be lost.
/// </summary>
internal sealed class RenameRules(ChangeContext context, ClusterConfiguration next)
{
    // For each group id that ends, the group that inherits its operator commands.
    private readonly Heir[] _heirs = Regrouping.HeirsBetween(context.Configuration, next);

    // The promotable resources that are renamed, each with its new id.
    private readonly (Resource Resource, string To)[] _promotable =
    [
        .. from each in Renames.Between(context.Configuration.Resources, next.Resources)
        let resource = context.Configuration.Resources[context.Configuration.FindResource(each.Key)]
        where resource.IsPromotable
        select (resource, each.Value),
    ];

    /// <summary>The entries of all attributes; null until they are read.</summary>
    public IReadOnlyList<ClusterEntry>? Attributes { get; set; }

    /// <summary>Whether the attributes must still be read, for the promotion scores and bans in them.</summary>
    public bool NeedsAttributes =>
        Attributes is null && _heirs.Length > 0 && next.Groups.Any(each => each.IsPromotable);

    public IEnumerable<Objection> Judge()
    {
        foreach (var (resource, to) in _promotable.Where(each => each.Resource.IsDatabase))
            yield return new Objection(
                $"as '{to}' the database '{resource.Id}' would lose the record of which copy has all commits; "
                + "keep its id",
                CanBeForced: true);
        foreach (var entry in Attributes ?? [])
            if (AttributeName.Of(entry.Key) is { Scope: PromotionBan.Scope } ban && next.FindGroup(ban.Owner) < 0
                && _heirs.Any(each => each.From == ban.Owner))
                yield return new Objection(
                    $"'{ban.Name}' keeps an outdated replica of '{ban.Owner}' from its promotion, and would end with "
                    + "that id; wait until the replica has caught up", CanBeForced: true);
        // Below this protocol level commands are not passed on, so object if any command concerns a renamed group.
        if (context is not { Level: < FeatureLevel.Renames, Decisions: { } logged }) yield break;
        if (DecisionLog.Read(logged) is not { } state) yield break;
        if (Array.Find(_heirs, each => Regrouping.Pass(state, [each]) != state) is { From: { } lost })
            yield return new Objection(
                $"the commands about '{lost}' would end with this change; first upgrade all nodes", CanBeForced: true);
    }

    /// <summary>
    /// Returns the commands to write before the revision. They do no harm if the revision is never committed.
    /// </summary>
    public IEnumerable<StateCommand> Preparations(ulong revision)
    {
        // Copy the promotion scores. An agent may set its score only at start, and a primary without one would be
        // demoted.
        foreach (var (resource, to) in _promotable)
        foreach (var node in next.Names)
        foreach (var (old, now) in PromotionScores.NamesOf(node, resource.Id).Zip(PromotionScores.NamesOf(node, to)))
        {
            var source = Find(old);
            if (source.Value == Find(now).Value) continue;
            var kind = source.Value is null ? StateActionKind.Remove : StateActionKind.Set;
            yield return new StateCommand([new(old.Key, source.Revision)], [new(kind, now.Key, source.Value ?? "")]);
        }

        if (context.Level < FeatureLevel.Renames) yield break;
        foreach (var (part, heirs) in _heirs.Chunk(Regrouping.MaxHeirs).Index())
            yield return StateCommand.Of(DecisionLog.WriteOf(new(revision, Regrouping.HashOf(next), heirs), part));
    }

    private ClusterEntry Find(AttributeName name) => (Attributes ?? []).FirstOrDefault(each => each.Key == name.Key);
}
