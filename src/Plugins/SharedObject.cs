using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Ocf.Plugins;

/// <summary>
/// Loads a native plug-in from an in-memory copy of the bytes that <see cref="PluginFile"/> has checked. Overwriting
/// the file afterwards therefore cannot harm a node.
/// </summary>
internal static partial class SharedObject
{
    private const int CloseOnExec = 1;

    // RTLD_NOW: a missing symbol must fail the load, and not crash the node at the first tie-break.
    private const int BindNow = 2;

    // The size of Elf64_Ehdr, and the offset of its e_shoff field.
    private const int HeaderLength = 64, SectionTableOffset = 40;

    // Cache the libraries, because native code is never unloaded and a cluster file is read many times. Each copy stays
    // open, because dlopen() identifies a library by its path, which contains the descriptor number.
    private static readonly List<(byte[] Bytes, SafeFileHandle Copy, nint Library)> Loaded = [];

    public static nint Load(string path)
    {
        var bytes = PluginFile.Read(path);
        // The magic number of an ELF file, followed by its class, in which 2 means 64 bits.
        if (bytes.Length < HeaderLength || !bytes.AsSpan().StartsWith("\u007fELF\u0002"u8))
            throw new PluginRefused($"{path} is not a 64-bit shared object; build it with: cc -shared -fPIC");
        // Reject a truncated file, because dlopen() would map its missing end and crash there.
        if (BitConverter.ToUInt64(bytes, SectionTableOffset) > (ulong)bytes.Length)
            throw new PluginRefused($"{path} is truncated; copy it again");
        lock (Loaded)
        {
            var cachedLibrary = Loaded.Find(each => each.Bytes.SequenceEqual(bytes)).Library;
            return cachedLibrary != 0 ? cachedLibrary : LoadCopy(bytes);
        }
    }

    private static nint LoadCopy(byte[] bytes)
    {
        var descriptor = CreateMemoryFile("ocf-plugin", CloseOnExec);
        if (descriptor < 0) throw new IOException(Marshal.GetLastPInvokeErrorMessage());
        var copy = new SafeFileHandle(descriptor, ownsHandle: true);
        var name = $"/proc/self/fd/{descriptor}";
        RandomAccess.Write(copy, bytes, 0);
        // Call dlerror() once in advance. The .NET runtime resolves an import at its first call, and resolving
        // dlerror() after a failed dlopen() would clear the error that is to be read.
        LastError();
        var library = Open(name, BindNow);
        if (library == 0)
        {
            // Close the copy, and report the loader's message without the /proc path, which means nothing to a user.
            using (copy)
                throw new IOException(Marshal.PtrToStringUTF8(LastError())?.Replace($"{name}: ", ""));
        }

        Loaded.Add((bytes, copy, library));
        return library;
    }

    [LibraryImport("libc", EntryPoint = "memfd_create", SetLastError = true)]
    private static partial int CreateMemoryFile([MarshalAs(UnmanagedType.LPUTF8Str)] string name, int flags);

    [LibraryImport("libdl.so.2", EntryPoint = "dlopen", StringMarshalling = StringMarshalling.Utf8)]
    private static partial nint Open(string path, int flags);

    [LibraryImport("libdl.so.2", EntryPoint = "dlerror")]
    private static partial nint LastError();
}
