using System.Collections.Concurrent;
using System.Runtime.InteropServices;

namespace Ocf.Native;

/// <summary>Tracks the native memory that calls return to the client, until the client frees it.</summary>
internal static unsafe class Results
{
    private static readonly ConcurrentDictionary<nint, Arena> ArenasByResult = [];

    /// <summary>
    /// Builds an array in a new arena. The array and everything else in the arena live until the client frees it.
    /// </summary>
    public static T* Allocate<T>(Func<Arena, T[]> build) where T : unmanaged
    {
        var arena = new Arena();
        var result = arena.Copy<T>(build(arena));
        ArenasByResult[(nint)result] = arena;
        return result;
    }

    [UnmanagedCallersOnly(EntryPoint = "ocf_result_free")]
    public static int Free(nint result) => Posix.Run(() =>
    {
        if (ArenasByResult.TryRemove(result, out var arena)) arena.Dispose();
        else ServiceArguments.Check(result == 0, "no call has returned this result, or it is already freed");
    });
}
