using System.Globalization;

namespace Ocf.Real;

/// <summary>
/// The state and rules of shared storage that itself refuses the writes of fenced nodes (paper 4.4.3, after Brower's
/// GRITS protocol). The storage belongs to one group of nodes, and refuses any request whose fencing token is older
/// than the newest one it has accepted. Only a coordinator with quorum issues tokens.
/// </summary>
/// <param name="Group">Empty until the first <c>set-group</c>.</param>
/// <param name="Generation">The newest fencing token that has been accepted.</param>
/// <param name="Denied">The nodes whose writes are refused.</param>
internal sealed record StorageGuard(string Group, ulong Generation, IReadOnlyList<string> Denied)
{
    private const int MaxDenied = 1024;

    public static StorageGuard Unowned { get; } = new(Group: "", Generation: 0, Denied: []);

    /// <summary>Checks a request of the form <c>VERB GROUP TOKEN ARGUMENTS</c>.</summary>
    /// <param name="next">The state after the request, if it is obeyed.</param>
    /// <returns>Why the request is refused; null if it is to be obeyed.</returns>
    public string? CheckRequest(string request, out StorageGuard next)
    {
        next = this;
        var words = request.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (words is not [var verb, var group, var tokenText, .. var arguments]
            || !ulong.TryParse(tokenText, NumberStyles.None, CultureInfo.InvariantCulture, out var token))
            return "a request is 'query', or VERB GROUP TOKEN and the arguments of the verb";
        if (Group == "" && verb != "set-group") return "the storage has no group yet: begin with set-group";
        if (Group != "" && Group != group) return $"the storage belongs to {Group}";
        // Compare as serial numbers (RFC 1982), so that a token that has wrapped around still counts as newer.
        if (Group != "" && unchecked((long)(token - Generation)) < 0)
            return string.Create(CultureInfo.InvariantCulture, $"token {token} is older than generation {Generation}");
        // The denied nodes after this request, or null if the verb is unknown or has the wrong number of arguments.
        var denied = (verb, arguments.Length) switch
        {
            ("set-group" or "set-generation", 0) or ("write", > 1) => Denied,
            ("allow", > 0) => [.. Denied.Except(arguments)],
            ("deny", > 0) => [.. Denied.Union(arguments)],
            _ => null,
        };
        if (denied is null) return "the verbs are set-group, set-generation, allow NODES, deny NODES, write NODE TEXT";
        if (denied.Count > MaxDenied) return $"at most {MaxDenied} nodes can be denied";
        if (verb == "write" && denied.Contains(arguments[0])) return $"{arguments[0]} is denied";
        next = new StorageGuard(group, token, denied);
        return null;
    }

    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture, $"group={Group} generation={Generation} denied={string.Join(',', Denied)}");
}
