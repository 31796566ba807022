#!/bin/sh
# arm64-libraries.sh ROOT: unpacks what the packages depend on from Debian's arm64, for qemu-user, unless ROOT exists.
# apt keeps its lists in a temporary folder, so the machine gets no second architecture.
set -eu
[ ! -e "$1" ] || exit 0
root=$(realpath -m -- "$1")
new=$(mktemp -d "$root.XXXXXX")
trap 'rm -rf "$new"' EXIT
cd "$new"
mkdir lists
: > status
set -- -qq -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o "Dir::State::lists=$new/lists" \
    -o "Dir::State::status=$new/status" -o "Dir::Cache=$new"
apt-get "$@" update
apt-get "$@" download libc6 libssl3
for each in *.deb; do dpkg-deb --extract "$each" root; done
mv root "$root"
