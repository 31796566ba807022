using System.Reflection;
using Ocf.Groups;
using Ocf.Kernel;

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
