#!/bin/sh
# c-symbols.sh PREFIX: prints each function that a C library below PREFIX exports, with its library and symbol version.
# The private ones serve only the other libraries of the same package.
set -eu
cd "$1/lib"
for library in libocf.so.* ocf/*/*.so.*; do
    nm -D --defined-only "$library" | awk -v library="$library" '$2 == "T" && $3 !~ /^ocf_private_/ { print library, $3 }'
done | LC_ALL=C sort
