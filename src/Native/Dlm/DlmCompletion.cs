using Ocf.Locks;

namespace Ocf.Native;

/// <summary>
/// Delivers the result of a lock request to a C client of the DLM library. The client passes a status block with each
/// request, and reads the result from there. If the client cancels or forcibly unlocks the lock while the request is
/// pending, those calls get the same result in their own status blocks.
/// </summary>
/// <param name="request">The request that began the operation.</param>
/// <param name="readsValue">Whether a grant copies the lock's value block to the client.</param>
internal sealed unsafe class DlmCompletion(DlmRequest request, bool readsValue)
{
    private readonly HashSet<nint> _statusBlocks = [(nint)request.Block];

    /// <summary>The address of the client's completion callback, which DLM calls an AST; zero for none.</summary>
    public nint Ast { get; set; }

    /// <summary>The client's argument for the completion callback.</summary>
    public nint Argument { get; set; }

    /// <summary>Null until the result is in the status blocks.</summary>
    public int? Status { get; private set; }

    /// <summary>Adds a cancellation or unlock whose status block must receive the same result.</summary>
    public void AddOverlappingRequest(DlmRequest overlapping)
    {
        _statusBlocks.Add((nint)overlapping.Block);
        if (overlapping.Argument != 0) Argument = overlapping.Argument;
    }

    /// <summary>Writes the result to every status block. A status of zero means that the lock was granted.</summary>
    public void WriteResult(uint lockId, int status, LockTold? grant)
    {
        var flags = grant?.WasDemoted == true ? StatusBlock.Demoted : 0;
        if (status == 0 && grant is not null)
        {
            if (grant.Mode != request.Mode) flags |= StatusBlock.AlternativeMode;
            if (request.HasAny(DlmFlags.ValueBlock) && grant.Value.IsStale) flags |= StatusBlock.ValueNotValid;
            if (readsValue) CopyValue(grant.Value.Content.Bytes.Span, request.Block->Value);
        }

        foreach (var address in _statusBlocks)
        {
            var block = (StatusBlock*)address;
            block->LockId = lockId;
            block->Flags = (byte)flags;
            // Write the status last, because clients poll it.
            Volatile.Write(ref block->Status, status);
        }

        Status = status;
    }

    /// <summary>
    /// Copies a lock value, truncated or padded with zeros, because other clients write values of any length.
    /// </summary>
    private static void CopyValue(ReadOnlySpan<byte> value, Span<byte> target)
    {
        target.Clear();
        value[..Math.Min(value.Length, target.Length)].CopyTo(target);
    }
}
