namespace Ocf.Tests;

[Slow, Needs(Need.Mypy)]
public sealed class PythonTypeTests
{
    [Theory]
    [InlineData("samples/python")]
    [InlineData("tests/Interop.Tests/Grpc --disable-error-code import")] // Their modules are generated or untyped.
    public void The_Python_clients_pass_a_strict_type_check(string arguments) => Assert.StartsWith(
        "Success", Installed.Run($"cd '{Installed.Tree}'; mypy --strict --cache-dir /dev/null {arguments}"));
}
