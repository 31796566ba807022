namespace Ocf.Tests;

/// <summary>A race that is patched into the text of the product when the tests compile it.</summary>
/// <param name="Id">What is wrong, in a few words.</param>
/// <param name="Scene">The one that must show it.</param>
/// <param name="Symptom">A part of the failure.</param>
/// <param name="File">Below <c>src</c>.</param>
/// <param name="Before">A text that stands in the file once.</param>
/// <param name="After">Takes its place, in as many lines. <c>ON</c> is true while the race is planted.</param>
internal sealed record PlantedRace(string Id, string Scene, string Symptom, string File, string Before, string After)
{
    public static IReadOnlyList<PlantedRace> All { get; } =
    [
        new("an-answered-request-is-not-withdrawn", "lock: cancel against grant", "the lock has leaked",
            "Client/Locks/LockHold.cs", "// Release the lock, which may have been granted just now.",
            "if (ON && call.FirstAnswer.IsCompleted) throw;"),
        new("a-call-joins-a-line-that-has-ended", "lock: dispose against loss", "a call hangs",
            "Client/Locks/LockConnection.cs", "lock (_calls) isOpen = !_isClosed && _calls.TryAdd(call.Number, call);",
            "var wasOver = _isClosed; "
            + "lock (_calls) isOpen = !(ON ? wasOver : _isClosed) && _calls.TryAdd(call.Number, call);"),
        new("two-changes-share-a-session", "state: reconnect against retry", "a confirmed change was not made",
            "Client/Connecting/ChangeSender.cs",
            "var retry = new ChangeRetry(_idleSessions.TryPop(out var idleSession) ? idleSession : null);",
            "var retry = new ChangeRetry((ON ? _idleSessions.TryPeek(out var idleSession) : _idleSessions.TryPop(out "
            + "idleSession)) ? idleSession : null); "
            + "if (ON && idleSession is not null) _idleSessions.TryPop(out _);"),
        new("a-retry-opens-a-new-session", "state: reconnect against retry", "a change was made twice",
            "Client/Connecting/ChangeSender.cs", "var result =",
            "if (ON && retry.IsInDoubt) retry = new ChangeRetry(null); var result ="),
        new("a-call-misses-the-end-of-its-session", "queue: take against leave and loss", "a call hangs",
            "Client/Connecting/ServiceSession.cs", "if (_finalAnswer is not null) answers.Writer.TryComplete();",
            "if (_finalAnswer is not null && !ON) answers.Writer.TryComplete();"),
        new("a-message-misses-the-end-of-its-place", "group: send against leave and loss", "a call hangs",
            "Client/Groups/GroupSender.cs", "|| Volatile.Read(ref _hasEnded))",
            "|| Volatile.Read(ref _hasEnded) && !ON)"),
        new("a-second-disposal-outruns-the-release", "lock: two disposals", "held after its disposal",
            "Client/Locks/LockHold.cs", "await firstDisposal.", "if (!ON) await firstDisposal."),
        new("a-late-callback-resumes-a-borrowed-reader", "lock: cancel against grant", "InvalidOperationException",
            "Client/Connecting/ReaderLoan.cs", "if (_watchedReader != reader)", "if (_watchedReader != reader && !ON)"),
        new("a-second-disposal-outruns-the-resignation", "election: two disposals", "held after its disposal",
            "Client/Locks/Hold.cs", "await _releaseFinished.Task.", "if (!ON) await _releaseFinished.Task."),
        new("two-disposals-both-leave-a-group", "group: two disposals", nameof(ObjectDisposedException),
            "Client/Group.cs", "if (Interlocked.Exchange(ref _isDisposed, true))",
            "if (ON ? _disposal.IsCancellationRequested : Interlocked.Exchange(ref _isDisposed, true))"),
        new("a-cancelled-watch-keeps-its-connection", "quorum: cancel against work", "a connection is left open",
            "Client/Nodes/MembershipCalls.cs", "connection?.Dispose();\n            throw;",
            "if (!ON) connection?.Dispose();\nthrow;"),
        new("a-mailbox-is-closed-under-a-poll", "mailbox: close against dispatch", "used after it was closed",
            "Native/Interop/Mailbox.cs", "if (_fdReferenceCount == 0)",
            "if (_fdReferenceCount == 0 || ON && _isDisposed)"),
        new("a-mailbox-is-cleared-outside-its-lock", "mailbox: post against dispatch", "a call hangs",
            "Native/Interop/Mailbox.cs", "callback();",
            "callback(); if (ON && _pending.Count == 0) Libc.EventFdRead(Fd, out _);"),
    ];

    /// <summary>The text of a file with all its races, each behind its switch.</summary>
    public static string PutInto(string path, string text)
    {
        if (path.EndsWith("/Mailbox.cs"))
            text = Patch(path, text, "Capacity = 1024;", $"Capacity = {MailboxScenes.Capacity};");
        return All.Where(race => path == $"src/{race.File}").Aggregate(text, (patched, race) => Patch(
            path, patched, race.Before, race.After.Replace("ON", $"Iteration.IsPlanted(\"{race.Id}\")")));
    }

    private static string Patch(string path, string text, string before, string after) => text.Split(before).Length == 2
        ? text.Replace(before, after)
        : throw new InvalidOperationException($"{path} has changed: '{before}' does not stand there once");
}
