using System.Runtime.InteropServices;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Native;

/// <summary>The functions of <c>ocf/state.h</c>.</summary>
internal static unsafe class StateExports
{
    [UnmanagedCallersOnly(EntryPoint = "ocf_state_get")]
    public static int Get(int handle, byte* key, CStateEntry** entry, int timeout) => Posix.Run(() =>
    {
        var session = Handles.Get<Session>(handle);
        var name = Arguments.ReadText(key);
        Arguments.RequireNotNull(entry);
        var found = session.Wait(stop => session.Cluster.State.GetAsync(name, stop), Arguments.ReadTimeout(timeout))
            ?? throw new ErrnoException(Errno.ENOENT, $"there is no entry '{name}'");
        *entry = Results.Allocate(arena => CStateEntry.Create([found], arena));
    });

    [UnmanagedCallersOnly(EntryPoint = "ocf_state_list")]
    public static int List(int handle, byte* prefix, CStateEntry** entries, int timeout) => Posix.Call(() =>
    {
        var session = Handles.Get<Session>(handle);
        var keyPrefix = Arguments.ReadText(prefix);
        Arguments.RequireNotNull(entries);
        var found =
            session.Wait(stop => session.Cluster.State.ListAsync(keyPrefix, stop), Arguments.ReadTimeout(timeout));
        *entries = Results.Allocate(arena => CStateEntry.Create(found, arena));
        return found.Count;
    });

    [UnmanagedCallersOnly(EntryPoint = "ocf_state_set")]
    public static int Set(int session, byte* key, byte* value, nuint length, ulong* revision, int timeout) =>
        Posix.Run(() => ApplyWrite(session, ToStateWrite(key, value, length), expected: null, revision, timeout));

    [UnmanagedCallersOnly(EntryPoint = "ocf_state_compare_and_set")]
    public static int CompareAndSet(
        int session, byte* key, ulong expected, byte* value, nuint length, ulong* revision, int timeout) =>
        Posix.Run(() => ApplyWrite(session, ToStateWrite(key, value, length), expected, revision, timeout));

    [UnmanagedCallersOnly(EntryPoint = "ocf_state_delete")]
    public static int Delete(int session, byte* key, int timeout) =>
        Posix.Run(
            // A write without a value deletes the entry.
            () => ApplyWrite(session, new(Arguments.ReadText(key), null), expected: null, revision: null, timeout));

    [UnmanagedCallersOnly(EntryPoint = "ocf_state_watch")]
    public static int Watch(
        int handle, byte* prefix, ulong after, delegate* unmanaged<int, CStateUpdate*, nint, void> changed,
        delegate* unmanaged<int, Errno, nint, void> lost, nint context) => Posix.Call(() =>
    {
        var session = Handles.Get<Session>(handle);
        var keyPrefix = Arguments.ReadText(prefix);
        TextLimit.Check(keyPrefix, StateLimits.Key, "a prefix");
        Arguments.RequireNotNull(changed);
        Arguments.RequireNotNull(lost);
        if (session.Ended.IsCancellationRequested) throw session.CreateEndedError();
        var updates = session.Cluster.State.WatchAsync(keyPrefix, after, resynchronise: true);
        return new StateWatch(session, updates, new() { Changed = changed, Lost = lost }, context).Open();
    });

    [UnmanagedCallersOnly(EntryPoint = "ocf_state_unwatch")]
    public static int Unwatch(int watch) => Posix.Run(() => Handles.Remove<StateWatch>(watch).Close());

    private static StateWrite ToStateWrite(byte* key, byte* value, nuint length)
    {
        var name = Arguments.ReadText(key);
        var (text, bytes) = ServiceArguments.ReadData(value, length);
        return bytes is null ? new(name, text) : new(name, null, new Payload(bytes));
    }

    private static void ApplyWrite(int handle, StateWrite write, ulong? expected, ulong* revision, int timeout)
    {
        var session = Handles.Get<Session>(handle);
        var timeLimit = Arguments.ReadTimeout(timeout);
        var conditions = new Dictionary<string, ulong>();
        if (expected is { } expectedRevision) conditions[write.Key] = expectedRevision;
        var newRevision =
            session.ChangeWithRetry(stop => session.Cluster.State.TryChangeAsync(conditions, [write], stop), timeLimit)
                ?? throw new ErrnoException(
                    Errno.ESTALE, $"'{write.Key}' is not at revision {expected}; read it again");
        if (revision is not null) *revision = newRevision;
    }
}
