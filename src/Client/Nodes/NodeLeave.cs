using System.Runtime.CompilerServices;
using Ocf.Nodes;

namespace Ocf.Client;

/// <summary>
/// One step of a node's orderly leave from the cluster. A client that watches these steps can veto the leave, or delay
/// it while it finishes its work.
/// </summary>
public sealed class NodeLeave
{
    /// <summary>The call number of the watch request. Each reply to a step is a further call.</summary>
    private const ulong WatchCallId = 1;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    private string _veto = "";

    private NodeLeave(LeaveStep step, string node)
    {
        Step = step;
        OtherNode = node == "" ? null : node;
    }

    /// <summary>How far the procedure has progressed.</summary>
    public LeaveStep Step { get; }

    /// <summary>The name of the member that is to leave; null for the node on this machine.</summary>
    public string? OtherNode { get; }

    /// <summary>Vetoes the leave. The veto is sent when the client asks for the next step.</summary>
    /// <param name="reason">The explanation for the operator. The first 200 bytes are kept.</param>
    /// <exception cref="InvalidOperationException">The step is not <see cref="LeaveStep.Validate"/>.</exception>
    public void Veto(string reason)
    {
        ArgumentException.ThrowIfNullOrEmpty(reason);
        if (Step != LeaveStep.Validate) throw new InvalidOperationException($"{Step} takes no veto");
        _veto = reason;
    }

    /// <summary>
    /// Watches the current step and each further one, until the node on this machine has left. In the steps Validate
    /// and Start, a node waits for a limited time until the client asks for the next step. The watch survives a crash
    /// of the node, after which the step Staying ends all steps that were open.
    /// </summary>
    /// <param name="link">The link to the local node.</param>
    /// <param name="program">The client's name, which operators see. The first 64 bytes are kept.</param>
    /// <param name="allMembers">
    /// Whether to include the steps of other members. A remote node reports only its own.
    /// </param>
    /// <param name="cancellation">Ends the watch.</param>
    internal static async IAsyncEnumerable<NodeLeave> WatchAsync(
        INodeLink link, string program, bool allMembers, [EnumeratorCancellation] CancellationToken cancellation)
    {
        while (true)
        {
            using var connection = await link.WaitForNodeAsync(cancellation).ConfigureAwait(false);
            var call = WatchCallId;
            await connection.SendAsync(new WatchLeave(program, allMembers), cancellation, call).ConfigureAwait(false);
            while (await connection.ReadAsync(cancellation).ConfigureAwait(false) is { } response)
            {
                if (response is not { Call: WatchCallId, Answer: LeaveStepTold(var step, var number, var node) })
                    continue;
                var leave = new NodeLeave(step, node);
                yield return leave;
                var hasLocalNodeLeft = step == LeaveStep.Completed && node == "";
                if (hasLocalNodeLeft) yield break;
                var finish = new FinishLeaveStep(WatchCallId, number, leave._veto, node);
                call++;
                await connection.SendAsync(finish, cancellation, call).ConfigureAwait(false);
            }

            await ClientEnvironment.DelayAsync(RetryDelay, cancellation).ConfigureAwait(false);
        }
    }
}
