#!/usr/bin/env python3
"""Fails where the built site loads something from another host, has a dead link, or a class without a description.

check.py SITE

MkDocs itself checks neither anchors nor the pictures in <img>.
"""
import html
import os
import pathlib
import re
import sys
import urllib.parse
from typing import Iterator

REFERENCE = re.compile(r'<(\w+)\b[^>]*?\s(?:href|src|data)="([^"]*)"')
IN_STYLE = re.compile(r"""(?:url\(|@import +)["']?((?:https?:)?//[^"')]+)""")
REMOTE = re.compile(r"(https?:)?//")
CLASS_PAGE = re.compile(r"api/(class|struct)synod[^-]*\.html")
# Doxygen begins a class's page with its description, and without one with the #include or the members.
DESCRIPTION = re.compile(r'<div class="contents">\s*<p>(?!<code>#include|\s*<a [^>]*>More)')


def dead(page: pathlib.Path, target: str, texts: dict[pathlib.Path, str]) -> bool:
    parts = urllib.parse.urlsplit(html.unescape(target))
    if parts.scheme or parts.netloc:
        return False
    path = pathlib.Path(os.path.normpath(page.parent / urllib.parse.unquote(parts.path))) if parts.path else page
    anchor = urllib.parse.unquote(parts.fragment)
    return not path.exists() or bool(anchor and path in texts and f'id="{anchor}"' not in texts[path])


def complaints(site: pathlib.Path) -> Iterator[str]:
    texts = {path: path.read_text(encoding="utf-8")
             for path in sorted(site.rglob("*")) if path.suffix in (".html", ".css", ".svg")}
    for path, text in texts.items():
        name = path.relative_to(site).as_posix()
        references = dict.fromkeys(REFERENCE.findall(text))
        loaded = [target for tag, target in references if tag != "a" and REMOTE.match(target)]
        yield from (f"{name}: loads {target}" for target in loaded + IN_STYLE.findall(text))
        if CLASS_PAGE.fullmatch(name) and not DESCRIPTION.search(text):
            yield f"{name}: the type has no comment that says what it is"
        # Doxygen makes the links within api/, and those of 404.html begin at the top of the server.
        links = [target for _, target in references if not name.startswith("api/") or target.startswith("../")]
        if path.suffix == ".html" and name != "404.html":
            yield from (f"{name}: dead link: {target}" for target in links if dead(path, target, texts))


if __name__ == "__main__":
    found = list(complaints(pathlib.Path(sys.argv[1]).resolve()))
    print("\n".join(found + [f"{len(found)} faults in the site"]))
    sys.exit(1 if found else 0)
