using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Reads and writes a resource's <c>process</c> key: the user, resource limits and other settings of its processes.
/// </summary>
internal static class ProcessText
{
    /// <summary>The supported resource limits, named as in prlimit(1).</summary>
    private static readonly string[] LimitNames = ["as", "core", "cpu", "fsize", "memlock", "nofile", "nproc", "stack"];

    public static ProcessOptions Read(ValueReader values, YamlNode? node, YamlNode? agent)
    {
        if (values.Mapping(node, "'process'") is not { } mapping) return ProcessOptions.None;
        var options = ResourceOptions.Process.Read(values, mapping, ProcessOptions.None) with
        {
            Limits = [.. ReadLimits(values, mapping.Get("limits"))],
        };
        mapping.Finish();
        // An agent of the form CLASS:NAME, such as systemd:nginx, is a system service unless the class is "ocf".
        if (options.User != "" && agent is YamlScalar name && name.Value.Split(':') is [not "ocf", _])
            values.Diagnostics.Error(
                mapping.Mapping.Place, Codes.Contradiction,
                $"'{name.Value}' takes its user from its unit or init script; remove 'user'");
        return options;
    }

    public static MappingBuilder Write(ProcessOptions options) => new MappingBuilder()
        .AddOptions(ResourceOptions.Process, options)
        .AddUnlessEmpty(
            "limits",
            options.Limits.Aggregate(new MappingBuilder(), (builder, each) => builder.Add(each.Key, each.Value)));

    private static IEnumerable<KeyValuePair<string, string>> ReadLimits(ValueReader values, YamlNode? node)
    {
        if (values.Mapping(node, "'limits'") is not { } limits) yield break;
        foreach (var name in LimitNames)
        {
            if (values.Scalar(limits.Get(name), $"'{name}'") is not { Value: var value } limit) continue;
            var isWholeNumber = value.All(char.IsAsciiDigit) && ulong.TryParse(value, out _);
            if (value != "unlimited" && !isWholeNumber)
                values.Diagnostics.Error(limit.Place, Codes.OutOfBounds, $"'{name}' is a whole number, or unlimited");
            yield return KeyValuePair.Create(name, value);
        }

        limits.Finish();
    }
}
