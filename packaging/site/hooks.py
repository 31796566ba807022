"""Makes a site of README.md and of all that it leads to, with the paths of the repository.

The pages are CommonMark, as hosts of repositories render it. The parser of mkdocs reads another dialect, which breaks
code blocks within numbered steps, so markdown-it renders them instead.
"""

import html
import logging
import os
import re
import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import TypedDict
from urllib.parse import quote, unquote, urlsplit

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page
from mkdocs.structure.toc import get_toc

try:
    from markdown_it import MarkdownIt
    from markdown_it.token import Token
except ImportError:
    raise SystemExit("The site needs markdown-it: apt-get install python3-markdown-it") from None

ROOT = Path(__file__).resolve().parents[2]
HOME = ROOT / "README.md"
MENU = ROOT / "docs/README.md"
MARKDOWN = MarkdownIt("commonmark").enable("table")
BUILD_FOLDERS = {"bin", "obj", "__pycache__"}

log = logging.getLogger("mkdocs.hooks")
documents: dict[Path, "Document"] = {}
attachments: set[Path] = set()


class Heading(TypedDict):
    name: str
    id: str
    level: int
    children: list["Heading"]


class Document:
    """A parsed page. Its headings have the anchors that GitHub gives them."""

    def __init__(self, path: Path) -> None:
        text = path.read_text(encoding="utf-8")
        self.path = path
        self.tokens = MARKDOWN.parse(text)
        self.anchors = set(re.findall(r'<a id="([^"]+)">', text))
        self.headings: list[Heading] = []
        for token, content in zip(self.tokens, self.tokens[1:]):
            if token.type == "heading_open":
                self.add_heading(token, "".join(part.content for part in content.children or []))

    def add_heading(self, token: Token, name: str) -> None:
        anchor = stem = re.sub(r"[^\w -]", "", name).replace(" ", "-").lower()
        repeats = 0
        while anchor in self.anchors:
            repeats += 1
            anchor = f"{stem}-{repeats}"
        self.anchors.add(anchor)
        token.attrSet("id", anchor)
        self.headings.append({"name": name, "id": anchor, "level": int(token.tag[1]), "children": []})

    def local_links(self) -> Iterator[tuple[Token, str, Path, str]]:
        """Yields the token, attribute, file and anchor of each link or image that names no host."""
        for token in (child for block in self.tokens for child in block.children or []):
            for attribute in token.attrs.keys() & {"href", "src"}:
                url = urlsplit(str(token.attrs[attribute]))
                if not url.scheme and not url.netloc:
                    target = (self.path.parent / unquote(url.path)).resolve() if url.path else self.path
                    yield token, attribute, target, unquote(url.fragment)

    def render(self) -> str:
        for token, attribute, target, anchor in self.local_links():
            is_known = target in documents or target in attachments
            if not is_known or (anchor and target in documents and anchor not in documents[target].anchors):
                log.warning("%s: the link to %s leads nowhere", self.path.relative_to(ROOT), token.attrs[attribute])
            token.attrSet(attribute, link(self.path, target) + (f"#{anchor}" if anchor else ""))
        content: str = MARKDOWN.renderer.render(self.tokens, MARKDOWN.options, {})
        for url in re.findall(r'<[^>]* src="((?:\w+:)?//[^"]*)', content):
            log.warning("%s: %s is on another host; add the file to docs/images", self.path.relative_to(ROOT), url)
        return content


def published(path: Path) -> Path:
    """The name of a file in the site. A source gets the ending .txt, so that a browser shows it."""
    if path.is_dir():
        return path / "files.html"
    if path.suffix == ".md":
        return path.with_name("index.html") if path.name == "README.md" else path.with_suffix(".html")
    return path if path.suffix in {".png", ".svg", ".json", ".csv", ".txt"} else Path(f"{path}.txt")


def link(source: Path, target: Path) -> str:
    return quote(os.path.relpath(published(target), published(source).parent))


def entries(folder: Path) -> list[Path]:
    return sorted(path for path in folder.iterdir() if path.name not in BUILD_FOLDERS and path.name[0] != ".")


def collect(path: Path) -> None:
    if path in documents or path in attachments or ROOT not in path.parents or not path.exists():
        return
    if path.suffix == ".md":
        documents[path] = Document(path)
        targets = [target for _, _, target, _ in documents[path].local_links()]
    else:
        attachments.add(path)
        targets = entries(path) if path.is_dir() else []
    for target in targets:
        collect(target)


def pages_of(section: str) -> list[dict[str, str]]:
    """The title and path of each list item that begins with a link to a page."""
    return [
        {title.replace("`", ""): os.path.relpath(MENU.parent / page, ROOT)}
        for title, page in re.findall(r"^- \[([^]]+)\]\(([^)]+\.md)\)", section, re.MULTILINE)
    ]


def on_config(config: MkDocsConfig) -> None:
    sections = [section.partition("\n") for section in MENU.read_text(encoding="utf-8").split("\n## ")[1:]]
    parts = [(title, pages) for title, _, text in sections if (pages := pages_of(text))]
    if not parts:
        raise PluginError("docs/README.md has no list of pages under a '## ' heading, from which the menu is made")
    parts[0][1].insert(0, {"All pages": str(MENU.relative_to(ROOT))})
    config["nav"] = [{title: pages} for title, pages in parts]


def on_files(files: Files, config: MkDocsConfig) -> Files:
    documents.clear()
    attachments.clear()
    collect(HOME)
    pages = [File(str(path.relative_to(ROOT)), str(ROOT), config["site_dir"], False) for path in sorted(documents)]
    return Files(pages + [file for file in files if not Path(file.abs_src_path).is_relative_to(config["docs_dir"])])


def on_page_markdown(_markdown: str, **_: object) -> str:
    return ""


def on_page_content(_content: str, page: Page, **_: object) -> str:
    document = documents[Path(page.file.abs_src_path)]
    page.toc = get_toc(document.headings)
    return document.render()


def on_post_build(config: MkDocsConfig) -> None:
    for path in attachments:
        copy = config["site_dir"] / published(path).relative_to(ROOT)
        copy.parent.mkdir(parents=True, exist_ok=True)
        if path.is_dir():
            name = html.escape(str(path.relative_to(ROOT)))
            items = "".join(f'<li><a href="{link(path, each)}">{html.escape(each.name)}</a>' for each in entries(path))
            listing = f'<!DOCTYPE html><meta charset="utf-8"><title>{name}</title><h1>{name}</h1><ul>{items}</ul>'
            copy.write_text(listing, encoding="utf-8")
        else:
            shutil.copyfile(path, copy)
