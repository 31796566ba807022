using Ocf.Hosting;

namespace Ocf.Client;

/// <summary>
/// A pool of connections to the node, shared by the <see cref="Hold"/> objects of one <see cref="Cluster"/>, such as
/// election candidates and semaphore permits. The node limits the open calls on a connection, so the pool opens another
/// one when all are full.
/// </summary>
internal sealed class ElectionLines(INodeLink link)
{
    private readonly Dictionary<LockLine, int> _reserved = [];
    private readonly SemaphoreSlim _connecting = new(1);

    public INodeLink Link => link;

    /// <summary>Reserves room for one open call on a connection, until <see cref="Return"/>.</summary>
    public Task<LockLine> ReserveAsync(CancellationToken cancellation) =>
        link.Node.RetryAsync(AttemptAsync, link.Node.WaitLimit, cancellation);

    public void Return(LockLine line)
    {
        lock (_reserved)
            if (_reserved.TryGetValue(line, out var calls))
                _reserved[line] = calls - 1;
    }

    private async Task<LockLine> AttemptAsync(CancellationToken cancellation)
    {
        await _connecting.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            if (TryReserve() is { } open) return open;
            var line = new LockLine(await link.Node.OpenSessionAsync(cancellation).ConfigureAwait(false));
            lock (_reserved) _reserved.Add(line, 1);
            return line;
        }
        finally
        {
            _connecting.Release();
        }
    }

    private LockLine? TryReserve()
    {
        lock (_reserved)
            foreach (var (line, calls) in _reserved)
            {
                if (line.IsOver) _reserved.Remove(line);
                if (calls == ProgramCalls.MaxOpen || !line.TryUse()) continue;
                _reserved[line] = calls + 1;
                return line;
            }

        return null;
    }
}
