using Ocf.Native;

namespace Ocf.Tests;

/// <summary>The C library's mailbox: each callback runs once, alone and in order, and no wake-up is lost.</summary>
internal static class MailboxScenes
{
    /// <summary>In the place of the real one, which no short run fills.</summary>
    public const int Capacity = 4;

    public static Scene[] All =>
    [
        new("mailbox: post against dispatch", PostAgainstDispatchAsync, "waited for room") { HasNode = false },
        new("mailbox: close against dispatch", CloseAgainstDispatchAsync, "ran", "closed", "failed")
        {
            HasNode = false,
        },
    ];

    private static async Task PostAgainstDispatchAsync(Stage stage)
    {
        const int each = Capacity + 1;
        var (mailbox, ran, isRunning) = (new Mailbox(), new int[2], false);
        await stage.Together(
            () => StreamAsync(0),
            stage.Sometime(() => StreamAsync(1)),
            stage.Sometime(() => Task.FromResult(mailbox.Dispatch(10, maxCallbacks: 2))),
            () =>
            {
                // A program's own loop, which trusts the descriptor. The other thread may take the last callback.
                while (ran.Sum() < 2 * each)
                    if (Libc.AwaitReadable(mailbox.Fd, 1000))
                        mailbox.Dispatch(0);
                return Task.CompletedTask;
            });
        stage.Check(!Libc.Descriptor.IsReadable, "an empty mailbox is readable");
        stage.Check(!mailbox.IsInCallback, "a thread is in a callback for ever");
        mailbox.Dispose();

        async Task StreamAsync(int stream)
        {
            foreach (var number in Enumerable.Range(0, each))
            {
                var room = mailbox.PostAsync(() => Run(stream, number), default);
                if (!room.IsCompleted) stage.Saw("waited for room");
                await room;
            }
        }

        void Run(int stream, int number)
        {
            stage.Check(!isRunning && mailbox.IsInCallback, "two callbacks run at once");
            isRunning = true;
            Iteration.Before("callback");
            stage.Check(ran[stream]++ == number, "a callback is repeated or out of order");
            isRunning = false;
        }
    }

    private static async Task CloseAgainstDispatchAsync(Stage stage)
    {
        var (mailbox, closesInCallback) = (new Mailbox(), stage.Choose(2) == 0);
        await stage.Together(
            Dispatch,
            stage.Sometime(Dispatch),
            stage.Sometime(() => Do(() => mailbox.Fail(new ErrnoException(Errno.EPIPE, "the node has ended")))),
            stage.Sometime(() => Do(mailbox.Dispose)),
            async () =>
            {
                for (var i = 0; i <= Capacity; i++) await mailbox.PostAsync(Run, default);
            });
        stage.Check(Libc.Descriptor.IsClosed, "the descriptor has leaked");

        void Run()
        {
            stage.Saw("ran");
            if (closesInCallback) mailbox.Dispose();
        }

        Task Dispatch()
        {
            try
            {
                while (true) stage.Check(mailbox.Dispatch(-1) > 0, "a dispatch without a timeout has run nothing");
            }
            catch (ErrnoException end)
            {
                stage.Saw(end.Errno == Errno.EBADF ? "closed" : "failed");
                return Task.CompletedTask;
            }
        }
    }

    private static Task Do(Action action)
    {
        action();
        return Task.CompletedTask;
    }
}
