using System.Collections.Concurrent;
using System.Runtime.InteropServices;

namespace Ocf.Native;

/// <summary>Memory that calls return to the program.</summary>
internal static unsafe class Results
{
    private static readonly ConcurrentDictionary<nint, Arena> Given = [];

    /// <summary>An array, which lives until the program frees it, as does all else in its arena.</summary>
    public static T* Give<T>(Func<Arena, T[]> write) where T : unmanaged
    {
        var arena = new Arena();
        var result = arena.Copy<T>(write(arena));
        Given[(nint)result] = arena;
        return result;
    }

    [UnmanagedCallersOnly(EntryPoint = "ocf_result_free")]
    public static int Free(nint result) => Posix.Do(() =>
    {
        if (Given.TryRemove(result, out var arena)) arena.Dispose();
        else ServiceArguments.Check(result == 0, "no call has returned this result, or it is already freed");
    });
}
