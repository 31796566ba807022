using System.Globalization;
using Ocf.Groups;

namespace Ocf.Client;

/// <summary>One entry of the replicated state.</summary>
/// <param name="Key">The whole key.</param>
/// <param name="Value">What it says. An integer is in decimal digits, and bytes are in base64.</param>
/// <param name="Revision">
/// The revision that changed it last. A change can demand that it still is (<see cref="ClusterState.TrySetAsync"/>).
/// </param>
/// <param name="Created">The revision that made it. Of a held entry it is the token of its holder.</param>
/// <param name="Holder">The node whose client holds it; empty if it stays by itself.</param>
/// <param name="Type">That of the value that was written last.</param>
public sealed record Entry(
    string Key, string Value, ulong Revision, ulong Created, string Holder, StateType Type = StateType.Text)
{
    /// <summary>Null if the value is no integer.</summary>
    public long? Integer => Type == StateType.Integer ? long.Parse(Value, CultureInfo.InvariantCulture) : null;

    /// <summary>A new copy each time; null if the value is not bytes.</summary>
    public byte[]? Bytes => Type == StateType.Bytes ? Convert.FromBase64String(Value) : null;
}

/// <summary>What has changed in the replicated state, or all of it.</summary>
/// <param name="Revision">Grows with each change of any entry.</param>
/// <param name="IsWhole">The entries are all that there are. Others that the client knew are gone.</param>
/// <param name="Entries">As they are now.</param>
/// <param name="Removed">The keys of entries that are gone.</param>
public sealed record StateUpdate(
    ulong Revision, bool IsWhole, IReadOnlyList<Entry> Entries, IReadOnlyList<string> Removed);
