using System.Runtime.InteropServices;
using Ocf.Client;
using Ocf.Groups;
using static Ocf.Native.ServiceArguments;

namespace Ocf.Native;

/// <summary>The functions of <c>ocf/election.h</c>.</summary>
internal static unsafe class ElectionExports
{
    [UnmanagedCallersOnly(EntryPoint = "ocf_election_join")]
    public static int Join(int handle, byte* name, CElectionOptions* options, nint context) => Posix.Call(() =>
    {
        var session = Handles.Get<Session>(handle);
        var election = Arguments.ReadText(name);
        var nativeOptions = ReadSizedStruct(options);
        var text = ReadOptionalText(nativeOptions.Text, "text") ?? "";
        // Validate here, because the .NET client would report these errors only later, in the background.
        Check(election != "", "an election needs a name");
        TextLimit.Check(election, StateLimits.Key - "elections/".Length, "the name of an election");
        TextLimit.Check(text, StateLimits.Value, "the text of a leader");
        Check(
            nativeOptions.Lease is 0 or (>= 100 and <= 3_600_000), "a lease is from 100 ms to an hour, or 0 for none");
        Arguments.RequireNotNull(nativeOptions.Elected, "on_elected");
        Arguments.RequireNotNull(nativeOptions.Lost, "on_lost");
        if (session.Ended.IsCancellationRequested) throw session.CreateEndedError();
        var cluster = session.Cluster;
        return new Candidate(session, LeadAsync, nativeOptions, context).Open();

        Task<Hold> LeadAsync(CancellationToken stop) => nativeOptions.Lease == 0
            ? cluster.LeadAsync(election, text, stop)
            : cluster.LeadAsync(election, TimeSpan.FromMilliseconds(nativeOptions.Lease), text, stop);
    });

    [UnmanagedCallersOnly(EntryPoint = "ocf_election_token")]
    public static int Token(int election, ulong* token) => Posix.Run(() =>
    {
        Arguments.RequireNotNull(token);
        *token = Handles.Get<Candidate>(election).GetToken();
    });

    [UnmanagedCallersOnly(EntryPoint = "ocf_election_leave")]
    public static int Leave(int election) => Posix.Run(() => Handles.Remove<Candidate>(election).Close());
}

/// <summary><c>struct ocf_election_options</c></summary>
[StructLayout(LayoutKind.Sequential)]
internal unsafe struct CElectionOptions
{
    // The size of the struct as the C caller compiled it.
    private readonly nuint _size;
    public delegate* unmanaged<int, ulong, nint, void> Elected;
    public delegate* unmanaged<int, Errno, nint, void> Lost;
    public byte* Text;

    /// <summary>The duration of the lease in milliseconds; zero for none.</summary>
    public long Lease;
}
