namespace Ocf.Native;

/// <summary>
/// Implements the functions that all Corosync libraries have in common, such as initialize, dispatch and finalize, for
/// one type of handle.
/// </summary>
internal static unsafe class HandleCalls<T> where T : CorosyncHandle
{
    /// <summary>Connects to the node, and registers the new handle.</summary>
    /// <param name="handle">Receives the number of the new handle.</param>
    /// <param name="create">Creates the handle object, which connects.</param>
    /// <param name="start">Makes the first calls. If it throws, the connection is closed.</param>
    public static CsError Initialize(long* handle, Func<T> create, Action<T>? start = null) => Cs.CallVoid(() =>
    {
        Arguments.RequireNotNull(handle);
        DlmDaemon.RequireAgent();
        var created = create();
        try
        {
            KeepOpen(created);
            PacemakerGuard.Attach(created);
            start?.Invoke(created);
            created.Id = Handles.Add(created);
            *handle = created.Id;
        }
        catch
        {
            created.Dispose();
            throw;
        }
    });

    public static CsError Close(long handle) => Cs.CallVoid(() => Handles.Remove<T>(handle).Dispose());

    public static CsError Dispatch(long handle, DispatchMode mode) =>
        Cs.Call(() => Handles.Get<T>(handle).Dispatch(mode));

    public static CsError GetFd(long handle, int* fd) => Get(handle, fd, instance => instance.ShareFd());

    public static CsError GetContext(long handle, nint* context) => Get(handle, context, instance => instance.Context);

    public static CsError SetContext(long handle, nint context) => Do(handle, instance => instance.Context = context);

    public static CsError Do(long handle, Action<T> call) => Cs.CallVoid(() => call(Handles.Get<T>(handle)));

    /// <summary>Reads a value from the handle, and stores it through the client's pointer.</summary>
    public static CsError Get<TValue>(long handle, TValue* result, Func<T, TValue> read) where TValue : unmanaged =>
        Do(handle, instance =>
        {
            Arguments.RequireNotNull(result);
            *result = read(instance);
        });

    /// <summary>Sends the requests that keep the node from closing or evicting the connection.</summary>
    private static void KeepOpen(T handle)
    {
        var answers = 0;
        var requests = ConnectionKeepAlive.CreateRequests();
        foreach (var request in requests) handle.BeginCall(request, _ => answers++);
        handle.WaitUntil(() => answers >= requests.Length);
    }
}
