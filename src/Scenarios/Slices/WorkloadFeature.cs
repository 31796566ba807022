namespace Ocf.Scenarios;

/// <summary>
/// Turns each kind of workload into a feature of the swarm, which adds such clients to a generated scenario.
/// </summary>
/// <remarks>
/// About one in <c>OneIn</c> generated scenarios gets a feature, whose callback then edits the scenario's YAML (the
/// draft). <c>BusyClients</c> and <c>SlowClients</c> edit nothing themselves. They are flags that the workloads read.
/// </remarks>
internal static class WorkloadFeature
{
    /// <summary>
    /// Makes clients send many requests. Few runs have this feature, because it makes them take several times as long.
    /// </summary>
    public static Feature BusyClients { get; } = new("busy clients", OneIn: 10, _ => { });

    /// <summary>Makes clients hold a lock or a lead for longer than a failover takes.</summary>
    public static Feature SlowClients { get; } =
        new("slow clients", OneIn: 6, _ => { }) { Excludes = [BusyClients.Name] };

    public static Feature Create(WorkloadKind kind) => new($"workload {kind.Name}", OneIn: 8, draft =>
    {
        var id = $"drawn-{kind.Name}";
        var isBusy = draft.Has(BusyClients);
        // With more keys than clients, some keys are used on one node only.
        var keys = isBusy ? draft.ChooseOneOf("2", "4") : draft.ChooseOneOf("1", "2", "4");

        // Only clients that send no fixed command work on keys.
        var extraOptions = kind.Command is null ? $", keys: {keys}" : "";
        if (kind.UsesResource)
        {
            // Clients with a history use the resource as a service, so it must run. The other clients send commands
            // about the resource, and get a stopped one, which their commands cannot disturb.
            var role = kind.HasHistory ? "Started" : "Stopped";
            draft.Add("resources", $"id: {id}, agent: 'ocf:heartbeat:Dummy', meta: {{target-role: {role}}}");
            extraOptions += $", via: {id}";
        }

        // A history is checked for linearizability, whose cost grows exponentially with the number of clients.
        var clients = isBusy && !kind.HasHistory ? draft.ChooseOneOf("8", "15") : draft.ChooseOneOf("2", "3", "5");
        string thinkTime;
        if (isBusy) thinkTime = "300ms";
        else if (draft.Has(SlowClients)) thinkTime = "8s";
        else thinkTime = draft.ChooseOneOf("500ms", "1s", "2s");
        draft.AddWorkload(
            $"id: {id}, kind: {kind.Name}, clients: {clients}, "
            + $"think: 'exp({thinkTime})', from: 1s, until: {ScenarioDraft.WorkloadEnd}{extraOptions}");

        // Without startup fencing the service may run twice (exemption unseen-node), and then has no single history.
        var mayRunTwice = kind.UsesResource && draft.GetSetting("properties", "startup-fencing") == "false";
        if (kind.HasHistory && !mayRunTwice)
            draft.AddClaim("history", $"id: {id}, workload: {id}, check: linearizable, per: key");
    });
}
