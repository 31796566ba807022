using System.Collections.Concurrent;

namespace Ocf.Native;

/// <summary>
/// The table of integer handles by which C clients refer to objects. A stale handle causes an error, never a crash.
/// </summary>
internal static class Handles
{
    private static readonly ConcurrentDictionary<int, object> Targets = [];

    // Start at a random number, so that handles which a child of fork() has inherited do not match those it creates.
    private static int _lastHandle = Random.Shared.Next();

    /// <summary>
    /// Registers an object and returns its handle, a positive number that recurs only after 2^31 others.
    /// </summary>
    public static int Add(object target)
    {
        while (true)
        {
            var handle = Interlocked.Increment(ref _lastHandle) & int.MaxValue;
            if (handle != 0 && Targets.TryAdd(handle, target)) return handle;
        }
    }

    public static T Get<T>(long handle) where T : class =>
        handle is > 0 and <= int.MaxValue && Targets.TryGetValue((int)handle, out var target) && target is T typed
            ? typed
            : throw UnknownHandleError(handle);

    /// <summary>Removes a handle and returns its object. If several threads race, only one succeeds.</summary>
    public static T Remove<T>(long handle) where T : class
    {
        var target = Get<T>(handle);
        return TryRemove((int)handle) ? target : throw UnknownHandleError(handle);
    }

    public static bool TryRemove(int handle) => Targets.TryRemove(handle, out _);

    private static ErrnoException UnknownHandleError(long handle) =>
        new(Errno.EBADF, $"handle {handle} is closed, of another kind, or of another process");
}
