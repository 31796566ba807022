using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Reads and writes <c>on-fail</c>: the response to a failure of each action.</summary>
internal static class OnFailText
{
    private static readonly OnFail[] StartResponses =
        [OnFail.Restart, OnFail.Ignore, OnFail.Block, OnFail.Stop, OnFail.Standby, OnFail.Fence];

    /// <summary>
    /// The responses allowed for promote and demote. They exclude <c>ignore</c>, because an instance counts as demoted
    /// only when its agent has reported that.
    /// </summary>
    private static readonly OnFail[] RoleChangeResponses =
        [OnFail.Restart, OnFail.Block, OnFail.Stop, OnFail.Standby, OnFail.Fence];

    /// <summary>The responses allowed for a failed stop. With any other, the resource could run twice.</summary>
    private static readonly OnFail[] StopResponses = [OnFail.Fence, OnFail.Block];

    public static FailurePolicy Read(ValueReader values, YamlNode? node, ClusterProperties properties)
    {
        var defaults = FailurePolicy.Default;
        if (values.Mapping(node, "'on-fail'") is not { } mapping) return defaults;
        var policy = new FailurePolicy(
            ReadResponse("start", StartResponses, defaults.Start),
            ReadResponse("monitor", Enum.GetValues<OnFail>(), defaults.Monitor),
            ReadResponse("promote", RoleChangeResponses, defaults.Promote),
            ReadResponse("demote", RoleChangeResponses, defaults.Demote),
            ReadResponse("stop", StopResponses, defaults.Stop));
        mapping.Finish();
        return policy;

        OnFail ReadResponse(string action, OnFail[] allowed, OnFail otherwise)
        {
            var responseNode = mapping.Get(action);
            var value =
                values.Word(responseNode, $"'{action}'", otherwise, [.. allowed.Select(each => (ToWord(each), each))]);
            if (responseNode is not null && value == OnFail.Fence && !properties.FencingEnabled)
                values.Diagnostics.Error(
                    responseNode.Place,
                    Codes.Contradiction,
                    "'fence' needs 'fencing-enabled: true'; without fencing write 'stop' or 'block'");
            return value;
        }
    }

    public static MappingBuilder Write(FailurePolicy policy)
    {
        var builder = new MappingBuilder();
        foreach (var (action, response) in policy.Special) builder.Add(action, ToWord(response));
        return builder;
    }

    private static string ToWord(OnFail response) => response.ToString().ToLowerInvariant();
}
