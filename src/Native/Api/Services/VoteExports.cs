using System.Runtime.InteropServices;
using Ocf.Groups;
using static Ocf.Native.ServiceArguments;

namespace Ocf.Native;

/// <summary>The functions of <c>ocf/vote.h</c>.</summary>
internal static unsafe class VoteExports
{
    [UnmanagedCallersOnly(EntryPoint = "ocf_vote_join")]
    public static int Join(int handle, byte* name, CVoteOptions* options, nint context, int timeout) => Posix.Call(() =>
    {
        var session = Handles.Get<Session>(handle);
        var groupName = Arguments.ReadText(name);
        var nativeOptions = ReadSizedStruct(options);
        var text = ReadOptionalText(nativeOptions.Text, "text") ?? "";
        var timeLimit = Arguments.ReadTimeout(timeout);
        Arguments.RequireNotNull(nativeOptions.Lost, "on_lost");
        Check(nativeOptions.Weight is >= 0 and <= JoinVoting.MaxWeight, "a weight is from zero to a million");
        var hasAskedCallback = nativeOptions.Asked is not null;
        var hasWeight = nativeOptions.Weight != 0;
        Check(hasAskedCallback == hasWeight, "set weight and on_asked to vote, or neither to subscribe");
        var joined = session.CallService(
            stop => session.Cluster.JoinVotingAsync(groupName, text, (int)nativeOptions.Weight, stop), timeLimit);
        return new VoteHandle(session, joined, nativeOptions, context).Open();
    });

    [UnmanagedCallersOnly(EntryPoint = "ocf_vote_propose")]
    public static int Propose(
        int group, CProposal* proposal, delegate* unmanaged<int, Errno, CVoteRound*, nint, void> done, nint context) =>
        Posix.Run(() =>
        {
            Arguments.RequireNotNull(done);
            Handles.Get<VoteHandle>(group).Propose(ReadSizedStruct(proposal).ToProposal(), (error, decided) =>
            {
                using var arena = new Arena();
                done(group, error, decided is null ? null : CVoteRound.Write(decided, arena), context);
            });
        });

    [UnmanagedCallersOnly(EntryPoint = "ocf_vote_cast")]
    public static int Cast(int group, ulong number, int phase, Vote choice, byte* message, byte* state, int timeout) =>
        Posix.Run(() =>
        {
            Check(Enum.IsDefined(choice), $"a choice is OCF_VOTE_REJECT, _APPROVE or _CONTINUE, not {choice}");
            Check(choice != Vote.Reject || state is null, "a vote that rejects cannot amend the state value");
            var ballot = new Ballot(number, phase, choice, ReadOptionalText(message) ?? "", ReadOptionalText(state));
            Handles.Get<VoteHandle>(group).Cast(ballot, Arguments.ReadTimeout(timeout));
        });

    [UnmanagedCallersOnly(EntryPoint = "ocf_vote_leave")]
    public static int Leave(int group) => Posix.Run(() => Handles.Remove<VoteHandle>(group).Close());
}
