"""What MkDocs needs to show pages from outside docs/, and to link to the API reference.

A page that the navigation names as top/PATH is the file PATH of the repository. The site opens with the repository's
README, so the manual's own README becomes contents.html.
"""
import os
import pathlib
import re

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.nav import Link, Navigation
from mkdocs.structure.pages import Page

DOCS = pathlib.Path(__file__).resolve().parents[1]
OUTSIDE = "top/"
MOVED = {"top/README.md": "index.html", "README.md": "contents.html"}
SHOWN = (".md", ".svg", ".webp", ".yml", ".json", ".css")
FENCE_OR_LINK = re.compile(r'(?ms)^ *```.*?^ *```|(?P<text>!?\[[^\]]*\])\((?P<link>[^)\s]+)\)|src="(?P<src>[^"]+)"')


def on_files(files: Files, config: MkDocsConfig) -> Files:
    shown = [file for file in files
             if file.src_uri.endswith(SHOWN) or not pathlib.Path(file.abs_src_path).is_relative_to(DOCS)]
    for name in re.findall(rf"'({OUTSIDE}[^']+)'", str(config.nav)):
        file = File(name, str(DOCS), config.site_dir, config.use_directory_urls)
        file.abs_src_path = str(DOCS.parent / name.removeprefix(OUTSIDE))
        shown.append(file)
    for file in shown:
        if file.src_uri in MOVED:
            file.url = file.dest_uri = MOVED[file.src_uri]
            file.abs_dest_path = os.path.join(config.site_dir, file.dest_uri)
    return Files([file for file in shown if file.src_uri != "site/mkdocs.yml"])


def on_nav(nav: Navigation, config: MkDocsConfig, files: Files) -> Navigation:
    """MkDocs accepts a link to a file that it does not make only if it is absolute. The site may be in any folder."""
    for section in nav.items:
        for item in section.children or []:
            if isinstance(item, Link):
                item.url = item.url.removeprefix("/")
    return nav


def in_site(target: str, page: Page, files: Files, start: str) -> str | None:
    """Where a link of a page from outside docs/ leads, as seen from the file `start`; None if the site lacks it."""
    name, mark, anchor = target.partition("#")
    if not name or re.match(r"\w+:", name):
        return target
    path = os.path.normpath(os.path.join(os.path.dirname(page.file.abs_src_path), name))
    found = (file.src_uri for file in files if file.abs_src_path == path)
    return next((os.path.relpath(uri, os.path.dirname(start) or ".") + mark + anchor for uri in found), None)


def on_page_markdown(markdown: str, page: Page, config: MkDocsConfig, files: Files) -> str:
    """A link to a source file becomes plain text, and the name of an example in the contents becomes a link."""
    def moved(match: re.Match[str]) -> str:
        if match["src"]:  # MkDocs does not adjust HTML to the page's place in the site.
            return f'src="{in_site(match["src"], page, files, page.file.dest_uri) or match["src"]}"'
        if not match["link"]:
            return match.group()
        target = in_site(match["link"], page, files, page.file.src_uri)
        return f"{match['text']}({target})" if target else match["text"].lstrip("!")[1:-1]

    if page.file.src_uri == "README.md":
        return re.sub(r"`(examples/\w+)`", rf"[\g<0>]({OUTSIDE}\1/README.md)", markdown)
    return FENCE_OR_LINK.sub(moved, markdown) if page.file.src_uri.startswith(OUTSIDE) else markdown
