namespace Ocf.Scenarios;

/// <summary>Validates the names of nodes, resources, devices, steps and scenarios.</summary>
internal static class Names
{
    private const int MaxLength = 63;

    /// <summary>The words with which a scenario selects nodes.</summary>
    private static readonly string[] Selectors = ["any", "all", "one", "random", "minority", "majority", "dc", "owner"];

    /// <summary>The words that have a meaning in conditions or in YAML.</summary>
    private static readonly string[] ReservedWords =
    [
        "and", "or", "not", "implies", "true", "false", "members", "stable", "yes", "no", "on", "off", "null", "none",
    ];

    /// <summary>Returns why the name is invalid, or null if it is valid.</summary>
    public static string? Check(string name, string kindOfName)
    {
        if (name.Length is 0 or > MaxLength) return $"the {kindOfName} must have 1 to {MaxLength} characters";
        var hasValidCharacters = name.All(each => char.IsAsciiLetterOrDigit(each) || each is '.' or '_' or '-');
        if (!hasValidCharacters || !char.IsAsciiLetterOrDigit(name[0]))
            return $"'{name}' cannot be a {kindOfName}: use A-Z, a-z, 0-9, '.', '_' and '-', beginning "
                + $"with a letter or "
                + "a digit";
        return null;
    }

    /// <summary>
    /// Validates a name that conditions and steps can refer to. Such a name must also not be a reserved word or a
    /// number.
    /// </summary>
    public static string? CheckReferable(string name, string kindOfName)
    {
        if (Selectors.Concat(ReservedWords).Contains(name, StringComparer.OrdinalIgnoreCase))
            return $"'{name}' has a meaning of its own and cannot be a {kindOfName}";
        if (name.All(char.IsAsciiDigit) && name.Length > 0) return $"'{name}' is a number and cannot be a {kindOfName}";
        return Check(name, kindOfName);
    }

    /// <summary>Checks that the slices (feature modules) of a testbed declare each name only once.</summary>
    /// <exception cref="ArgumentException">Two slices of a testbed declare the same name.</exception>
    public static void ThrowIfDuplicate(string kindOfName, IEnumerable<string> names)
    {
        foreach (var duplicate in names.CountBy(name => name).Where(each => each.Value > 1))
            throw new ArgumentException($"two slices declare the {kindOfName} {duplicate.Key}");
    }
}
