using System.Runtime.InteropServices;

namespace Ocf.Native;

/// <summary>The functions of <c>ocf/barrier.h</c>.</summary>
internal static unsafe class BarrierExports
{
    [UnmanagedCallersOnly(EntryPoint = "ocf_barrier_join")]
    public static int Join(int handle, byte* name, CBarrierOptions* options, int timeout) => Posix.Call(() =>
    {
        var session = Handles.Get<Session>(handle);
        var timeLimit = Arguments.ReadTimeout(timeout);
        var barrierName = Arguments.ReadText(name);
        var barrierOptions = ServiceArguments.ReadSizedStruct(options).ToBarrierOptions();
        var joined =
            session.CallService(stop => session.Cluster.JoinBarrierAsync(barrierName, barrierOptions, stop), timeLimit);
        return new BarrierHandle(session, joined).Open();
    });

    [UnmanagedCallersOnly(EntryPoint = "ocf_barrier_wait")]
    public static int Wait(int barrier, byte* text, CBarrierPass** pass, int timeout) => Posix.Call(() =>
    {
        var passed = Handles.Get<BarrierHandle>(barrier)
            .Enter(ServiceArguments.ReadOptionalText(text) ?? "", Arguments.ReadTimeout(timeout));
        if (pass is not null) *pass = Results.Allocate<CBarrierPass>(arena => [CBarrierPass.Create(passed, arena)]);
        // As with pthread_barrier_wait, one party of each pass gets a different result.
        return passed.IsSerial ? 1 : 0;
    });

    [UnmanagedCallersOnly(EntryPoint = "ocf_barrier_leave")]
    public static int Leave(int barrier) => Posix.Run(() => Handles.Remove<BarrierHandle>(barrier).Close());
}
