using Ocf.Configuration;
using Ocf.Real;

namespace Ocf.Lab;

/// <summary>
/// Runs an <c>ocf arbiter run</c> process in the lab's own namespace, with the cluster already admitted.
/// </summary>
internal sealed class LabArbiter
{
    private readonly LabShell _shell;
    private readonly string _folder;
    private Task _ended = Task.CompletedTask;
    private int _processId;

    public LabArbiter(LabShell shell, string folder, int port, ClusterKey key)
    {
        _shell = shell;
        _folder = folder;
        Directory.CreateDirectory(folder);
        new Admissions(Path.Combine(folder, "clusters")).SetKeys(key.Name, TlsIdentity.FromClusterKey(key).Fingerprint);
        Address =
            new ArbiterAddress(LabNetwork.ArbiterHost, port, ArbiterProcess.LoadOrCreateIdentity(folder).Fingerprint);
        shell.Run($"ip addr replace {Address.Host}/24 dev lab0");
    }

    public ArbiterAddress Address { get; }

    /// <summary>Starts the process if it is not running, and then pauses or resumes it.</summary>
    public void Run(bool isPaused)
    {
        if (_ended.IsCompleted) Start();
        _ = Libc.Signal(_processId, isPaused ? Libc.Stop : Libc.Continue);
    }

    public void Kill()
    {
        if (!_ended.IsCompleted) _ = Libc.Signal(_processId, Libc.Kill);
        _ended.Wait();
    }

    /// <summary>
    /// Kills the arbiter and deletes its votes. The key and the admission stay, as if an operator had restored them.
    /// </summary>
    public void Wipe()
    {
        Kill();
        _shell.Run($"rm -rf {_folder}/votes");
    }

    private void Start()
    {
        var pidFile = Path.Combine(_folder, "pid");
        var ended = new TaskCompletionSource();
        File.Delete(pidFile);
        _ended = ended.Task;
        _shell.Start(
            $"echo $$ > {pidFile}; exec {LabProgram.Current.QuotedCommand} arbiter run --data {_folder} "
            + $"--address {Address.Host} --port {Address.Port} 2>> {_folder}/log",
            _ => ended.SetResult());
        // Poll every millisecond until the shell has written its process id.
        while (true)
        {
            _processId = LabNode.ReadPidFile(pidFile);
            if (_processId != 0) return;
            if (_ended.Wait(1)) throw new IOException("the arbiter does not start");
        }
    }
}
