namespace Ocf.Scenarios;

/// <summary>
/// A node in the syntax tree of a condition. <paramref name="At"/> and <paramref name="Length"/> give its position in
/// the text.
/// </summary>
internal abstract record Syntax(int At, int Length);

internal sealed record NumberSyntax(int At, int Length, long Value) : Syntax(At, Length);

internal sealed record NameSyntax(int At, int Length, string Name) : Syntax(At, Length);

internal sealed record CallSyntax(int At, int Length, string Name, IReadOnlyList<Syntax> Arguments) : Syntax(
    At, Length);

internal sealed record ListSyntax(int At, int Length, IReadOnlyList<Syntax> Items) : Syntax(At, Length);

internal sealed record NotSyntax(int At, int Length, Syntax Operand) : Syntax(At, Length);

/// <param name="Operator">and, or, implies, or a comparison.</param>
internal sealed record BinarySyntax(int At, int Length, string Operator, Syntax Left, Syntax Right) : Syntax(
    At, Length);

/// <summary>A syntax or type error in a condition, with the span of the text that it refers to.</summary>
internal sealed class ConditionException(string code, int at, int length, string message) : Exception(message)
{
    public string Code { get; } = code;

    /// <summary>The offset in the condition's text, counted from 0.</summary>
    public int At { get; } = at;

    public int Length { get; } = length;
}
