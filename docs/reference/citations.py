"""Turns the codes by which comments cite design decisions and hazards into links, for readers who know no codes."""
import pathlib
import re
from typing import Callable

# For each code, the title of its section, its page from docs/ on without the suffix, and its anchor.
Sections = dict[str, tuple[str, str, str]]
# Makes a link from a title, a page and an anchor.
Linker = Callable[[str, str, str], str]

CITATION = re.compile(r"(?P<open>\()?\b(?:ADRs? (?P<decisions>\d+(?:(?:, | and )\d+)*)|(?P<hazard>H\d+))\b")


def anchor_of(heading: str) -> str:
    return re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")


def cited_sections(docs: pathlib.Path) -> Sections:
    """A decision's number ends its heading, and a hazard's begins it."""
    sections: Sections = {}
    for page in sorted(docs.glob("design/*.md")):
        text = page.read_text(encoding="utf-8")
        for heading, title, numbers in re.findall(r"(?m)^#+ ((.*) \(ADR ([\d, ]+)\))$", text):
            for number in numbers.split(", "):
                sections[f"ADR {number}"] = title, f"design/{page.stem}", anchor_of(heading)
    hazards = (docs / "hazards.md").read_text(encoding="utf-8")
    for heading, code, title in re.findall(r"(?m)^#+ ((H\d+) (.*))$", hazards):
        sections[code] = title, "hazards", anchor_of(heading)
    return sections


def with_links(text: str, sections: Sections, link: Linker) -> str:
    """Replaces each code with the linked title of its section. A code without a section is a ValueError."""
    def titles(found: re.Match[str]) -> str:
        numbers = re.findall(r"\d+", found["decisions"] or "")
        codes = [f"ADR {number}" for number in numbers] or [found["hazard"]]
        if unknown := [code for code in codes if code not in sections]:
            raise ValueError(f"a comment cites {unknown[0]}, which no heading of the manual has")
        links = [link(*sections[code]) for code in codes]
        if found["open"]:
            return f"({'design' if numbers else 'hazard'}: {'; '.join(links)}"
        return " and ".join(f"“{each}”" for each in links)

    return CITATION.sub(titles, text)
