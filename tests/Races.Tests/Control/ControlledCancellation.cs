namespace Ocf.Tests;

/// <summary>
/// A <see cref="CancellationTokenSource"/> with a virtual timer. Its callbacks run outside the runtime's code, which
/// would block a thread that Coyote takes for running.
/// </summary>
internal sealed class ControlledCancellation : CancellationTokenSource
{
    [ThreadStatic] private static List<Action>? _due;

    private readonly List<IDisposable> _links = [];
    private ITimer? _timer;
    private bool _isDisposed;

    public ControlledCancellation()
    {
    }

    public ControlledCancellation(TimeSpan delay, TimeProvider? time = null) => SetTimer(delay, time);

    public static new ControlledCancellation CreateLinkedTokenSource(params CancellationToken[] tokens)
    {
        var linked = new ControlledCancellation();
        foreach (var token in tokens) linked._links.Add(OnCancel(token, linked.CancelUnlessDisposed));
        return linked;
    }

    public static IDisposable OnCancel(CancellationToken token, Action callback) =>
        new Registration(token.Register(() =>
        {
            if (_due is null) callback();
            else _due.Add(callback);
        }));

    public new void Cancel()
    {
        foreach (var callback in Trip()) callback();
    }

    /// <summary>The token is cancelled at once, and another thread runs the callbacks.</summary>
    public new Task CancelAsync()
    {
        if (_isDisposed) return Task.FromException(new ObjectDisposedException(nameof(CancellationTokenSource)));
        return Trip() is [_, ..] due ? Task.Run(() => due.ForEach(callback => callback())) : Task.CompletedTask;
    }

    public new void CancelAfter(TimeSpan delay)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        SetTimer(delay, null);
    }

    protected override void Dispose(bool disposing)
    {
        _isDisposed = true;
        _timer?.Dispose();
        foreach (var link in _links) link.Dispose();
        base.Dispose(disposing);
    }

    private void SetTimer(TimeSpan delay, TimeProvider? time)
    {
        var never = Timeout.InfiniteTimeSpan;
        _timer ??= (time ?? Controlled.Time).CreateTimer(_ => CancelUnlessDisposed(), null, never, never);
        _timer.Change(delay, never);
    }

    private void CancelUnlessDisposed()
    {
        if (!_isDisposed) Cancel();
    }

    /// <returns>The callbacks that are to run.</returns>
    private List<Action> Trip()
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        var due = _due = [];
        base.Cancel();
        _due = null;
        _timer?.Dispose();
        return due;
    }

    private sealed class Registration(CancellationTokenRegistration registration) : IDisposable
    {
        public void Dispose() => registration.Unregister();
    }
}
