using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Ocf.Real;

/// <summary>
/// Looks up the users and groups of this machine. They may come from a directory service such as LDAP, whose lookups
/// can hang and cannot be cancelled. So each lookup has its own thread, and a caller gets the previous result if the
/// new one is late.
/// </summary>
internal static unsafe partial class Accounts
{
    /// <summary>
    /// The offset of the id in <c>struct group</c> and <c>struct passwd</c>, after the name and the password.
    /// </summary>
    private const int IdOffset = 16;

    private const int MaxBufferBytes = 16 << 20;

    /// <summary>The error <c>ERANGE</c>: the buffer is too small for the entry.</summary>
    private const int BufferTooSmallError = 34;

    // How long callers wait for a lookup: longer while the key has no previous result to fall back on.
    private static readonly TimeSpan TimeoutWithoutResult = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan TimeoutWithPreviousResult = TimeSpan.FromMilliseconds(200);
    private static readonly Dictionary<string, CacheEntry> Cache = [];

    /// <summary>One of the C library's reentrant lookups, such as <c>getpwnam_r</c>, with its key bound.</summary>
    private delegate int Query(byte* entry, byte* buffer, nuint length, out byte* found);

    /// <summary>The name of this process's user, or else its number.</summary>
    public static string CurrentUserName =>
        LookUpCached("own", () => new(Name: Environment.UserName))?.Name is { Length: > 0 } name
            ? name
            : $"{Libc.EffectiveUser()}";

    /// <summary>
    /// Sets <c>HOME</c> if it is missing. For TLS, .NET looks for certificate stores in the home directory. Without
    /// <c>HOME</c> it asks the directory service for that, and throws for a dynamic user.
    /// </summary>
    public static void EnsureHomeVariable()
    {
        if (Environment.GetEnvironmentVariable("HOME") is null or "")
            Environment.SetEnvironmentVariable("HOME", "/nonexistent");
    }

    /// <summary>Looks up an account by name. Returns null if the directory service has never answered.</summary>
    public static Account? FindGroup(string name) => LookUpCached($"group {name}", () => RunQuery(
        (byte* entry, byte* buffer, nuint length, out byte* found) =>
            GetGroup(name, entry, buffer, length, out found)));

    /// <inheritdoc cref="FindGroup"/>
    public static Account? FindUser(string name) => LookUpCached($"user {name}", () => RunQuery(
        (byte* entry, byte* buffer, nuint length, out byte* found) => GetUser(name, entry, buffer, length, out found)));

    /// <summary>The name of a user, or else its number.</summary>
    public static string GetUserName(uint user)
    {
        Query query = (byte* entry, byte* buffer, nuint length, out byte* found) =>
            GetUser(user, entry, buffer, length, out found);
        var account = LookUpCached($"uid {user}", () => RunQuery(query));
        return account is { Name: not "" and var name } ? name : $"{user}";
    }

    /// <summary>
    /// Runs a lookup and returns the latest known result. Each key has at most one lookup running, and callers wait for
    /// it only during a short time after it began.
    /// </summary>
    /// <param name="lookUp">Returns null if it has failed.</param>
    internal static Account? LookUpCached(string key, Func<Account?> lookUp)
    {
        CacheEntry? cached;
        lock (Cache)
        {
            if (!Cache.TryGetValue(key, out cached))
            {
                cached = new CacheEntry();
                Cache[key] = cached;
            }

            if (cached.Lookup.IsCompleted) cached.StartLookup(lookUp);
        }

        var timeout = cached.LastResult is null ? TimeoutWithoutResult : TimeoutWithPreviousResult;
        var remaining = timeout - Stopwatch.GetElapsedTime(cached.StartedAt);
        if (remaining > TimeSpan.Zero) Task.WaitAny([cached.Lookup], remaining);
        return cached.LastResult;
    }

    /// <summary>Runs a query with ever larger buffers until the entry fits. Returns null if the lookup fails.</summary>
    private static Account? RunQuery(Query query)
    {
        // Large enough for a struct passwd or a struct group. Both start with a pointer to the name.
        var entry = stackalloc byte[64];
        for (var length = 4096; length <= MaxBufferBytes; length *= 4)
        {
            fixed (byte* buffer = new byte[length])
            {
                var error = query(entry, buffer, (nuint)length, out var found);
                if (error == BufferTooSmallError) continue;
                if (error != 0) break;
                // The lookup has succeeded, but there is no such user or group.
                if (found is null) return new Account();
                var id = *(uint*)(found + IdOffset);
                var name = Marshal.PtrToStringUTF8(*(nint*)found) ?? "";
                return new Account(id, name);
            }
        }

        return null;
    }

    [LibraryImport("libc", EntryPoint = "getgrnam_r", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int GetGroup(string name, byte* entry, byte* buffer, nuint length, out byte* found);

    [LibraryImport("libc", EntryPoint = "getpwnam_r", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int GetUser(string name, byte* entry, byte* buffer, nuint length, out byte* found);

    [LibraryImport("libc", EntryPoint = "getpwuid_r")]
    private static partial int GetUser(uint user, byte* entry, byte* buffer, nuint length, out byte* found);

    /// <summary>The running or last lookup of one key, and the last successful result.</summary>
    private sealed class CacheEntry
    {
        public Task Lookup { get; private set; } = Task.CompletedTask;

        public long StartedAt { get; private set; }

        public Account? LastResult { get; private set; }

        public void StartLookup(Func<Account?> lookUp)
        {
            StartedAt = Stopwatch.GetTimestamp();
            Lookup = Task.Factory.StartNew(
                () => LastResult = lookUp() ?? LastResult, CancellationToken.None, TaskCreationOptions.LongRunning,
                TaskScheduler.Default);
        }
    }
}

/// <summary>The result of looking up a user or group.</summary>
/// <param name="Number">Null if there is no such user or group.</param>
internal sealed record Account(uint? Number = null, string Name = "");
