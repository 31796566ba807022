"""python-api.py TREE: prints what programs can rely on in the package ocf_client of that tree, one fact a line."""

import enum
import importlib
import inspect
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator

PROTOCOLS = {"__init__", "__enter__", "__exit__", "__iter__", "__next__", "__aenter__", "__aexit__", "__aiter__"}


def facts_of_method(name: str, method: Callable[..., object]) -> Iterator[str]:
    """A new optional parameter only adds lines. A new required one removes the shortest call."""
    parameters = list(inspect.signature(method).parameters.values())[1:]
    required = [each for each in parameters if each.default is each.empty and "*" not in str(each)]
    call = "awaited" if inspect.iscoroutinefunction(method) else "called"
    for count in range(len(required), len(parameters) + 1):
        yield f"{name} is {call} with {count} arguments"
    for place, each in enumerate(parameters, 1):
        if each.kind in (each.POSITIONAL_OR_KEYWORD, each.KEYWORD_ONLY):
            yield f"{name} takes {each.name}"
        if each.kind is each.POSITIONAL_OR_KEYWORD:
            yield f"{name} takes {each.name} as argument {place}"
        if each.default is not each.empty:
            yield f"{name} takes {each.name} with the default {each.default!r}"


def facts_of_class(name: str, kind: type) -> Iterator[str]:
    yield from (f"{name} is a {base.__name__}" for base in kind.__mro__[1:-1] if issubclass(base, Exception))
    if issubclass(kind, enum.Enum):
        yield from (f"{name}.{each.name} is {each.value}" for each in kind)
    for base in (each for each in kind.__mro__ if each.__module__.startswith("ocf_client")):
        assigned = re.findall(r"self\.(\w+)(?:: [^=\n]+)? = ", inspect.getsource(base))
        for member in [*vars(base), *vars(base).get("__annotations__", []), *assigned]:
            if member.startswith("_") and member not in PROTOCOLS:
                continue
            yield f"{name}.{member}"
            # Of the other classes, only the package makes instances.
            is_called = not member.startswith("_") or f"{name}.{member}" == "Client.__init__"
            if is_called and inspect.isfunction(getattr(kind, member, None)):
                yield from facts_of_method(f"{name}.{member}", getattr(kind, member))


def facts_of_tree(tree: str) -> Iterator[str]:
    with tempfile.TemporaryDirectory() as folder:
        copy = shutil.copytree(f"{tree}/src/Python/ocf_client", f"{folder}/ocf_client")
        subprocess.run(["protoc", f"-I{tree}/docs", f"--python_out={copy}", "ocf_v1.proto"], check=True)
        sys.path.insert(0, folder)
        package = importlib.import_module("ocf_client")
        for name in package.__all__:
            yield name
            if inspect.isclass(getattr(package, name)):
                yield from facts_of_class(name, getattr(package, name))


print(*sorted(set(facts_of_tree(sys.argv[1]))), sep="\n")
