using Ocf.Sim;

namespace Ocf.Testing;

/// <summary>One operation on the simulated store.</summary>
/// <param name="Sender">Gets the reply, unless it has crashed.</param>
/// <param name="Verb">The operation, for the timeline.</param>
/// <param name="Key">Its key.</param>
/// <param name="Token">Its fencing token, if it has one.</param>
/// <param name="Change">Computes the new value from the current one. Returning null leaves the value unchanged.</param>
internal sealed record StoreRequest(
    ApplicationProcess Sender, string Verb, string Key, ulong? Token, Func<string?, string?> Change)
{
    /// <summary>Completes with the value that the key had before the operation.</summary>
    public TaskCompletionSource<string?> Reply { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public override string ToString() => $"{Verb} of {Key}";
}

/// <summary>Simulates the external store of one run, including the delay and loss of requests and replies.</summary>
internal sealed class StoreServer(
    World world, ActionScheduler script, StoreOptions options, Random random, Action onWritten)
{
    private ulong _greatestToken;

    public StoreHistory History { get; } = new();

    /// <summary>
    /// How long a client waits for a reply. This exceeds the longest round trip, so a timed-out request cannot take
    /// effect after its retry.
    /// </summary>
    private long TimeoutTicks => TimeSpan.TicksPerSecond + 2 * options.MaxDelay.Ticks;

    public void Send(StoreRequest request)
    {
        // One draw decides both kinds of loss: half of the lost operations lose the request, and half the reply.
        var draw = random.NextDouble();
        var isLost = draw < options.LossRate;
        if (isLost)
            script.After(
                TimeoutTicks,
                () => PostReply(request, previousValue: null, new TimeoutException($"the {request} has timed out")));
        var isRequestLost = draw < options.LossRate / 2;
        if (isRequestLost) request.Sender.Report("store", $"sends a {request}, which is lost");
        else script.After(DrawDelayTicks(), () => Serve(request, losesReply: isLost));
    }

    private static void PostReply(StoreRequest request, string? previousValue, Exception? fault) =>
        request.Sender.Post(() =>
        {
            if (fault is null) request.Reply.SetResult(previousValue);
            else request.Reply.SetException(fault);
        });

    private void Serve(StoreRequest request, bool losesReply)
    {
        var previousValue = History.Values.GetValueOrDefault(request.Key);
        Exception? refusal = null;
        try
        {
            Apply(request, previousValue, losesReply);
        }
        catch (Exception fault) when (fault is StaleTokenException or FormatException or OverflowException)
        {
            request.Sender.Report("store", $"has its {request} refused: {fault.Message}");
            refusal = fault;
        }

        if (!losesReply) script.After(DrawDelayTicks(), () => PostReply(request, previousValue, refusal));
    }

    private void Apply(StoreRequest request, string? previousValue, bool losesReply)
    {
        if (request.Token is { } token)
        {
            if (token < _greatestToken) throw new StaleTokenException(token, _greatestToken);
            _greatestToken = token;
        }

        if (request.Change(previousValue) is not { } value) return;
        History.Apply(new StoreWrite(new TimeSpan(world.Simulation.Now), request.Sender.NodeName, request.Key, value));
        var loss = losesReply ? ", and the reply is lost" : "";
        request.Sender.Report("store", $"stores {request.Key} = {value}{loss}");
        onWritten();
    }

    private long DrawDelayTicks() => 1 + random.NextInt64(options.MaxDelay.Ticks);
}
