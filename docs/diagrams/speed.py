#!/usr/bin/env python3
"""Draws speed.svg from the table of appends in docs/performance.md. Run it after that table has changed."""
import pathlib
import re
import sys

FOLDER = pathlib.Path(__file__).resolve().parent
ROW = re.compile(r"^\| (memory|journal) \| (\d+) \| ([\d,]+) \| ([\d.]+ ms) \|", re.MULTILINE)
SERIES = {"journal": ("with journals", "#2f6db5"), "memory": ("in memory", "#8fb4de")}
BARS_LEFT, BAR_WIDTH_MAX, ROW_HEIGHT = 230, 255, 24


def chart(rows: list[tuple[str, str, str, str]]) -> str:
    """Each row has the storage, the outstanding appends, the rate and the latency, as the page prints them."""
    rates = {rate: int(rate.replace(",", "")) for _, _, rate, _ in rows}
    shapes, y = [], 78
    for series, (name, colour) in SERIES.items():
        shapes.append(f'<text x="20" y="{y}" font-weight="bold">{name}</text>')
        for _, outstanding, rate, latency in (row for row in rows if row[0] == series):
            width = max(1, round(BAR_WIDTH_MAX * rates[rate] / max(rates.values())))
            shapes += [f'<text x="{BARS_LEFT - 10}" y="{y}" text-anchor="end">{outstanding} at once</text>',
                       f'<rect x="{BARS_LEFT}" y="{y - 13}" width="{width}" height="17" fill="{colour}"/>',
                       f'<text x="{BARS_LEFT + width + 8}" y="{y}">{rate} '
                       f'<tspan fill="#59636e">({latency})</tspan></text>']
            y += ROW_HEIGHT
        y += 10
    height = y - 14
    return "\n".join([
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 640 {height}" font-family="sans-serif" font-size="13"'
        ' fill="#1f2328">',
        f'<rect x="0.5" y="0.5" width="639" height="{height - 1}" rx="8" fill="#fff" stroke="#d1d9e0"/>',
        '<text x="20" y="28" font-size="15" font-weight="bold">Entries a second (median latency)</text>',
        '<text x="20" y="47" fill="#59636e">Three nodes on two shared cores; entries of 256 bytes</text>',
        *shapes, "</svg>\n"])


if __name__ == "__main__":
    table = ROW.findall((FOLDER.parent / "performance.md").read_text(encoding="utf-8"))
    if not table:
        sys.exit("docs/performance.md has no table of appends")
    (FOLDER / "speed.svg").write_text(chart(table), encoding="utf-8")
