using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// An administrator's request to begin or cancel a database procedure, such as a restore or an upgrade. The answer is a
/// <see cref="StateChanged"/> if the request is committed, and a <see cref="Previewed"/> if there is nothing to commit.
/// Once committed, the procedure needs neither the client nor this node.
/// </summary>
/// <remarks>
/// Each database has a record in the replicated state, which holds its current procedure. The node checks the order
/// against that record and against its planner's snapshot of the cluster. A node without such a snapshot "cannot plan".
/// <c>Order.Goal</c> describes the procedure to begin, and is null for a cancellation.
/// </remarks>
[Wire(7, 15), Since(FeatureLevel.DatabaseProcedures)]
internal sealed partial record OrderDatabase(DatabaseOrder Order, bool IsDryRun = false) : PreviewRequest
{
    /// <summary>The line for the audit log; null for a request that is not audited, such as a dry run.</summary>
    internal override string? AuditText
    {
        get
        {
            // Reported is the id of a restore whose outcome the client has shown. Such an order requests nothing else.
            var isAcknowledgement = Order.Reported != 0;
            if (IsDryRun || Order.IsCheckOnly || isAcknowledgement) return null;
            var printableName = string.Concat(Order.Resource.Where(character => !char.IsControl(character)));
            var detail = Order.Goal switch
            {
                // A restore names its target. An upgrade or its undo names the version to run, which is in Place.
                { Task: DatabaseTask.Restore, UndoesRestore: false } goal => $" {goal.FormatRestoreTarget()}",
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
    internal ProgramCommand? CreateCommand(ClusterConfiguration cluster)
    {
        if (IsDryRun) return null;
        var (verdict, revision) = CheckOrder(cluster);
        // Next is the database's new record, which begins or cancels the procedure. Without one nothing changes.
        if (verdict?.Next is not { } nextRecord) return null;
        var key = DatabaseKeys.GetRecordKey(Order.Resource);
        var command = new StateCommand([new(key, revision)], [new(StateActionKind.Set, key, nextRecord.ToText())]);
        return new ProgramCommand(command, Call, Timeout);
    }

    /// <summary>Answers a request that commits nothing, with a refusal or with its consequences.</summary>
    internal override IReadOnlyList<ClientAnswer> Answer(ClusterConfiguration cluster)
    {
        if (FindDatabase(cluster) is null)
            return Previewed.CreateRefusal(
                $"there is no database '{Order.Resource}' with the agent {DatabaseSettings.Agent}");
        // Null steps tell the client that this node cannot plan.
        if (CheckOrder(cluster).Verdict is not { } verdict) return Previewed.CreateParts(steps: null);

        // The outcome Done only says that the check has run. The refusal is in Objection.
        if (verdict.Refusal != "")
            return [new Previewed(OperatorOutcome.Done, Why: "", Steps: []) { Objection = verdict.Refusal }];
        return Previewed.CreateParts(steps: [], verdict.Consequences, changesNothing: verdict.Consequences.Count == 0);
    }

    private Resource? FindDatabase(ClusterConfiguration cluster) =>
        cluster.Resources.FirstOrDefault(each => each.IsDatabase && each.Id == Order.Resource);

    /// <summary>
    /// Checks the order against the database's record, and returns the verdict with the revision of that record. The
    /// verdict is null if this node cannot plan, or the database does not exist.
    /// </summary>
    private (DatabaseCommandResult? Verdict, ulong Revision) CheckOrder(ClusterConfiguration cluster)
    {
        if (CurrentSituation is not { } situation || FindDatabase(cluster) is not { } resource) return (null, 0);
        // A restore to a Target, such as an LSN or a restore point, needs a later protocol level than other procedures.
        var requiredLevel =
            Order.Goal?.Target is null ? FeatureLevel.DatabaseProcedures : FeatureLevel.VerifiedRestores;
        if ((Manager as IPlanningManager)?.View.Current?.Level < requiredLevel)
            return (DatabaseCommandResult.Refused(OperatorCommandForwarder.TooNewMessage), 0);
        var copies = DatabaseCopies.Create(resource, situation, node => situation.Table[node, resource.Index].State);
        var verdict = new DatabaseCommandValidator(situation, Manager.Decisions, copies, Order).Validate();
        return (verdict, copies.State.Revision);
    }
}
