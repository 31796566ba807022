using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Parses the settings of a resource in the syntax of <c>pcs resource create</c>, and applies them to its YAML mapping:
/// first the agent's parameters, then <c>op monitor interval=10s</c>, <c>meta migration-threshold=3</c>, <c>clone
/// interleave=true</c> and so on.
/// </summary>
internal sealed class ResourceSettingsParser(YamlMapping resource)
{
    /// <summary>The actions that may follow <c>op</c>: all that a timeout option applies to.</summary>
    private static readonly string[] Actions =
        [.. ResourceOptions.Operations.Options
            .SelectMany(option => (option.Type as DurationType)?.TimeoutActions ?? [])];

    /// <summary>The section to which the next words belong.</summary>
    private string _section = "params";

    /// <summary>The action to which the next settings of an <c>op</c> section belong, or empty before one.</summary>
    private string _action = "";

    public YamlMapping Resource { get; private set; } = resource;

    /// <summary>The group that the resource is to join, or empty for none.</summary>
    public string Group { get; private set; } = "";

    /// <summary>Applies the words to the resource. Returns the error, or null on success.</summary>
    public string? Apply(IEnumerable<string> words)
    {
        foreach (var word in words)
        {
            var error = word.Split('=', 2) is [var name, var value] ? ApplySetting(name, value) : ApplyBareWord(word);
            if (error is not null) return error;
        }

        // The words must not end just after 'op' or 'group', which need an action or the name of a group.
        var lacksName = (_section is "op" or "group") && _action == "" && Group == "";
        return lacksName ? $"something is missing behind '{_section}'" : null;
    }

    /// <summary>Appends <c>s</c> to a number without a unit, which counts seconds in Pacemaker.</summary>
    public static string WithUnit(string time) => time.Length > 0 && time.All(char.IsAsciiDigit) ? $"{time}s" : time;

    /// <summary>
    /// Handles a word without <c>=</c>: an action, the name of a group, or the keyword that begins a section. Returns
    /// the error, or null.
    /// </summary>
    private string? ApplyBareWord(string word)
    {
        // The first word after 'op' must be an action. Later, another action may follow without a new 'op'.
        if (_section == "op" && (_action == "" || Actions.Contains(word)))
        {
            _action = word;
            return Actions.Contains(word) ? null : $"there is no action '{word}'.{Suggestion.For(word, Actions)}";
        }

        if (_section == "group" && Group == "")
        {
            Group = word;
            return null;
        }

        if (word is not ("op" or "meta" or "clone" or "promotable" or "group"))
            return $"'{word}' is no setting; write NAME=VALUE, or begin with one of op, meta, clone, promotable, group";
        _section = word == "promotable" ? "clone" : word;
        _action = "";
        if (_section == "clone" && Resource.Find("clone") is null)
            Resource = Resource.Put("clone", new YamlMapping(Place: default, Entries: []));
        if (word == "promotable") Resource = Resource.Put("clone", "promotable", "true");
        return null;
    }

    /// <summary>Applies a <c>NAME=VALUE</c> word to the current section. Returns the error, or null.</summary>
    private string? ApplySetting(string name, string value)
    {
        if (_section is "params" or "meta" or "clone")
        {
            Resource = Resource.Put(_section, name, value);
            return null;
        }

        // The section is 'op' or 'group'. A setting is valid only after an action, as in "op monitor interval=10s".
        if (_section == "group" || _action == "")
            return $"'{name}={value}' stands behind '{_section}', which wants a name";
        if (name == "on-fail")
        {
            Resource = Resource.Put("on-fail", _action, value);
            return null;
        }

        // Accept the zero interval that pcs writes for actions that do not recur.
        if (name == "interval" && _action != "monitor" && value.TrimEnd('s') == "0") return null;
        // Find the resource's key in the cluster file for this setting; null if the setting is not supported.
        var key = (_action, name) switch
        {
            ("monitor", "interval") => "monitor",
            // Promote and demote share the timeouts of start and stop, which must not change as a side effect.
            (not ("promote" or "demote"), "timeout") => ResourceOptions.GetTimeoutOption(_action).Name,
            _ => null,
        };
        if (key is null)
        {
            var validNames = _action switch
            {
                "monitor" => "interval, timeout and on-fail",
                "promote" or "demote" => "on-fail",
                _ => "timeout and on-fail",
            };
            return $"'op {_action}' has no '{name}'; it takes " + validNames;
        }

        Resource = Resource.Put(key, value == "" ? null : MappingBuilder.CreateScalar(WithUnit(value)));
        return null;
    }
}
