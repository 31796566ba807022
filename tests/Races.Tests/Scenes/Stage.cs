using Ocf.Client;
using Ocf.Hosting;

namespace Ocf.Tests;

/// <summary>What a scene has in one iteration: a node, its clients, threads and faults.</summary>
internal sealed class Stage(Iteration iteration, Action<string> onOutcome)
{
    /// <summary>Below the timeouts by which the client gives up a wait that should have ended.</summary>
    private static readonly TimeSpan HangLimit = TimeSpan.FromSeconds(25);

    /// <summary>The client closes an idle connection within two seconds.</summary>
    private static readonly TimeSpan IdleLimit = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan Boot = TimeSpan.FromSeconds(2);

    private MemoryNode? _node;

    public MemoryNode Node => _node ?? throw new InvalidOperationException("this scene has no node");

    /// <summary>Fails unless the scene ends in time, and leaves no connection open and so nothing held.</summary>
    public void Play(Func<Stage, Task> scene, bool hasNode)
    {
        if (hasNode)
        {
            _node = new MemoryNode(iteration.Time.Inline) { OnFrame = OnFrame };
            _node.Start();
            while (iteration.Time.Next < Boot) iteration.Time.Advance();
        }

        var played = Spawn(() => scene(this));
        Check(iteration.RunUntil(() => played.IsCompleted, HangLimit), "a call hangs");
        Check(iteration.RunUntil(() => _node?.OpenConnections is null or 0, IdleLimit), "a connection is left open");
    }

    public Cluster NewClient() =>
        new(new ClusterOptions { Socket = "memory", SessionTimeout = TimeSpan.FromSeconds(3) })
        {
            Dial = Node.ConnectAsync,
        };

    public int Choose(int count) => iteration.Choose(count);

    public void Check(bool holds, string otherwise)
    {
        if (!holds) throw iteration.Fail(otherwise);
    }

    /// <summary>A search must show each outcome that its scene lists, or the scene has missed its race.</summary>
    public void Saw(string outcome) => onOutcome(outcome);

    /// <summary>Gives each part a thread, and preempts all threads until the parts have ended.</summary>
    public async Task Together(params Func<Task>[] parts)
    {
        iteration.Preempt(isOn: true);
        await Task.WhenAll(parts.Select(Spawn));
        iteration.Preempt(isOn: false);
    }

    /// <summary>A part that begins at some statement of the others.</summary>
    public Func<Task> Sometime(Func<Task> part) => () =>
    {
        iteration.Sometime();
        return part();
    };

    /// <summary>A part that cancels at some statement of the others, in either way.</summary>
    public Func<Task> Cancels(CancellationTokenSource source) => Sometime(() =>
    {
        if (Choose(2) == 0) return source.CancelAsync();
        source.Cancel();
        return Task.CompletedTask;
    });

    /// <summary>A part in which the node drops its clients or restarts, at some statement of the others.</summary>
    public Func<Task> LosesNode() => Sometime(async () =>
    {
        if (Choose(2) == 0)
        {
            Node.DropConnections();
            return;
        }

        Node.Crash(keepsUnsynced: Choose(2) == 0);
        await Task.Delay(Choose(2) * 150);
        Node.Start();
    });

    /// <summary>Call zero is a probe.</summary>
    private void OnFrame(ulong connection, object frame)
    {
        if (frame is not (ClientAsk { Call: 0 } or ClientTold { Call: 0 })) iteration.OnFrame(connection, frame);
    }

    private Task Spawn(Func<Task> part)
    {
        var ended = new TaskCompletionSource();
        _ = Task.Run(async () =>
        {
            try
            {
                await part();
            }
            catch (Exception fault)
            {
                throw iteration.Fail($"a call failed: {fault}");
            }

            ended.SetResult();
        });
        return ended.Task;
    }
}
