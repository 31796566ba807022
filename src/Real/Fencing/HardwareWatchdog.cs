using System.Runtime.InteropServices;
using System.Text;
using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// The watchdog of this machine (<c>/dev/watchdog</c>, paper 4.4.3). It resets the machine if this process does not
/// write to it ("feed" it) in time, even if the process hangs or has died.
/// </summary>
/// <param name="ioctl">The <c>ioctl</c> of the system.</param>
/// <param name="sysfsFolder">The folder in which the kernel describes its watchdogs.</param>
internal sealed class HardwareWatchdog(HardwareWatchdog.Control ioctl, string sysfsFolder) : IDisposable
{
    public const string DefaultPath = "/dev/watchdog";
    public const string DefaultSysfsFolder = "/sys/class/watchdog";

    // The ioctl requests WDIOC_SETTIMEOUT and WDIOC_GETSUPPORT, and the option WDIOF_MAGICCLOSE.
    private const uint SetTimeoutRequest = 0xC0045706;
    private const uint GetSupportRequest = 0x80285700;
    private const int MagicCloseOption = 0x100;

    /// <summary>
    /// The magic close character, which stops the watchdog when the file is closed. Without it a close changes nothing.
    /// </summary>
    private const byte DisarmCharacter = (byte)'V';

    /// <summary>The open device, whose watchdog is armed; null while this process does not have it open.</summary>
    private FileStream? _file;
    private bool _isResetting;

    public delegate int Control(int descriptor, nuint request, ref int value);

    public static string? WhyNotUsable(string path) =>
        File.Exists(path) ? null : $"this machine has no {path}; load the driver of its watchdog, such as softdog";

    /// <summary>
    /// Executes a request. <c>KeepOn</c> arms and feeds the watchdog, <c>On</c> disarms it, and any other action resets
    /// the machine.
    /// </summary>
    public PowerReply Execute(PowerCall call, string path)
    {
        // A late feed must not prevent a reset that has been triggered.
        if (_isResetting) return new PowerReply(call.Id, PowerOutcome.Off, "the machine is being reset");
        try
        {
            switch (call.Action)
            {
                case PowerAction.KeepOn:
                    _file ??= OpenAndArm(path, call);
                    _file.WriteByte(0);
                    return new PowerReply(call.Id, PowerOutcome.On, Reason: "");
                case PowerAction.On:
                    _file ??= OpenFile(path); // An earlier process may have armed it.
                    _file.WriteByte(DisarmCharacter);
                    _file.Dispose();
                    _file = null;
                    return new PowerReply(call.Id, PowerOutcome.On, Reason: "");
                default:
                    // Trigger a reset with a timeout of one second. A driver that does not support that keeps its old
                    // timeout. The file stays open, because closing it would feed the watchdog once more.
                    _file ??= OpenAndArm(path, call);
                    _isResetting = true;
                    TrySetTimeout(_file, seconds: 1);
                    return new PowerReply(call.Id, PowerOutcome.Off, Reason: "");
            }
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or ObjectDisposedException)
        {
            return new PowerReply(call.Id, PowerOutcome.Failed, $"{path}: {fault.Message}");
        }
    }

    public void Dispose() => _file?.Dispose();

    private static FileStream OpenFile(string path) =>
        new(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);

    /// <summary>Opens the device, which arms it, and sets its timeout. Throws if it is unfit for fencing.</summary>
    private FileStream OpenAndArm(string path, PowerCall call)
    {
        var file = OpenFile(path);
        // Round down to whole seconds, because the other nodes would not wait for a longer timeout.
        var seconds = Math.Max(1, (int)call.Timeout.TotalSeconds);
        var fault = TrySetTimeout(file, seconds)
            ? WhyStoppedByClose(file)
            : $"it cannot be set to {seconds} s: {Marshal.GetLastPInvokeErrorMessage()}";
        if (fault is null) return file;
        // Opening has armed the watchdog, so disarm it again, unless other nodes may already rely on it.
        var mayBeReliedOn = call.IsRunning;
        using (file)
        {
            if (!mayBeReliedOn) file.WriteByte(DisarmCharacter);
        }

        throw new IOException(fault);
    }

    /// <summary>
    /// Returns an error if closing the file would stop the watchdog, and otherwise null. The kernel closes the file of
    /// a process that dies, which stops a driver without <c>WDIOF_MAGICCLOSE</c>. The node's resources would then keep
    /// running while the others assume that it was reset.
    /// </summary>
    private string? WhyStoppedByClose(FileStream file)
    {
        Span<int> info = new int[10]; // struct watchdog_info: options, firmware, 32 bytes of identity.
        // If the driver does not answer, go on as if it had no options and an empty identity.
        if (ioctl((int)file.SafeFileHandle.DangerousGetHandle(), GetSupportRequest, ref info[0]) != 0) info.Clear();
        var identity = Encoding.UTF8.GetString(MemoryMarshal.AsBytes(info[2..])).Split('\0')[0];
        // ipmi_watchdog has the magic close, but declares no options.
        if ((info[0] & MagicCloseOption) != 0 || identity == "IPMI") return null;
        // The kernel describes the device in sysfs under its file name. /dev/watchdog is an alias of /dev/watchdog0.
        var name = File.ResolveLinkTarget(file.Name, returnFinalTarget: true)?.Name ?? Path.GetFileName(file.Name);
        var folder = Path.Combine(sysfsFolder, name == "watchdog" ? "watchdog0" : name);
        // With "nowayout", nothing can stop the watchdog. The identity shows that the folder describes this device.
        var isUnstoppable = ReadAttribute("identity") == identity && ReadAttribute("nowayout") == "1";
        return isUnstoppable
            ? null
            : "its driver has no WDIOF_MAGICCLOSE, so it would stop if this process died; "
                + "load it with nowayout=1, or use another watchdog";

        string? ReadAttribute(string key) =>
            File.Exists(Path.Combine(folder, key)) ? File.ReadAllText(Path.Combine(folder, key)).TrimEnd('\n') : null;
    }

    /// <summary>Sets the timeout. Returns false if that fails, or if the driver chooses a longer one.</summary>
    private bool TrySetTimeout(FileStream file, int seconds)
    {
        var actualSeconds = seconds;
        return ioctl((int)file.SafeFileHandle.DangerousGetHandle(), SetTimeoutRequest, ref actualSeconds) == 0
            && actualSeconds <= seconds;
    }
}
