using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// A client waits for a permit of a semaphore, and has it for as long as this request lasts. Its place in the line is
/// an exclusive entry of its own, so the answers and the rules for a lost node are those of <see cref="HoldEntry"/>.
/// </summary>
/// <param name="Limit">The client has a permit once fewer than so many are before it in the line.</param>
/// <param name="Id">A random number. A request waits until an earlier one with the same number has ended.</param>
[Wire(10, 24), Since(FeatureLevel.Semaphores)]
internal sealed partial record HoldPermit(
    [Max(200)] string Semaphore, int Limit, [Fixed64] ulong Id, [Max(256)] string Text) : ClientRequest
{
    public const string Prefix = "semaphores/";

    /// <summary>A node refuses a request that finds so many holders and waiters.</summary>
    public const int MaxLine = 4096;

    private const int IdDigits = 16;

    public override ClientAccess Needs => ClientAccess.Use;

    public string Key => $"{Prefix}{Semaphore}#" + Id.ToString("x16", CultureInfo.InvariantCulture);

    public bool IsSound => Semaphore != "" && Limit is > 0 and <= MaxLine;

    /// <summary>Whether the key is that of a place at the same semaphore as the given place.</summary>
    public static bool IsBeside(string place, string key) =>
        key.Length == place.Length && key.AsSpan().StartsWith(place.AsSpan(..^IdDigits));

    /// <summary>The revisions that made the places beside one, in order. Each command makes only later ones.</summary>
    public static ulong[] LineOf(string place, StateMachine machine) =>
    [
        .. from entry in machine.Select(place[..^IdDigits], isPrefix: true)
           where entry.IsExclusive && IsBeside(place, entry.Key)
           orderby entry.Created
           select entry.Created,
    ];

    /// <summary>Places of the same revision count as before each other.</summary>
    public static bool Admits(ulong[] line, ulong created, int limit) => line.Length <= limit || created < line[limit];
}
