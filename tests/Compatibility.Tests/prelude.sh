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

# The SDK of a release may not be installed, so its tree is retargeted to ours, whose new warnings are tolerated.
retarget() {
    cp "$TODAY/global.json" .
    grep -rlIZ --exclude='*.log' 'net10\.0\|"version": "10\.0\.0"' . |
        xargs -0r sed -i 's/net10\.0/net11.0/g; s/"version": "10\.0\.0"/"version": "11.0.0"/'
    sed -i 's/<TreatWarningsAsErrors>true/<TreatWarningsAsErrors>false/' Directory.Build.props
}
