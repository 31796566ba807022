using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>The keys under which the holders of exclusive entries and of semaphore permits are recorded.</summary>
internal static class HolderKeys
{
    /// <summary>The limit of each semaphore of a workload.</summary>
    public const int PermitsPerSemaphore = 2;

    public static string GetKey(HoldPermit permit) => HoldPermit.Prefix + permit.Semaphore;

    public static int GetMaxHolders(string key) =>
        key.StartsWith(HoldPermit.Prefix, StringComparison.Ordinal) ? PermitsPerSemaphore : 1;
}
