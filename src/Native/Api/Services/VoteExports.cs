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
        var group = Arguments.Text(name);
        var given = Sized(options);
        var text = OptionalText(given.Text, "text") ?? "";
        var limit = Arguments.Timeout(timeout);
        Arguments.Require(given.Lost, "on_lost");
        Check(given.Weight is >= 0 and <= JoinVoting.MaxWeight, "a weight is from zero to a million");
        var hasAskedCallback = given.Asked is not null;
        var hasWeight = given.Weight != 0;
        Check(hasAskedCallback == hasWeight, "set weight and on_asked to vote, or neither to subscribe");
        var joined = session.Ask(stop => session.Cluster.JoinVotingAsync(group, text, (int)given.Weight, stop), limit);
        return new VoteHandle(session, joined, given, context).Open();
    });

    [UnmanagedCallersOnly(EntryPoint = "ocf_vote_propose")]
    public static int Propose(
        int group, CProposal* proposal, delegate* unmanaged<int, Errno, CVoteRound*, nint, void> done, nint context) =>
        Posix.Do(() =>
        {
            Arguments.Require(done);
            Handles.Get<VoteHandle>(group).Propose(Sized(proposal).Read(), (error, decided) =>
            {
                using var arena = new Arena();
                done(group, error, decided is null ? null : CVoteRound.Write(decided, arena), context);
            });
        });

    [UnmanagedCallersOnly(EntryPoint = "ocf_vote_cast")]
    public static int Cast(int group, ulong number, int phase, Vote choice, byte* message, byte* state, int timeout) =>
        Posix.Do(() =>
        {
            Check(Enum.IsDefined(choice), $"a choice is OCF_VOTE_REJECT, _APPROVE or _CONTINUE, not {choice}");
            Check(choice != Vote.Reject || state is null, "a vote that rejects cannot amend the state value");
            var ballot = new Ballot(number, phase, choice, OptionalText(message) ?? "", OptionalText(state));
            Handles.Get<VoteHandle>(group).Cast(ballot, Arguments.Timeout(timeout));
        });

    [UnmanagedCallersOnly(EntryPoint = "ocf_vote_leave")]
    public static int Leave(int group) => Posix.Do(() => Handles.Remove<VoteHandle>(group).Close());
}
