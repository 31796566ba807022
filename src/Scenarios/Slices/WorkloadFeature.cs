namespace Ocf.Scenarios;

/// <summary>Every workload of a slice is a feature of the one swarm.</summary>
internal static class WorkloadFeature
{
    public static Feature Of(WorkloadKind kind) => new($"workload {kind.Name}", 8, draft =>
    {
        var (id, more) = ($"drawn-{kind.Name}", kind.Command is null ? $", keys: {draft.OneOf("1", "2")}" : "");
        if (kind.UsesResource)
        {
            // The clients of a service need it running. Commands are about a resource that they cannot disturb.
            var role = kind.HasHistory ? "Started" : "Stopped";
            draft.Add("resources", $"id: {id}, agent: 'ocf:heartbeat:Dummy', meta: {{target-role: {role}}}");
            more += $", via: {id}";
        }

        draft.AddWorkload(
            $"id: {id}, kind: {kind.Name}, clients: {draft.OneOf("2", "3", "5")}, "
            + $"think: 'exp({draft.OneOf("500ms", "1s", "2s")})', from: 1s, until: {Draft.End}{more}");
        if (kind.HasHistory) draft.AddClaim("history", $"id: {id}, workload: {id}, check: linearizable, per: key");
    })
    {
        // Each plays the same stores and the one superior, and would recover the transactions of the other.
        Excludes = kind == WorkloadKind.Transactions ? ["workload group-transactions"] : [],
    };
}
