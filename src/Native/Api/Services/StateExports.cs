using System.Runtime.InteropServices;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Native;

/// <summary>The functions of <c>ocf/state.h</c>.</summary>
internal static unsafe class StateExports
{
    [UnmanagedCallersOnly(EntryPoint = "ocf_state_get")]
    public static int Get(int handle, byte* key, CStateEntry** entry, int timeout) => Posix.Do(() =>
    {
        var session = Handles.Get<Session>(handle);
        var name = Arguments.Text(key);
        Arguments.Require(entry);
        var found = session.Wait(stop => session.Cluster.State.GetAsync(name, stop), Arguments.Timeout(timeout))
            ?? throw new ErrnoException(Errno.ENOENT, $"there is no entry '{name}'");
        *entry = Results.Give(arena => CStateEntry.Of([found], arena));
    });

    [UnmanagedCallersOnly(EntryPoint = "ocf_state_list")]
    public static int List(int handle, byte* prefix, CStateEntry** entries, int timeout) => Posix.Call(() =>
    {
        var session = Handles.Get<Session>(handle);
        var start = Arguments.Text(prefix);
        Arguments.Require(entries);
        var found = session.Wait(stop => session.Cluster.State.ListAsync(start, stop), Arguments.Timeout(timeout));
        *entries = Results.Give(arena => CStateEntry.Of(found, arena));
        return found.Count;
    });

    [UnmanagedCallersOnly(EntryPoint = "ocf_state_set")]
    public static int Set(int session, byte* key, byte* value, nuint length, ulong* revision, int timeout) =>
        Posix.Do(() => Change(session, ReadWrite(key, value, length), expected: null, revision, timeout));

    [UnmanagedCallersOnly(EntryPoint = "ocf_state_compare_and_set")]
    public static int CompareAndSet(
        int session, byte* key, ulong expected, byte* value, nuint length, ulong* revision, int timeout) =>
        Posix.Do(() => Change(session, ReadWrite(key, value, length), expected, revision, timeout));

    [UnmanagedCallersOnly(EntryPoint = "ocf_state_delete")]
    public static int Delete(int session, byte* key, int timeout) =>
        Posix.Do(() => Change(session, new(Arguments.Text(key), null), expected: null, revision: null, timeout));

    [UnmanagedCallersOnly(EntryPoint = "ocf_state_watch")]
    public static int Watch(
        int handle, byte* prefix, ulong after, delegate* unmanaged<int, CStateUpdate*, nint, void> changed,
        delegate* unmanaged<int, Errno, nint, void> lost, nint context) => Posix.Call(() =>
    {
        var session = Handles.Get<Session>(handle);
        var start = Arguments.Text(prefix);
        TextLimit.Check(start, StateLimits.Key, "a prefix");
        Arguments.Require(changed);
        Arguments.Require(lost);
        if (session.Ended.IsCancellationRequested) throw session.EndedFault();
        var updates = session.Cluster.State.WatchAsync(start, after, resynchronise: true);
        return new StateWatch(session, updates, new() { Changed = changed, Lost = lost }, context).Open();
    });

    [UnmanagedCallersOnly(EntryPoint = "ocf_state_unwatch")]
    public static int Unwatch(int watch) => Posix.Do(() => Handles.Remove<StateWatch>(watch).Close());

    private static StateWrite ReadWrite(byte* key, byte* value, nuint length)
    {
        var name = Arguments.Text(key);
        var (text, bytes) = ServiceArguments.Data(value, length);
        return bytes is null ? new(name, text) : new(name, null, new Payload(bytes));
    }

    private static void Change(int handle, StateWrite write, ulong? expected, ulong* revision, int timeout)
    {
        var session = Handles.Get<Session>(handle);
        var limit = Arguments.Timeout(timeout);
        var conditions = new Dictionary<string, ulong>();
        if (expected is { } wanted) conditions[write.Key] = wanted;
        var made = session.Change(stop => session.Cluster.State.TryChangeAsync(conditions, [write], stop), limit)
            ?? throw new ErrnoException(Errno.ESTALE, $"'{write.Key}' is not at revision {expected}; read it again");
        if (revision is not null) *revision = made;
    }
}
