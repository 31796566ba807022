using System.Text.RegularExpressions;

namespace Ocf.Tests;

[Slow, Needs(Need.Compiler, Need.Dpkg)]
[ReleaseOnly]
public sealed class LibocfHeaderTests
{
    [Theory, InlineData("gcc -x c -std=c99"), InlineData("g++ -x c++ -std=c++11")]
    public void Each_header_compiles_alone_and_twice(string compiler) => Installed.Run($"""
        cd {Installed.Prefix}/include
        for header in ocf/*.h; do
            printf '#include <%s>\n' $header $header | {compiler} -I. -pedantic -Wall -Wextra -Werror -fsyntax-only -
        done
        """);

    [Fact]
    public void The_umbrella_header_declares_exactly_what_is_exported()
    {
        var prototypes = Installed.Run($"""
            cd {Installed.NewFolder()}
            echo '#include <ocf/ocf.h>' | gcc -x c -I{Installed.Prefix}/include -fsyntax-only -aux-info list -
            grep include/ocf/ list
            """);
        var symbols = Installed.Run($"nm -D --defined-only {Installed.Prefix}/lib/libocf.so.1 | grep -v ocf_private_");
        Assert.Equal(Names(prototypes, @"extern .*?(\w+) \((?!\*)"), Names(symbols, @" T (\w+)"));
    }

    [Fact]
    public void Corosync_is_no_dependency() => Assert.DoesNotMatch(
        "libcpg|libcmap|libquorum|libqb",
        Installed.Run($"cd {Installed.Prefix}/lib; ldd ./libocf.so.1 ocf/libocf-runtime.so"));

    private static string[] Names(string text, string pattern) =>
        [.. Regex.Matches(text, pattern).Select(match => match.Groups[1].Value).Order()];
}
