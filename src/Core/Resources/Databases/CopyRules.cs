namespace Ocf.Resources;

/// <summary>
/// Every decision about a copy of a database, for the real agent and the simulated one (paper 4.4.4).
/// <c>docs/internals/databases.md</c> argues why no acknowledged write is lost.
/// </summary>
internal static class CopyRules
{
    /// <summary>
    /// What the keeper publishes before it takes the step; null while the state is unknown. A server that is about to
    /// start does not show as down, or an election would not wait for it.
    /// </summary>
    public static CopyReport? Report(CopyInput input)
    {
        if (input is not { State.Record: var record, Local: var local }) return null;
        var isStarting = local is { Data: CopyData.Whole, Server: ServerState.Down } && !record.IsForeign(local);
        return new(input.Self, record.Election, isStarting ? local with { Server = ServerState.Starting } : local);
    }

    public static CopyStep Decide(CopyInput input)
    {
        var isPrimary = input.Local.Server == ServerState.Primary;
        if (isPrimary && input.Attempt == 0) return new CopyStep.Stop();
        if (input.State is not { } state)
            return isPrimary || input.Attempt == 0 ? new CopyStep.Wait() : Candidacy.GiveUp(input);
        if (isPrimary) return PrimaryRules.Decide(input, state);
        return input.Attempt == 0 ? StandbyRules.Decide(input, state) : new Candidacy(input, state).Decide();
    }
}
