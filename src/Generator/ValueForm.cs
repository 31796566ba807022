namespace Ocf.Generator;

/// <summary>
/// The wire encoding of one C# type: its type in Protocol Buffers, and the code that writes and reads it.
/// </summary>
/// <param name="Type">The C# type, with its namespace.</param>
/// <param name="ProtoType">The type in <c>ocf.proto</c>.</param>
/// <param name="ReadExpression">The expression that reads a value.</param>
internal abstract record ValueForm(string Type, string ProtoType, string ReadExpression)
{
    // The wire types of Protocol Buffers.
    protected const int VarintWireType = 0;
    protected const int Fixed64WireType = 1;
    protected const int LengthDelimitedWireType = 2;

    /// <summary>The wire type of Protocol Buffers, which forms the lowest three bits of a field's key.</summary>
    public virtual int WireType => LengthDelimitedWireType;

    /// <summary>Whether the decoder's local variable for such a field starts as null.</summary>
    public virtual bool StartsAsNull => false;

    /// <summary>
    /// Returns code that writes the field, and omits it if it is zero or empty. <paramref name="key"/> and
    /// <paramref name="value"/> are C# expressions for the field's key and value.
    /// </summary>
    public abstract string Write(string key, string value);

    /// <summary>Returns code that writes the field even if it is zero or empty, as for an element of a list.</summary>
    public abstract string WriteAlways(string key, string value);

    /// <summary>
    /// Returns the expression for the field's value, given a local that is null if the field was absent.
    /// </summary>
    public virtual string GetValueExpression(string local) => local;

    /// <summary>Whether the field is required, so that decoding fails without it.</summary>
    public virtual bool IsRequired => false;
}

/// <summary>A value that is one unsigned number on the wire.</summary>
/// <param name="ToUnsignedFormat">
/// The format of the expression that converts a value, <c>{0}</c>, to that number.
/// </param>
internal sealed record NumberForm(string Type, string ProtoType, string ReadExpression, string ToUnsignedFormat)
    : ValueForm(Type, ProtoType, ReadExpression)
{
    public override int WireType => VarintWireType;

    public string GetUnsignedExpression(string value) => string.Format(ToUnsignedFormat, value);

    public override string Write(string key, string value) => $"writer.UInt({key}, {GetUnsignedExpression(value)});";

    public override string WriteAlways(string key, string value) =>
        $"writer.UInt({key}); writer.UInt({GetUnsignedExpression(value)});";
}

/// <summary>A <c>ulong</c> that always occupies eight bytes.</summary>
internal sealed record Fixed64Form() : ValueForm("ulong", "fixed64", "reader.Fixed64()")
{
    public override int WireType => Fixed64WireType;

    public override string Write(string key, string value) => $"writer.Fixed64({key}, {value});";

    public override string WriteAlways(string key, string value) => Write(key, value);
}

/// <summary>A string of at most <paramref name="Max"/> bytes.</summary>
internal sealed record TextForm(long Max) : ValueForm("string", "string", $"reader.Text({Max})")
{
    public override string Write(string key, string value) => $"writer.Text({key}, {value}, {Max});";

    public override string WriteAlways(string key, string value) =>
        $"writer.UInt({key}); writer.Text({value}, {Max});";
}

/// <summary>Opaque bytes.</summary>
internal sealed record PayloadForm(long Max) : ValueForm(KernelNames.Payload, "bytes", $"reader.Payload({Max})")
{
    public override string Write(string key, string value) => $"writer.Payload({key}, {value}, {Max});";

    public override string WriteAlways(string key, string value) =>
        $"writer.UInt({key}); writer.Payload({value}, {Max});";
}

/// <summary>Another declared type, as a message within this one.</summary>
internal sealed record PartForm(string Type, string ProtoType) : ValueForm(Type, ProtoType, $"reader.Part<{Type}>()")
{
    public override bool StartsAsNull => true;

    public override string Write(string key, string value) =>
        $"{{ var part = writer.Begin({key}); {value}.Encode(writer); writer.End(part); }}";

    public override string WriteAlways(string key, string value) =>
        $"{{ var part = writer.Begin({key}); {value}.Encode(writer); writer.EndAlways(part); }}";

    public override string GetValueExpression(string local) => $"{local} ?? reader.EmptyPart<{Type}>()";
}

/// <summary>A message of any type, encoded as bytes: its number followed by its fields.</summary>
internal sealed record MessageForm() : ValueForm(KernelNames.Message, "bytes", "reader.Message()")
{
    public override bool StartsAsNull => true;

    public override string Write(string key, string value) => WriteAlways(key, value);

    public override string WriteAlways(string key, string value) =>
        $"{{ var part = writer.Begin({key}); writer.UInt((ulong){value}.Tag); {value}.Encode(writer); "
        + "writer.EndAlways(part); }";

    public override bool IsRequired => true;
}
