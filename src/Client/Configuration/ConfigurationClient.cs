using Ocf.Changes;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Client;

/// <summary>Reads and changes the cluster file of the running cluster. Only administrators may use it.</summary>
/// <exception cref="NodeUnavailableException">No node answers on this machine, so nothing was done.</exception>
/// <exception cref="RequestRefusedException">
/// The user lacks permission, or the node runs an earlier release.
/// </exception>
public sealed class ConfigurationClient : IConfigurationClient
{
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan ReconnectDelay = TimeSpan.FromMilliseconds(100);

    /// <summary>How much later than its timeout a node may answer.</summary>
    private static readonly TimeSpan AnswerGrace = TimeSpan.FromSeconds(5);

    private readonly INodeLink _link;

    internal ConfigurationClient(INodeLink link) => _link = link;

    /// <summary>Returns the cluster file that the node on this machine runs. This works without quorum.</summary>
    public Task<ConfigurationRevision> GetAsync(CancellationToken cancellation = default) =>
        ReadRevisionAsync(new GetConfiguration(AtLeast: 0, ReadTimeout), cancellation);

    /// <summary>
    /// Has the cluster validate a file and commit it. All nodes then apply it, whatever becomes of this client.
    /// </summary>
    /// <param name="file">The whole cluster file.</param>
    /// <param name="expected">The revision that the file was made from; null to replace any revision.</param>
    /// <param name="options">Null for the defaults.</param>
    /// <param name="cancellation">Ends the wait, not the change.</param>
    /// <returns>The decision, which may be a refusal.</returns>
    /// <exception cref="OutcomeUnknownException">
    /// The change may have been committed. Repeating the call reveals the outcome, and never commits twice.
    /// </exception>
    public async Task<ChangeDecided> ChangeAsync(
        ReadOnlyMemory<byte> file, ulong? expected, ChangeOptions? options = null,
        CancellationToken cancellation = default)
    {
        options ??= new ChangeOptions();
        var request = new ChangeConfiguration(
            ToPayload(file), expected, options.Timeout, options.IsForced, options.IsDryRun, options.SkipsAgents,
            $"{Environment.UserName}@{Environment.MachineName}", options.Command);
        var answers =
            await CollectAnswersAsync<ChangeDecided>(request, options.Timeout, cancellation).ConfigureAwait(false);
        if (answers is [{ Outcome: not ChangeOutcome.Unknown } decision]) return decision;
        // An answer with an unknown outcome gives its reason as the first objection. Otherwise no answer came.
        var reason = answers is [{ Objections: [var first, ..] }] ? first.Why : _link.WhyUnanswered;
        throw new OutcomeUnknownException($"the change may have been committed, or may yet be: {reason}");
    }

