namespace Ocf.Native;

/// <summary>Resolves libdlm's lockspace handles, and holds the default lockspace.</summary>
internal static class Lockspaces
{
    private static readonly Lock Gate = new();
    private static DlmLockspace? _default;

    /// <summary>The default lockspace, which is opened on first use.</summary>
    public static DlmLockspace Default
    {
        get
        {
            lock (Gate) return _default ??= new DlmLockspace(name: "", node => node.OpenAsync());
        }
    }

    /// <summary>Returns the lockspace of a handle. Throws <c>EINVAL</c> if the handle is unknown.</summary>
    public static DlmLockspace GetByHandle(nint handle)
    {
        try
        {
            return Handles.Get<DlmLockspace>(handle);
        }
        catch (ErrnoException unknown)
        {
            throw new ErrnoException(Errno.EINVAL, unknown.Message);
        }
    }

    public static void Close(nint handle)
    {
        var space = GetByHandle(handle);
        if (Handles.TryRemove((int)handle)) space.Dispose();
    }

    public static void CloseDefault() => Interlocked.Exchange(ref _default, null)?.Dispose();
}
