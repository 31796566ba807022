# What each script in a release's tree can use. TODAY is the root of the tree under test, built by ./test.
BUILT=bin/Release/net11.0
HERE=$TODAY/tests/Compatibility.Tests
OCF=$TODAY/src/Testbed/$BUILT/ocf
export OCF_PACKAGES="${OCF_PACKAGES:-$TODAY/artifacts/packages}"
# A release's tests run at their usual size.
unset OCF_SWEEPS

build() { dotnet build -c Release -v q -nodeReuse:false -p:RunAnalyzers=false -p:NuGetAudit=false "$@"; }

# The tests of several releases use the same addresses, and a failed script leaves its nodes behind.
isolated() { unshare --net --pid --fork --kill-child --mount-proc sh -c 'ip link set lo up && "$@"; exit' sh "$@"; }
