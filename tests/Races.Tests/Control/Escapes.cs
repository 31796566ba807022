using System.Threading.Channels;

namespace Ocf.Tests;

/// <summary>Primitives of the runtime without their substitutes. Each takes a thread out of Coyote's hands.</summary>
internal static class Escapes
{
    public static IReadOnlyDictionary<string, Func<Task>> All { get; } = new Dictionary<string, Func<Task>>
    {
        ["Task.WaitAsync"] = async () => await new TaskCompletionSource().Task.WaitAsync(TimeSpan.FromMinutes(1)),
        ["Task.Delay with a TimeProvider"] = async () => await Task.Delay(TimeSpan.FromMinutes(1), TimeProvider.System),
        ["Channel"] = async () => await Channel.CreateUnbounded<int>().Reader.Completion,
        ["ThreadPool"] = () => Task.FromResult(ThreadPool.UnsafeQueueUserWorkItem(_ => { }, null)),
    };
}
