using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>A server's settings, slots and archiver status, as read through a SQL session (paper 4.4.4).</summary>
/// <param name="Pending">The first few settings that wait for a restart.</param>
/// <param name="Differing">The first few settings in which a standby differs from the primary.</param>
/// <param name="Slots">The first few logical slots that the server would have as the primary, by name.</param>
/// <param name="HasNewPrograms">Whether the PostgreSQL binaries were replaced since the server started.</param>
/// <param name="LowersLimits">
/// Whether a restart would lower a limit such as <c>max_connections</c>. A standby can lower a limit only after its
/// primary has.
/// </param>
/// <param name="HasFailoverSlots">Whether some replication slots are to be synchronized to the standbys.</param>
/// <param name="Unarchived">The number of files that wait for a failing or hanging archiver; zero if it works.</param>
[Wire, Since(FeatureLevel.DatabaseProcedures)]
internal sealed partial record ServerFacts(
    [Max(ServerFacts.MaxSettings, ServerFacts.MaxName)] IReadOnlyList<string> Pending,
    [Max(ServerFacts.MaxSettings, ServerFacts.MaxName)] IReadOnlyList<string> Differing,
    [Max(ServerFacts.MaxSlots, ServerFacts.MaxName)] IReadOnlyList<string> Slots,
    bool HasNewPrograms = false, bool LowersLimits = false, bool HasFailoverSlots = false, int Unarchived = 0)
{
    public const int MaxSettings = 8, MaxSlots = 32, MaxName = 64;

    public static ServerFacts None { get; } = new(Pending: [], Differing: [], Slots: []);
}
