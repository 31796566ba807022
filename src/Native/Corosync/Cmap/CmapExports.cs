using System.Runtime.InteropServices;
using System.Text;
using Calls = Ocf.Native.HandleCalls<Ocf.Native.CmapHandle>;

namespace Ocf.Native;

/// <summary>
/// The functions of <c>corosync/cmap.h</c>. The map is read-only, so changing and tracking keys is not supported.
/// <c>Calls</c> looks up the handle, passes it to the lambda, and turns an exception into a <see cref="CsError"/>.
/// <c>Cs.CallVoid</c> does only the last of these.
/// </summary>
internal static unsafe class CmapExports
{
    [UnmanagedCallersOnly(EntryPoint = "cmap_initialize")]
    public static CsError Initialize(long* handle) => Calls.Initialize(handle, () => new());

    /// <summary>Supports only map 0, the configuration map.</summary>
    [UnmanagedCallersOnly(EntryPoint = "cmap_initialize_map")]
    public static CsError InitializeMap(long* handle, int map) =>
        map == 0 ? Calls.Initialize(handle, () => new()) : CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "cmap_get")]
    public static CsError Get(long handle, byte* key, void* value, nuint* length, CmapType* type) => Cs.CallVoid(() =>
    {
        var entry = Handles.Get<CmapHandle>(handle).Get(Arguments.ReadText(key));
        if (value is not null)
        {
            Arguments.RequireNotNull(length);
            entry.Value.CopyTo(new Span<byte>(value, int.CreateSaturating(*length)));
        }

        WriteLengthAndType(entry, length, type);
    });

    [UnmanagedCallersOnly(EntryPoint = "cmap_get_string")]
    public static CsError GetString(long handle, byte* key, nint* value) => Calls.Get(handle, value, cmap =>
    {
        var text = cmap.Get(Arguments.ReadText(key), CmapType.String);
        // Use native memory, because the caller releases it with free().
        var copy = NativeMemory.Alloc((nuint)text.Length);
        text.CopyTo(new Span<byte>(copy, text.Length));
        return (nint)copy;
    });

    // The map has only strings, uint8 and uint32 values. The getters for all other types pass CmapType.Other, which
    // matches no key, so they always return an error.
    [UnmanagedCallersOnly(EntryPoint = "cmap_get_int8")]
    public static CsError GetInt8(long handle, byte* key, void* value) =>
        CopyTypedValue(handle, key, value, CmapType.Other);

    [UnmanagedCallersOnly(EntryPoint = "cmap_get_uint8")]
    public static CsError GetUInt8(long handle, byte* key, void* value) =>
        CopyTypedValue(handle, key, value, CmapType.UInt8);

    [UnmanagedCallersOnly(EntryPoint = "cmap_get_int16")]
    public static CsError GetInt16(long handle, byte* key, void* value) =>
        CopyTypedValue(handle, key, value, CmapType.Other);

    [UnmanagedCallersOnly(EntryPoint = "cmap_get_uint16")]
    public static CsError GetUInt16(long handle, byte* key, void* value) =>
        CopyTypedValue(handle, key, value, CmapType.Other);

    [UnmanagedCallersOnly(EntryPoint = "cmap_get_int32")]
    public static CsError GetInt32(long handle, byte* key, void* value) =>
        CopyTypedValue(handle, key, value, CmapType.Other);

    [UnmanagedCallersOnly(EntryPoint = "cmap_get_uint32")]
    public static CsError GetUInt32(long handle, byte* key, void* value) =>
        CopyTypedValue(handle, key, value, CmapType.UInt32);

    [UnmanagedCallersOnly(EntryPoint = "cmap_get_int64")]
    public static CsError GetInt64(long handle, byte* key, void* value) =>
        CopyTypedValue(handle, key, value, CmapType.Other);

    [UnmanagedCallersOnly(EntryPoint = "cmap_get_uint64")]
    public static CsError GetUInt64(long handle, byte* key, void* value) =>
        CopyTypedValue(handle, key, value, CmapType.Other);

    [UnmanagedCallersOnly(EntryPoint = "cmap_get_float")]
    public static CsError GetFloat(long handle, byte* key, void* value) =>
        CopyTypedValue(handle, key, value, CmapType.Other);

    [UnmanagedCallersOnly(EntryPoint = "cmap_get_double")]
    public static CsError GetDouble(long handle, byte* key, void* value) =>
        CopyTypedValue(handle, key, value, CmapType.Other);

    [UnmanagedCallersOnly(EntryPoint = "cmap_iter_init")]
    public static CsError BeginIteration(long handle, byte* prefix, long* iteration) =>
        Calls.Get(handle, iteration, cmap => cmap.BeginIteration(prefix is null ? "" : Arguments.ReadText(prefix)));

    [UnmanagedCallersOnly(EntryPoint = "cmap_iter_next")]
    public static CsError Next(long handle, long iteration, byte* key, nuint* length, CmapType* type) =>
        Cs.CallVoid(() =>
        {
            const int maxKeyLength = 255;
            Arguments.RequireNotNull(key);
            var entry = Handles.Get<CmapHandle>(handle).Next(iteration);
            Encoding.UTF8.GetBytes(entry.Key + '\0', new Span<byte>(key, maxKeyLength));
            WriteLengthAndType(entry, length, type);
        });

    [UnmanagedCallersOnly(EntryPoint = "cmap_iter_finalize")]
    public static CsError EndIteration(long handle, long iteration) =>
        Calls.Do(handle, cmap => cmap.EndIteration(iteration));

    [UnmanagedCallersOnly(EntryPoint = "cmap_finalize")]
    public static CsError Close(long handle) => Calls.Close(handle);

    [UnmanagedCallersOnly(EntryPoint = "cmap_fd_get")]
    public static CsError GetFd(long handle, int* fd) => Calls.GetFd(handle, fd);

    [UnmanagedCallersOnly(EntryPoint = "cmap_dispatch")]
    public static CsError Dispatch(long handle, DispatchMode mode) => Calls.Dispatch(handle, mode);

    [UnmanagedCallersOnly(EntryPoint = "cmap_context_get")]
    public static CsError GetContext(long handle, nint* context) => Calls.GetContext(handle, context);

    [UnmanagedCallersOnly(EntryPoint = "cmap_context_set")]
    public static CsError SetContext(long handle, nint context) => Calls.SetContext(handle, context);

    [UnmanagedCallersOnly(EntryPoint = "cmap_set")]
    public static CsError Set() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "cmap_set_int8")]
    public static CsError SetInt8() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "cmap_set_uint8")]
    public static CsError SetUInt8() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "cmap_set_int16")]
    public static CsError SetInt16() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "cmap_set_uint16")]
    public static CsError SetUInt16() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "cmap_set_int32")]
    public static CsError SetInt32() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "cmap_set_uint32")]
    public static CsError SetUInt32() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "cmap_set_int64")]
    public static CsError SetInt64() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "cmap_set_uint64")]
    public static CsError SetUInt64() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "cmap_set_float")]
    public static CsError SetFloat() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "cmap_set_double")]
    public static CsError SetDouble() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "cmap_set_string")]
    public static CsError SetString() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "cmap_delete")]
    public static CsError Delete() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "cmap_inc")]
    public static CsError Inc() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "cmap_dec")]
    public static CsError Dec() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "cmap_track_add")]
    public static CsError TrackAdd() => CsError.NotSupported;

    [UnmanagedCallersOnly(EntryPoint = "cmap_track_delete")]
    public static CsError TrackDelete() => CsError.NotSupported;

    /// <summary>Copies a key's value if it has the expected type. No key has <see cref="CmapType.Other"/>.</summary>
    private static CsError CopyTypedValue(long handle, byte* key, void* value, CmapType type) =>
        Calls.Do(handle, cmap =>
        {
            Arguments.RequireNotNull(value);
            var bytes = cmap.Get(Arguments.ReadText(key), type);
            bytes.CopyTo(new Span<byte>(value, bytes.Length));
        });

    private static void WriteLengthAndType(CmapEntry entry, nuint* length, CmapType* type)
    {
        if (length is not null) *length = (nuint)entry.Value.Length;
        if (type is not null) *type = entry.Type;
    }
}
