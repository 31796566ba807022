using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Reads and writes <c>on-fail</c>: the response to a failure of each action.</summary>
internal static class OnFailText
{
    private static readonly OnFail[] ForStart =
        [OnFail.Restart, OnFail.Ignore, OnFail.Block, OnFail.Stop, OnFail.Standby, OnFail.Fence];

    /// <summary>
    /// The responses allowed for promote and demote. They exclude <c>ignore</c>, because an instance counts as demoted
    /// only when its agent has reported that.
    /// </summary>
    private static readonly OnFail[] ForRole =
        [OnFail.Restart, OnFail.Block, OnFail.Stop, OnFail.Standby, OnFail.Fence];

    /// <summary>The responses allowed for a failed stop. With any other, the resource could run twice.</summary>
    private static readonly OnFail[] ForStop = [OnFail.Fence, OnFail.Block];

    public static FailurePolicy Read(ValueReader values, YamlNode? node, ClusterProperties properties)
    {
        var defaultValue = FailurePolicy.Default;
        if (values.Mapping(node, "'on-fail'") is not { } mapping) return defaultValue;
        var read = new FailurePolicy(
            One("start", ForStart, defaultValue.Start), One("monitor", Enum.GetValues<OnFail>(), defaultValue.Monitor),
            One("promote", ForRole, defaultValue.Promote), One("demote", ForRole, defaultValue.Demote),
            One("stop", ForStop, defaultValue.Stop));
        mapping.Finish();
        return read;

        OnFail One(string action, OnFail[] allowed, OnFail otherwise)
        {
            var given = mapping.Get(action);
            var value = values.Word(given, $"'{action}'", otherwise, [.. allowed.Select(each => (Word(each), each))]);
            if (given is not null && value == OnFail.Fence && !properties.FencingEnabled)
                values.Diagnostics.Error(
                    given.Place,
                    Codes.Contradiction,
                    "'fence' needs 'fencing-enabled: true'; without fencing write 'stop' or 'block'");
            return value;
        }
    }

    public static MappingBuilder Write(FailurePolicy policy)
    {
        var text = new MappingBuilder();
        foreach (var (action, response) in policy.Special) text.Add(action, Word(response));
        return text;
    }

    private static string Word(OnFail response) => response.ToString().ToLowerInvariant();
}
