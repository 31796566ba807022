using Ocf.Client;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Locks;

namespace Ocf.Native;

/// <summary>
/// The client side of one open lockspace (paper 4.5), used by both libocf and libdlm. A node revokes all its locks
/// together, so the first lost lock fails the whole handle.
/// </summary>
internal sealed class LockspaceClient : IDisposable
{
    /// <summary>How long a call that must return waits for a frozen node.</summary>
    public static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(5);

    // Faults when the handle fails, which ends every wait for an answer. It never succeeds.
    private readonly TaskCompletionSource<ClientTold> _failed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly HashSet<AsyncLock> _locks = [];

    /// <param name="connection">The connection to the node.</param>
    /// <param name="name">Empty for the default lockspace.</param>
    public LockspaceClient(Connection connection, string name)
    {
        Channel = new LockChannel(connection, Gate);
        Name = name;
        // Keep the connection open. A named lockspace does not need this, because the call that opens it stays open.
        if (name == "")
            foreach (var request in ConnectionKeepAlive.CreateRequests())
                Channel.SendRequest(request);
        _ = ListenAsync();
    }

    /// <summary>Raised once, with <see cref="Gate"/> locked, after all pending requests have failed.</summary>
    public event Action<ErrnoException>? Failed;

    /// <summary>
    /// This client's label on its locks, such as <c>myapp (process 42)</c>. The executable's name is truncated so that
    /// the process id always fits, because a purge finds the orphaned locks of a dead process by that id.
    /// </summary>
    public static string ClientLabel { get; } =
        $"{string.Concat((Path.GetFileName(Environment.ProcessPath) ?? "").Take(15))} "
        + FormatProcessLabel(Environment.ProcessId);

    /// <summary>Guards this handle and its locks. No callback of the client program runs while it is locked.</summary>
    public object Gate { get; } = new();

    public LockChannel Channel { get; }

    public string Name { get; }

    /// <summary>
    /// The call number of the request that opened the lockspace. The lockspace stays open as long as that call does.
    /// Zero for the default lockspace.
    /// </summary>
    public ulong OpeningCallNumber { get; private set; }

    /// <summary>The error that failed this handle, or null while it works.</summary>
    public ErrnoException? Failure { get; private set; }

    public static string FormatProcessLabel(int id) => $"(process {id})";

    /// <summary>Opens the lockspace if it exists, whatever its rules are.</summary>
    public async Task<bool> TryOpenAsync()
    {
        var fault = await OpenAsync(rules: null, asAdministrator: false).ConfigureAwait(false);
        if (fault is null) return true;
        if (fault.Errno == Errno.ENOENT) return false;
        throw fault;
    }

    /// <summary>Creates the lockspace, or opens one that has the same rules.</summary>
    public async Task CreateAsync(bool isRestricted)
    {
        var rules = new LockspaceRules(LockLimits.Value, IsFair: false, isRestricted, Masters: []);
        var fault = await OpenAsync(rules, asAdministrator: false).ConfigureAwait(false);
        if (fault is not null) throw fault;
    }

    /// <summary>Sends a request and returns its first answer.</summary>
    public Task<ClientTold> RequestAsync(ClientRequest request)
    {
        var firstAnswer = new TaskCompletionSource<ClientTold>(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (Gate)
            Channel.SendRequest(request, response =>
            {
                var isFirstAnswer = firstAnswer.TrySetResult(response);
                if (isFirstAnswer) return;
                // A later answer matters only if it reports that the locks are lost.
                if (LockFaults.FromResponse(response, Name) is { Errno: Errno.ENOLCK } loss) Fail(loss);
            });
        return Task.WhenAny(firstAnswer.Task, _failed.Task).Unwrap();
    }

    public void ThrowIfFailed()
    {
        if (Failure is not null) throw Failure;
    }

    public void Add(AsyncLock added)
    {
        ThrowIfFailed();
        if (_locks.Count == LockLimits.OnNode)
            throw new ErrnoException(Errno.ENOBUFS, $"a node has at most {LockLimits.OnNode} locks");
        _locks.Add(added);
    }

    public void Remove(AsyncLock removed) => _locks.Remove(removed);

    /// <summary>
    /// Fails the handle and its pending operations. Locks that the node has not revoked stay granted until the client
    /// releases them.
    /// </summary>
    public void Fail(ErrnoException failure)
    {
        lock (Gate)
        {
            if (Failure is not null) return;
            Failure = failure;
            _failed.SetException(failure);
            foreach (var each in _locks.ToArray()) each.Fail(failure);
            Failed?.Invoke(failure);
        }
    }

    /// <summary>
    /// Abandons all locks as if the client had died: persistent locks become orphans, and the values of write locks
    /// become stale.
    /// </summary>
    public void AbandonLocks()
    {
        lock (Gate)
            foreach (var each in _locks.ToArray())
                each.Abandon();
    }

    public void Dispose() => CloseAsync().GetAwaiter().GetResult();

    public async Task CloseAsync()
    {
        Task confirmed;
        lock (Gate)
        {
            AbandonLocks();
            Channel.Abandon(OpeningCallNumber);
            // Everything is abandoned already, so this request only serves as a barrier. Its answer confirms that the
            // nodes that grant the locks have seen them abandoned, so the client's next attempt finds them free.
            confirmed = RequestAsync(new ReleaseLock(OpeningCallNumber, ReleaseScope.Alone));
        }

        await confirmed.WaitAsync(AnswerTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Fail(new(Errno.EBADF, "the lockspace was closed"));
        Channel.Dispose();
    }

    /// <summary>
    /// Opens the lockspace, or creates it if there are <paramref name="rules"/>. Returns the error, or null on success.
    /// </summary>
    private async Task<ErrnoException?> OpenAsync(LockspaceRules? rules, bool asAdministrator)
    {
        // The default lockspace needs no opening.
        if (Name == "") return null;
        TextLimit.Check(Name, LockLimits.Space, "the name of a lockspace");
        var response = await RequestAsync(new OpenLockspace(Name, rules, IsNew: false, asAdministrator, ClientLabel))
            .ConfigureAwait(false);
        // A restricted lockspace can be opened only as an administrator, so try that next.
        if (rules is null && !asAdministrator && response.Answer is LockTold { Outcome: LockOutcome.Forbidden })
            return await OpenAsync(rules: null, asAdministrator: true).ConfigureAwait(false);
        OpeningCallNumber = response.Call;
        return LockFaults.FromResponse(response, Name);
    }

    private async Task ListenAsync()
    {
        await Channel.ListenAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Fail(new(Errno.ENOTCONN, "the connection to the node has ended"));
    }
}
