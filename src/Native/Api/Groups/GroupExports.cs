using System.Runtime.InteropServices;
using System.Text;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Native;

/// <summary>The functions of <c>ocf/group.h</c>.</summary>
internal static unsafe class GroupExports
{
    private const uint SafeFlag = 2; // The flag of ocf_group_send that selects safe instead of agreed delivery.

    [UnmanagedCallersOnly(EntryPoint = "ocf_group_join")]
    public static int Join(int session, byte* name, GroupJoinOptions* options, int timeout, nint context) =>
        Posix.Call(() =>
        {
            var groupName = Arguments.ReadText(name);
            if (groupName == "") throw new ErrnoException(Errno.EINVAL, "a group needs a name");
            if (Encoding.UTF8.GetByteCount(groupName) > GroupItem.MaxName)
                throw new ErrnoException(Errno.ENAMETOOLONG, $"a group's name has at most {GroupItem.MaxName} bytes");
            CheckFlags(ServiceArguments.ReadSizedStruct(options).Flags, GroupStream.PrimaryOnlyFlag);
            var group = new GroupStream(Handles.Get<Session>(session), groupName, *options, context);
            return group.Open(Arguments.ReadTimeout(timeout));
        });

    [UnmanagedCallersOnly(EntryPoint = "ocf_group_send")]
    public static int Send(int group, void* data, nuint length, uint flags, int timeout) => Posix.Run(() =>
    {
        CheckFlags(flags, SafeFlag);
        // Copied, because the message may still be on its way after a timeout.
        var content = ServiceArguments.CopyData(data, length, SayInGroup.MaxLength);
        var delivery = flags == SafeFlag ? GroupSend.Safe : GroupSend.Agreed;
        Handles.Get<GroupStream>(group).Send(content, delivery, Arguments.ReadTimeout(timeout));
    });

    [UnmanagedCallersOnly(EntryPoint = "ocf_group_leave")]
    public static int Leave(int group) => Posix.Run(() => Handles.Remove<GroupStream>(group).Close());

    private static void CheckFlags(uint flags, uint knownFlags)
    {
        if ((flags & ~knownFlags) != 0)
            throw new ErrnoException(Errno.EINVAL, $"this call has no flags 0x{flags & ~knownFlags:x}");
    }
}
