"""The part of protobuf that the package and its generated module use. Debian has no stubs for it."""
