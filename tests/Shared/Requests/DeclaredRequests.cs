using System.Reflection;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Locks;

namespace Ocf.Tests;

/// <summary>Every request that a component declares, with empty and zero fields.</summary>
internal static class DeclaredRequests
{
    private static readonly Type[] All =
    [
        .. typeof(ClientRequest).Assembly.GetTypes()
            .Where(type => type.IsSubclassOf(typeof(ClientRequest)) && !type.IsAbstract),
    ];

    public static TheoryData<string> Names => [.. All.Select(type => type.Name)];

    public static ClientRequest Of(string name) => (ClientRequest)MakeEmpty(All.Single(type => type.Name == name));

    /// <summary>Every request, about things that are called "x", and with that time wherever it takes one.</summary>
    public static IEnumerable<ClientRequest> Filled(TimeSpan timeout) =>
        All.Select(type => (ClientRequest)Fill(type, type.Name, timeout));

    /// <param name="key">The key by which a repetition is recognised.</param>
    private static object Fill(Type type, string key, TimeSpan timeout)
    {
        var constructor = type.GetConstructors()[0];
        return constructor.Invoke([.. constructor.GetParameters().Select(parameter => parameter switch
        {
            { Name: "Patience" } => timeout,
            { Name: "Once" } => key,
            { Name: "Key" } when type == typeof(HoldEntry) => "held", // Another request writes "x" for good.
            { Name: "Count" } when type == typeof(JoinBarrier) => 1,
            { Name: "TimeToLive" } => TimeSpan.FromHours(1),
            { Name: "Limit" or "Attempts" } when type == typeof(HoldPermit) || type == typeof(PutWithLimit) => 1,
            { Name: "Node" } => EmptyOf(parameter.ParameterType), // The node of the program.
            { HasDefaultValue: true } => parameter.DefaultValue,
            _ when parameter.ParameterType == typeof(string) => "x",
            _ when parameter.ParameterType == typeof(bool) => true,
            _ when parameter.ParameterType == typeof(LockMode) => LockMode.Exclusive,
            _ when parameter.ParameterType == typeof(IReadOnlyList<StateWrite>) => new StateWrite[] { new("x", "x") },
            _ => IsOptional(parameter) ? null : EmptyOf(parameter.ParameterType),
        })]);
    }

    private static object MakeEmpty(Type type)
    {
        var constructor = type.GetConstructors()[0];
        return constructor.Invoke([.. constructor.GetParameters().Select(parameter =>
            IsOptional(parameter) ? null : EmptyOf(parameter.ParameterType))]);
    }

    private static bool IsOptional(ParameterInfo parameter) =>
        new NullabilityInfoContext().Create(parameter).ReadState == NullabilityState.Nullable;

    private static object? EmptyOf(Type type)
    {
        if (type == typeof(string)) return "";
        if (type == typeof(AttributeName) || type.IsClass) return MakeEmpty(type);
        return type.IsInterface
            ? Array.CreateInstance(type.GetGenericArguments()[0], 0)
            : Activator.CreateInstance(type);
    }
}
