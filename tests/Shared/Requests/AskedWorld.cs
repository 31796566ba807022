using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary>What <see cref="EveryRequestRules"/> need of a world with simulated or real nodes.</summary>
public abstract class AskedWorld
{
    /// <summary>The time of the world, since any moment.</summary>
    protected abstract TimeSpan Now { get; }

    /// <summary>How long an answer may take that waits for nothing.</summary>
    protected abstract TimeSpan Promptly { get; }

    protected abstract Task BecomeQuorateAsync();

    /// <summary>As an administrator, to the only node that runs in a cluster of three.</summary>
    protected abstract Task<IAskingClient> ConnectAloneAsync();

    protected abstract void StartOtherNodes();

    /// <param name="access">What the user of the program may do.</param>
    protected abstract Task<IAskingClient> ConnectAsync(ClientAccess? access);

    protected abstract void KillNode();

    /// <summary>How much the node keeps for programs.</summary>
    protected abstract Task<int> CountKeptAsync();

    /// <summary>The node takes its requests while no program reads. A real node does that by itself.</summary>
    protected virtual void LetNodeWork()
    {
    }

    /// <summary>Lets a moment pass.</summary>
    protected abstract Task PauseAsync();
}
