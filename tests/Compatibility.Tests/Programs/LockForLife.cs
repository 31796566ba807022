// A program takes a lock for as long as it runs, and never uses the handle again. No second copy may get the lock.
using Medallion.Threading;
using Ocf.Client;
using Ocf.Client.DistributedLock;

await Task.Run(async () => { await Connect().AcquireLockAsync("single"); });
for (var round = 0; round < 5; round++)
{
    GC.Collect();
    GC.WaitForPendingFinalizers();
    if (await Connect().TryAcquireLockAsync("single", TimeSpan.FromSeconds(1)) is not null)
        throw new InvalidOperationException("a second copy has got the lock");
}

Console.WriteLine("it works");

static OcfDistributedSynchronizationProvider Connect() => new(new Cluster().Locks);
