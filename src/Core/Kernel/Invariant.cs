using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace Ocf.Kernel;

/// <summary>Asserts what only a bug of ours can break, in release builds too; never what the world may do.</summary>
public static class Invariant
{
    [OverloadResolutionPriority(5)]
    public static void That(
        [DoesNotReturnIf(false)] bool condition,
        [CallerArgumentExpression(nameof(condition))] string text = "",
        [CallerMemberName] string member = "")
    {
        if (!condition) Fail(text, member);
    }

    /// <summary>
    /// Also prints the values. A real node has no seed to replay, so its log is all that a report of the bug can show.
    /// They are computed even where the condition holds. Name nothing that holds a client's data. The priorities keep a
    /// last value that is a string from being taken for the text; as the first value it is the text.
    /// </summary>
    [OverloadResolutionPriority(1)]
    internal static void That<TA>(
        [DoesNotReturnIf(false)] bool condition, TA a,
        [CallerArgumentExpression(nameof(condition))] string text = "",
        [CallerArgumentExpression(nameof(a))] string nameOfA = "",
        [CallerMemberName] string member = "")
    {
        if (!condition) Fail(text, member, (nameOfA, a));
    }

    [OverloadResolutionPriority(2)]
    internal static void That<TA, TB>(
        [DoesNotReturnIf(false)] bool condition, TA a, TB b,
        [CallerArgumentExpression(nameof(condition))] string text = "",
        [CallerArgumentExpression(nameof(a))] string nameOfA = "",
        [CallerArgumentExpression(nameof(b))] string nameOfB = "",
        [CallerMemberName] string member = "")
    {
        if (!condition) Fail(text, member, (nameOfA, a), (nameOfB, b));
    }

    [OverloadResolutionPriority(3)]
    internal static void That<TA, TB, TC>(
        [DoesNotReturnIf(false)] bool condition, TA a, TB b, TC c,
        [CallerArgumentExpression(nameof(condition))] string text = "",
        [CallerArgumentExpression(nameof(a))] string nameOfA = "",
        [CallerArgumentExpression(nameof(b))] string nameOfB = "",
        [CallerArgumentExpression(nameof(c))] string nameOfC = "",
        [CallerMemberName] string member = "")
    {
        if (!condition) Fail(text, member, (nameOfA, a), (nameOfB, b), (nameOfC, c));
    }

    [OverloadResolutionPriority(4)]
    internal static void That<TA, TB, TC, TD>(
        [DoesNotReturnIf(false)] bool condition, TA a, TB b, TC c, TD d,
        [CallerArgumentExpression(nameof(condition))] string text = "",
        [CallerArgumentExpression(nameof(a))] string nameOfA = "",
        [CallerArgumentExpression(nameof(b))] string nameOfB = "",
        [CallerArgumentExpression(nameof(c))] string nameOfC = "",
        [CallerArgumentExpression(nameof(d))] string nameOfD = "",
        [CallerMemberName] string member = "")
    {
        if (!condition) Fail(text, member, (nameOfA, a), (nameOfB, b), (nameOfC, c), (nameOfD, d));
    }

    // Not inlined: else each of a thousand assertions would be compiled with its own code to build the message.
    [DoesNotReturn]
    private static void Fail(string text, string member) => throw new InvariantViolation($"{member}: {text}");

    // The values get a line of their own: the shrinker knows a bug by the first line, and changes the values.
    [DoesNotReturn]
    private static void Fail(string text, string member, params (string Name, object? Value)[] values) => Fail(
        $"{text}\n  with {string.Join(", ", values.Select(each => $"{each.Name} = {each.Value ?? "null"}"))}", member);
}

/// <summary>A bug in Ocf itself. It is never caught: a node that no longer understands its state must stop.</summary>
public sealed class InvariantViolation(string message) : Exception(message);
