using System.Runtime.CompilerServices;
using Ocf.Nodes;

namespace Ocf.Client;

/// <summary>One step of an order that the node on this machine is to leave the cluster.</summary>
public sealed class NodeLeave
{
    private const ulong Watch = 1;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private string _veto = "";

    private NodeLeave(LeaveStep step) => Step = step;

    /// <summary>How far the order has come.</summary>
    public LeaveStep Step { get; }

    /// <summary>Has the order refused, once the program asks for the next step.</summary>
    /// <param name="reason">For the operator. The first 200 bytes are kept.</param>
    /// <exception cref="InvalidOperationException">The step is not <see cref="LeaveStep.Validate"/>.</exception>
    public void Veto(string reason)
    {
        ArgumentException.ThrowIfNullOrEmpty(reason);
        _veto = Step == LeaveStep.Validate ? reason : throw new InvalidOperationException($"{Step} takes no veto");
    }

    /// <summary>
    /// The present step and each further one, until the node has left. The node waits in the steps Validate and Start
    /// until the program asks for the next step, for a limited time. The watch outlives a node that crashes.
    /// </summary>
    /// <param name="cluster">Has the socket of the node.</param>
    /// <param name="program">A name for operators. The first 64 bytes are kept.</param>
    /// <param name="cancellation">Ends the watch.</param>
    internal static async IAsyncEnumerable<NodeLeave> WatchAsync(
        Cluster cluster, string program, [EnumeratorCancellation] CancellationToken cancellation)
    {
        while (true)
        {
            using var connection = await cluster.WaitForNodeAsync(cancellation).ConfigureAwait(false);
            var call = Watch;
            await connection.AskAsync(new WatchLeave(program), cancellation, call).ConfigureAwait(false);
            while (await connection.ReadAsync(cancellation).ConfigureAwait(false) is { } told)
            {
                if (told is not { Call: Watch, Answer: LeaveStepTold(var step, var number) }) continue;
                var leave = new NodeLeave(step);
                yield return leave;
                if (step == LeaveStep.Completed) yield break;
                var finish = new FinishLeaveStep(Watch, number, leave._veto);
                await connection.AskAsync(finish, cancellation, ++call).ConfigureAwait(false);
            }

            await Task.Delay(Pause, cancellation).ConfigureAwait(false);
        }
    }
}
