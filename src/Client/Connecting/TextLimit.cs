using System.Text;

namespace Ocf.Client;

/// <summary>The encoder cuts a text that is too long, and the node would act on what is left of it.</summary>
internal static class TextLimit
{
    /// <exception cref="RequestRefusedException">The text has more bytes than it may.</exception>
    public static void Check(string? text, int most, string what)
    {
        if (Encoding.UTF8.GetByteCount(text ?? "") is var bytes && bytes > most)
            throw new RequestRefusedException($"{what} has {bytes} bytes, and may have {most}");
    }

    /// <exception cref="ArgumentException">The text in that parameter has more bytes than it may.</exception>
    public static void Check(string text, int most, string what, string parameter)
    {
        if (Encoding.UTF8.GetByteCount(text) > most)
            throw new ArgumentException($"{what} has at most {most} bytes", parameter);
    }
}
