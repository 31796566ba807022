namespace Ocf.Tests;

[Slow, Needs(Need.Mypy, Need.Cryptography)]
public sealed class PythonTypeTests
{
    [Theory]
    [InlineData("samples/python")]
    [InlineData("tests/Interop.Tests/Grpc --disable-error-code import")] // Their modules are generated or untyped.
    [InlineData("tests/Interop.Tests/Kernel")]
    [InlineData("tests/Real.Tests/Lab/dba")]
    [InlineData("tests/Real.Tests/Network")]
    [InlineData("tests/Real.Tests/Releases")]
    [InlineData("tests/Real.Tests/Soak --disable-error-code import")] // The client is installed from its wheel.
    [InlineData("packaging/site")]
    // Ansible has no types, and it joins module_utils to the modules only in a play.
    [InlineData("packaging/ansible/roles/ocf/library --ignore-missing-imports")]
    [InlineData("packaging/ansible/roles/ocf/module_utils --ignore-missing-imports")]
    // --ignore-missing-imports does not cover yaml, for which mypy knows of stubs.
    [InlineData("packaging/ansible/roles/ocf/filter_plugins --disable-error-code import --allow-subclassing-any")]
    public void The_Python_code_passes_a_strict_type_check(string arguments) => Assert.StartsWith(
        "Success", Installed.Run($"cd '{Installed.Tree}'; mypy --strict --cache-dir /dev/null {arguments}"));
}