    /// <summary>
    /// Waits until this machine's node runs the given revision or a later one, even across a restart of the node.
    /// </summary>
    /// <returns>
    /// The revision that the node runs when it gets there, when the timeout expires, or when it finds that it cannot
    /// run the revision.
    /// </returns>
    public async Task<ConfigurationRevision> WaitForAsync(
        ulong revision, TimeSpan timeout, CancellationToken cancellation = default)
    {
        var startedAt = ClientEnvironment.Timestamp;
        while (true)
        {
            var remaining = timeout - ClientEnvironment.ElapsedSince(startedAt);
            try
            {
                // A request needs a positive timeout, so the last one gets at least the reconnect delay.
                var request = new GetConfiguration(revision, remaining > ReconnectDelay ? remaining : ReconnectDelay);
                return await ReadRevisionAsync(request, cancellation).ConfigureAwait(false);
            }
            catch (NodeUnavailableException) when (ClientEnvironment.ElapsedSince(startedAt) < timeout)
            {
                await ClientEnvironment.DelayAsync(ReconnectDelay, cancellation).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Returns the steps that the cluster would take with a file, given the answer to its dry run.</summary>
    /// <exception cref="OutcomeUnknownException">There is no quorum, or a member does not answer.</exception>
    public async Task<IReadOnlyList<PreviewStep>> PreviewAsync(
        ReadOnlyMemory<byte> file, ChangeDecided dryRun, CancellationToken cancellation = default) =>
        (await PreviewInFullAsync(file, dryRun, cancellation).ConfigureAwait(false)).Steps;

    /// <summary>Previews a change, and returns its consequences as well as its steps.</summary>
    internal async Task<Previewed> PreviewInFullAsync(
        ReadOnlyMemory<byte> file, ChangeDecided dryRun, CancellationToken cancellation)
    {
        var request = new PreviewChange(ToPayload(file), dryRun.Reloadable);
        var timeout = TimeSpan.FromMinutes(1);
        // The node plans from the reports that it gathered for its last status, so request a status first.
        await CollectAnswersAsync<StatusTold>(
            new GetStatus(IsDetailed: false, PreviewRequest.Timeout), timeout, cancellation)
            .ConfigureAwait(false);
        var answers = await CollectAnswersAsync<Previewed>(request, timeout, cancellation).ConfigureAwait(false);
        return answers switch
        {
            [{ Outcome: OperatorOutcome.Done }, ..] parts =>
                parts[0] with { Steps = [.. parts.SelectMany(part => part.Steps)] },
            [{ Outcome: OperatorOutcome.Refused } refused] => throw new RequestRefusedException(refused.Why),
            _ => throw new OutcomeUnknownException(Previewed.NotKnown),
        };
    }

    /// <summary>
    /// Runs a procedure: a change of the cluster that the nodes carry out in several steps. Repeats the request if the
    /// node restarts meanwhile, which the change itself may cause.
    /// </summary>
    internal async Task<ChangeDecided> RunProcedureAsync(RunProcedure request, CancellationToken cancellation)
    {
        var startedAt = ClientEnvironment.Timestamp;
        var remaining = request.Timeout;
        for (var isRetry = false; remaining > TimeSpan.Zero; isRetry = true)
        {
            try
            {
                var attempt =
                    request with { Timeout = remaining, By = $"{Environment.UserName}@{Environment.MachineName}" };
                var answers =
                    await CollectAnswersAsync<ChangeDecided>(attempt, remaining, cancellation).ConfigureAwait(false);
                // There is no answer if the node has ended. After it has restarted, the cluster may be unavailable for
                // a while, so a retry that gets that outcome is repeated too.
                var isUnavailableOnRetry = isRetry && answers is [{ Outcome: ChangeOutcome.Unavailable }];
                if (answers is [var decision] && !isUnavailableOnRetry)
                {
                    // A refused retry does not show that the earlier attempt had no effect.
                    var isInDoubt = isRetry && !request.IsDryRun && decision.Outcome == ChangeOutcome.Refused;
                    return isInDoubt ? decision with { Outcome = ChangeOutcome.Unknown } : decision;
                }
            }
            catch (NodeUnavailableException) when (isRetry)
            {
                // The node is not listening again yet.
            }

            await ClientEnvironment.DelayAsync(ReconnectDelay, cancellation).ConfigureAwait(false);
            remaining = request.Timeout - ClientEnvironment.ElapsedSince(startedAt);
        }

        throw new OutcomeUnknownException($"the cluster may go on with it: {_link.WhyUnanswered}");
    }

    /// <summary>Sends a request that has exactly one answer.</summary>
    internal async Task<T> CallAsync<T>(ClientRequest request, TimeSpan timeout, CancellationToken cancellation)
        where T : ClientAnswer =>
        await CollectAnswersAsync<T>(request, timeout, cancellation).ConfigureAwait(false) is [var answer]
            ? answer
            : throw new OutcomeUnknownException(_link.WhyUnanswered);

    private static Payload ToPayload(ReadOnlyMemory<byte> file) => file.Length <= ChangeConfiguration.MaxFile
        ? new Payload(file)
        : throw new RequestRefusedException($"a cluster file has at most {ChangeConfiguration.MaxFile >> 20} MiB");

    private async Task<ConfigurationRevision> ReadRevisionAsync(
        GetConfiguration request, CancellationToken cancellation)
    {
        var parts =
            await CollectAnswersAsync<ConfigurationTold>(request, request.Timeout, cancellation).ConfigureAwait(false);
        if (parts is not [var first, ..]) throw new NodeUnavailableException(_link.WhyUnanswered);
        // The file arrives in chunks, one in each answer.
        return new ConfigurationRevision(first.Revision, [.. parts.SelectMany(each => each.Part.Bytes.ToArray())])
        {
            Obstacle = first.Obstacle == "" ? null : first.Obstacle,
            HasFailed = first.HasFailed,
        };
    }

    /// <summary>Sends a request. Returns all answers, or none if the node ends or hangs before the last one.</summary>
    private async Task<IReadOnlyList<T>> CollectAnswersAsync<T>(
        ClientRequest request, TimeSpan timeout, CancellationToken cancellation)
        where T : ClientAnswer
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(timeout, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(timeout, ChangeState.MaxPatience);
        using var deadline = ClientEnvironment.CreateLinkedSource(cancellation);
        deadline.CancelAfter(timeout + AnswerGrace);
        try
        {
            var responses = await _link.TryCallAsync<T>(request, deadline.Token, timeout).ConfigureAwait(false);
            return responses?.Parts ?? [];
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return [];
        }
    }
}

/// <summary>The cluster file that a node runs.</summary>
/// <param name="Revision">The number of the revision. It grows with each change, and is zero before the first.</param>
/// <param name="File">The bytes of the file.</param>
public sealed record ConfigurationRevision(ulong Revision, byte[] File)
{
    /// <summary>Why the node does not run the revision that was waited for; null if it does.</summary>
    public string? Obstacle { get; init; }

    /// <summary>Whether the machine cannot run the revision that was waited for, such as for lack of a key.</summary>
    public bool HasFailed { get; init; }
}

/// <summary>How a cluster file is applied.</summary>
public sealed record ChangeOptions
{
    /// <summary>Overrides the objections that can be forced, but never the expected revision.</summary>
    public bool IsForced { get; init; }

    /// <summary>The change is only validated.</summary>
    public bool IsDryRun { get; init; }

    /// <summary>No agent is asked whether the parameters are valid.</summary>
    public bool SkipsAgents { get; init; }

    /// <summary>The time within which the node decides: at most an hour.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromMinutes(1);

    /// <inheritdoc cref="ChangeConfiguration.Command"/>
    internal string Command { get; init; } = "";
}
