using System.Runtime.InteropServices;
using System.Text;

namespace Ocf.Native;

/// <summary>Native memory that is freed all at once, such as for the arguments of one callback.</summary>
internal sealed unsafe class Arena : IDisposable
{
    private readonly List<nint> _blocks = [];

    /// <summary>Copies text to native memory as a UTF-8 C string. Returns NULL for null.</summary>
    public byte* CopyText(string? text) => text is null ? null : Copy<byte>(Encoding.UTF8.GetBytes(text));

    /// <summary>
    /// Copies items to native memory, followed by one zeroed item, so that bytes can be read as a C string.
    /// </summary>
    public T* Copy<T>(ReadOnlySpan<T> items) where T : unmanaged
    {
        var block = (T*)NativeMemory.AllocZeroed((nuint)items.Length + 1, (nuint)sizeof(T));
        _blocks.Add((nint)block);
        items.CopyTo(new Span<T>(block, items.Length));
        return block;
    }

    public CountedArray CopyWithCount<T>(ReadOnlySpan<T> items) where T : unmanaged =>
        new(items.Length, (nint)Copy(items));

    public void Dispose()
    {
        foreach (var block in _blocks) NativeMemory.Free((void*)block);
        _blocks.Clear();
    }
}

/// <summary>Two adjacent fields of a C struct: a <c>size_t</c> count, and a pointer to that many items.</summary>
internal readonly record struct CountedArray(nint Count, nint Items);
