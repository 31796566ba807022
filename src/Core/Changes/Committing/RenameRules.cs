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
    // Each entry names an id that the change removes (From), and the id that inherits its operator commands (To).
    private readonly Heir[] _groupSuccessors = Regrouping.ComputeHeirs(context.Configuration, next);

    // The promotable resources that are renamed, each with its new id.
    private readonly (Resource Resource, string To)[] _renamedPromotables =
    [
        .. from each in RenameDetector.FindRenames(context.Configuration.Resources, next.Resources)
        let resource = context.Configuration.Resources[context.Configuration.FindResource(each.Key)]
        where resource.IsPromotable
        select (resource, each.Value),
    ];

    /// <summary>
    /// All node attributes in the replicated state. Null until <c>ChangeAttempt</c> has read them, which it does if
    /// <see cref="NeedsAttributes"/> is true.
    /// </summary>
    public IReadOnlyList<ClusterEntry>? Attributes { get; set; }

    /// <summary>Whether the attributes must still be read, for the promotion scores and bans in them.</summary>
    public bool NeedsAttributes =>
        Attributes is null && _groupSuccessors.Length > 0 && next.Groups.Any(each => each.IsPromotable);

    public IEnumerable<Objection> FindObjections()
    {
        foreach (var (resource, newId) in _renamedPromotables.Where(each => each.Resource.IsDatabase))
            yield return new Objection(
                $"as '{newId}' the database '{resource.Id}' would lose the record of which copy has all commits; "
                + "keep its id",
                CanBeForced: true);
        // A promotion ban is an attribute that keeps an outdated replica from being promoted. It is stored under the
        // id of its group (Owner), and is not carried over to a new id.
        foreach (var entry in Attributes ?? [])
            if (AttributeName.Of(entry.Key) is { Scope: PromotionBan.Scope } ban && next.FindGroup(ban.Owner) < 0
                && _groupSuccessors.Any(each => each.From == ban.Owner))
                yield return new Objection(
                    $"'{ban.Name}' keeps an outdated replica of '{ban.Owner}' from its promotion, and would end with "
                    + "that id; wait until the replica has caught up", CanBeForced: true);
        // From the protocol level Renames on, operator commands are carried over to the new ids. Below that level they
        // would be lost, so object if any command concerns a renamed group. Decisions is the log of those commands.
        if (context is not { Level: < FeatureLevel.Renames, Decisions: { } loggedCommands }) yield break;
        if (OperatorStateLog.ReadState(loggedCommands) is not { } state) yield break;
        // InheritCommands changes the state only if some command concerns the old group.
        var successorWithCommands =
            Array.Find(_groupSuccessors, each => Regrouping.InheritCommands(state, [each]) != state);
        if (successorWithCommands is { From: { } oldGroupId })
            yield return new Objection(
                $"the commands about '{oldGroupId}' would end with this change; first upgrade all nodes",
                CanBeForced: true);
    }

    /// <summary>
    /// Returns the writes to the replicated state that must precede the commit of the new configuration, whose number
    /// is <paramref name="revision"/>. They do no harm if that configuration is never committed.
    /// </summary>
    public IEnumerable<StateCommand> GetPreparatoryCommands(ulong revision)
    {
        // Copy the promotion scores. An agent may set its score only at start, and a primary without one would be
        // demoted.
        foreach (var (resource, newId) in _renamedPromotables)
        foreach (var node in next.Names)
        foreach (var (oldName, newName) in PromotionScores.GetAttributeNames(node, resource.Id)
            .Zip(PromotionScores.GetAttributeNames(node, newId)))
        {
            var source = FindAttributeEntry(oldName);
            if (source.Value == FindAttributeEntry(newName).Value) continue;
            var kind = source.Value is null ? StateActionKind.Remove : StateActionKind.Set;
            // Write the new attribute on condition that the old one is still at the revision that was read.
            yield return new StateCommand(
                [new(oldName.Key, source.Revision)], [new(kind, newName.Key, source.Value ?? "")]);
        }

        if (context.Level < FeatureLevel.Renames) yield break;
        // Record which groups inherit operator commands, in as many parts as the size limit of one write demands.
        foreach (var (part, successors) in _groupSuccessors.Chunk(Regrouping.MaxHeirs).Index())
            yield return StateCommand.Of(
                OperatorStateLog.BuildRegroupingWrite(new(revision, Regrouping.ComputeIdHash(next), successors), part));
    }

    /// <summary>Returns the attribute's entry. If there is none, the result has a null value.</summary>
    private ClusterEntry FindAttributeEntry(AttributeName name) =>
        (Attributes ?? []).FirstOrDefault(each => each.Key == name.Key);
}
