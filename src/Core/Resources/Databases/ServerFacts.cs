using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>What a session shows of a server's settings, slots and archiver (paper 4.4.4).</summary>
/// <param name="Pending">The first few settings that wait for a restart.</param>
/// <param name="Differing">The first few settings in which a standby differs from the primary.</param>
/// <param name="Slots">The first few logical slots that the server would have as the primary, by name.</param>
/// <param name="HasNewPrograms">Its programs were replaced since it started.</param>
/// <param name="LowersLimits">
/// It runs with a higher limit than its settings ask for. A standby can lower that only after its primary.
/// </param>
/// <param name="HasFailoverSlots">Some of its slots are to be synchronized to the standbys.</param>
/// <param name="Unarchived">The files that wait for an archiver that fails or hangs; zero if that works.</param>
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
