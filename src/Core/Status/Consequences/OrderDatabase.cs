using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// An administrator's request to begin or cancel a database procedure. The answer is a <see cref="StateChanged"/> if
/// the request is committed, and a <see cref="Previewed"/> if there is nothing to commit. Once committed, the procedure
/// needs neither the client nor this node.
/// </summary>
[Wire(7, 15), Since(FeatureLevel.DatabaseProcedures)]
internal sealed partial record OrderDatabase(DatabaseOrder Order, bool IsDryRun = false) : PreviewRequest
{
    /// <summary>The line for the audit log; null for a request that is not audited, such as a dry run.</summary>
    internal override string? Audited
    {
        get
        {
            if (IsDryRun || Order.IsCheckOnly || Order.Reported != 0) return null;
            var printableName = string.Concat(Order.Resource.Where(it => !char.IsControl(it)));
            var detail = Order.Goal switch
            {
                { Task: DatabaseTask.Restore, UndoesRestore: false } goal => $" {goal.Moment()}",
                { Place: { } place } => $" {place.Version}",
                _ => "",
            };
            return $"database {Order.Goal?.Word ?? "cancel"} {printableName}" + detail;
        }
    }

    /// <summary>
    /// Returns the command to commit, or null if there is none. It is conditional on the revision of the database's
    /// record, so it cannot apply to a state other than the one it was checked against.
    /// </summary>
    internal ProgramCommand? Commit(ClusterConfiguration cluster)
    {
        if (IsDryRun || Judge(cluster) is not ({ Next: { } next }, var revision)) return null;
        var key = DatabaseKeys.Record(Order.Resource);
        var command = new StateCommand([new(key, revision)], [new(StateActionKind.Set, key, next.ToText())]);
        return new ProgramCommand(command, Call, Timeout);
    }

    /// <summary>Answers a request that commits nothing, with a refusal or with its consequences.</summary>
    internal override IReadOnlyList<ClientAnswer> Answer(ClusterConfiguration cluster)
    {
        if (ResourceIn(cluster) is null)
            return Previewed.Refusal(
                $"there is no database '{Order.Resource}' with the agent {DatabaseSettings.Agent}");
        if (Judge(cluster).Verdict is not { } verdict) return Previewed.Of(steps: null);
        if (verdict.Refusal != "")
            return [new Previewed(OperatorOutcome.Done, Why: "", Steps: []) { Objection = verdict.Refusal }];
        return Previewed.Of(steps: [], verdict.Consequences, isSoAlready: verdict.Consequences.Count == 0);
    }

    private Resource? ResourceIn(ClusterConfiguration cluster) =>
        cluster.Resources.FirstOrDefault(each => each.IsDatabase && each.Id == Order.Resource);

    /// <summary>
    /// Checks the order against the database's record, and returns the verdict with the revision of that record. The
    /// verdict is null if this node cannot plan, or the database does not exist.
    /// </summary>
    private (OrderVerdict? Verdict, ulong Revision) Judge(ClusterConfiguration cluster)
    {
        if (Now is not { } now || ResourceIn(cluster) is not { } resource) return (null, 0);
        // A goal with a target needs a later protocol level than other procedures.
        var level = Order.Goal?.Target is null ? FeatureLevel.DatabaseProcedures : FeatureLevel.VerifiedRestores;
        if ((Manager as IPlanningManager)?.View.Current?.Level < level)
            return (OrderVerdict.Refused(OperatorCommands.TooNew), 0);
        var copies = DatabaseCopies.Of(resource, now, node => now.Table[node, resource.Index].State);
        return (new DatabaseOrderCheck(now, Manager.Decisions, copies, Order).Judge(), copies.State.Revision);
    }
}
