namespace Ocf.Scenarios;

/// <summary>Exempts what depends on the winner of an election that a dry run has declared unknown.</summary>
internal static class OpenElectionExemption
{
    public static Exemption Definition { get; } = new(
        "open-election",
        "A dry run has said that the winner of a database's election is not known, and copies must start first, or "
        + "the predicted winner has reported that it replays WAL. If another copy wins, resources that are tied to the "
        + "database may stop, and the places of other resources are not compared. The database must still run on the "
        + "predicted nodes, and have one primary.");

    public static bool Excuses(ExemptionLog exemptions) => exemptions.GrantTo("L9", Definition);
}
