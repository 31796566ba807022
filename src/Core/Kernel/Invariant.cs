using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace Ocf.Kernel;

/// <summary>
/// Asserts conditions that only a bug in Ocf can break, in release builds too. It is never used for faults of the
/// environment.
/// </summary>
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
    /// Asserts a condition, and prints the given values on failure. A real node has no seed to replay, so a bug report
    /// has only its log. The values are computed even if the condition holds, and must not contain a client's data.
    /// </summary>
    /// <remarks>
    /// The overload priorities keep a final string value from binding to <paramref name="text"/>. A string as the first
    /// value does bind to it, and so replaces the condition's text.
    /// </remarks>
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

    /// <summary>
    /// Called by a component's <c>Step</c> for an event that no case has matched. A local event or timer without a case
    /// is a bug. Messages and replies come from outside the node, where they may be late or of another release, and the
    /// host sends <see cref="Started"/> and <see cref="HeldTooLong"/> to every component. These are ignored.
    /// </summary>
    internal static void UnknownEvent(Event unmatched)
    {
        if (unmatched is Message or Reply or Started or HeldTooLong) return;
        Fail($"no case handles {unmatched.GetType().Name}", nameof(IComponent.Step));
    }

    // A separate method, so that the code that builds the message is not compiled into each of a thousand assertions.
    [DoesNotReturn]
    private static void Fail(string text, string member) => throw new InvariantViolation($"{member}: {text}");

    // The values go on a second line. The simulator's shrinker, which minimises a failing run, identifies a bug by the
    // first line, and the values change as it shrinks.
    [DoesNotReturn]
    private static void Fail(string text, string member, params (string Name, object? Value)[] values) => Fail(
        $"{text}\n  with "
        + $"{string.Join(", ", values.Select(argument => $"{argument.Name} = {argument.Value ?? "null"}"))}", member);
}

/// <summary>A bug in Ocf itself. It is never caught: a node that no longer understands its state must stop.</summary>
public sealed class InvariantViolation(string message) : Exception(message);
