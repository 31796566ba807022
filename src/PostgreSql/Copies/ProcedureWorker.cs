using System.Text.Unicode;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>This node's checks for a procedure, and the outcome of the last thing that it has done for one.</summary>
internal sealed class ProcedureWorker(ServerPaths paths, ManagedServer server, NodeId self, Action wake) : IDisposable
{
    private static readonly TimeSpan CheckTimeout = TimeSpan.FromMinutes(30);

    private (ulong Round, Task Work)? _last;
    private CancellationTokenSource? _check;
    private string? _permit;

    public ProcedureWork? Work => _last is var (round, work)
        ? new(round, work.IsCompleted ? FailureOf(work.Exception?.InnerException) : null)
        : null;

    /// <summary>The text as one line of at most so many bytes.</summary>
    public static string Fit(string text, int bytes)
    {
        var line = PlainText.Line(text);
        Utf8.FromUtf16(line, stackalloc byte[bytes], out var fitting, out _);
        return line[..fitting];
    }

    public void Examine(DatabaseRecord record, DatabaseProcedure procedure, bool isPrimary)
    {
        Dispose();
        var work = new NewData(paths, server, (_check = new CancellationTokenSource(CheckTimeout)).Token);
        server.IsInspected = isPrimary && procedure.Goal.Task == DatabaseTask.Upgrade;
        if (server.IsInspected) server.KeepRules();
        _last = (procedure.Round, Background.Run(Check, wake));

        void Check()
        {
            var upgrade = new UpgradeJob(paths, server, work, record, procedure);
            var restore = new RestoreJob(paths, server, work, record, procedure);
            if (procedure.Goal.Place is not { } place) restore.Check(isPrimary);
            else if (procedure.Goal.Task == DatabaseTask.Upgrade) upgrade.Check(place, isPrimary);
            else upgrade.CheckWayBack(place, wasPrimary: procedure.Node == self);
        }
    }

    /// <summary>The work of the stage <see cref="DatabaseStage.Working"/>.</summary>
    public void Replace(DatabaseRecord record, DatabaseProcedure procedure, NewData work)
    {
        if (procedure.From is { } from) new UpgradeJob(paths, server, work, record, procedure).Run(from);
        else new RestoreJob(paths, server, work, record, procedure).Run();
    }

    /// <param name="work">Null if it was cancelled, which says nothing of the procedure.</param>
    public void Watch(ulong round, Task? work) => _last = work is null ? null : (round, work);

    /// <summary>Ends a check that nobody waits for, and lets the parameters name the version that is wanted.</summary>
    public void Follow(DatabaseProcedure? procedure)
    {
        if (_check is not null && procedure?.Round != _last?.Round) Dispose();
        var permit = procedure is { Stage: DatabaseStage.Checking or DatabaseStage.Ready, IsCheckOnly: false }
            ? $"{procedure.Goal.Place?.Version}"
            : "";
        if (permit == _permit) return;
        if (permit == "") File.Delete(paths.PermitFile);
        else ServerFiles.Keep(paths.PermitFile, permit);
        _permit = permit;
    }

    public void Dispose()
    {
        if (_check is null) return;
        _check.Cancel();
        if (_last is var (_, work)) Task.WaitAny([work], Postmaster.KillTimeout);
        _check.Dispose();
        (_check, _last, server.IsInspected) = (null, null, false);
    }

    private string FailureOf(Exception? fault) => fault is null ? "" : Fit(
        $"on {server.Context.Self?.Name}, "
            + (fault is OperationCanceledException ? "the check does not end" : fault.Message),
        DatabaseProcedure.MaxFailure);
}
