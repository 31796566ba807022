using System.Collections;
using System.Reflection;
using Ocf.Locks;

namespace Ocf.Tests.Locks;

/// <summary>
/// What a lock manager remembers of a name beyond modes, queues and value, without its numbers. The model knows nothing
/// of it, yet it decides which messages the next step sends, and what is left after a crash.
/// </summary>
internal static class MasterSketch
{
    public static string Of(LockManager? manager, string key)
    {
        var term = Peek(manager, "_viewState");
        var master = Peek(term, "_master");
        var name = (MasteredName?)((IDictionary?)Peek(master, "_names"))?[key];
        var shared = ((IDictionary?)Peek(Peek(Peek(master, "_delegatedToOthers"), "_sharedNames"), "_names"))?[key];
        var witnesses = (name?.Queue.Granted ?? []).Where(each => each.IsWitness)
            .Select(each => $"{each.Id.Node}{each.Mode}").Order();
        var delegated = (DelegatedNames?)Peek(manager, "_delegatedNames");
        return $"{((LockViewState?)term)?.IsOpen} {delegated?.Count} {shared is null} "
            + $"{name?.WriterActivity} {name?.WitnessTimerId > 0} {string.Concat(witnesses)}";
    }

    private static object? Peek(object? owner, string field) =>
        owner?.GetType().GetField(field, BindingFlags.Instance | BindingFlags.NonPublic)!.GetValue(owner);
}
