"""Finds the public names that the API reference would show without a description.

It reads Doxygen's XML, because Doxygen's own warnings leave out enumerators.
"""
import collections
import os
import pathlib
import re
import subprocess
import tempfile
from xml.etree import ElementTree

PUBLIC_HEADER = re.compile(r"(core|decorations/\w+)/include/(?!.*\bdetail/).*\.h(pp)?")
SETTINGS = """
@INCLUDE = docs/reference/Doxyfile
INPUT = {headers}
OUTPUT_DIRECTORY = "{folder}"
GENERATE_HTML = NO
GENERATE_XML = YES
XML_PROGRAMLISTING = NO
"""


def has_text(element):
    parts = (element.find(name) for name in ("briefdescription", "detaileddescription"))
    return any("".join(part.itertext()).strip() for part in parts)


def needs_comment(member, scope):
    """A class's comment covers its constructors, destructor and operators; a base class's covers an override."""
    name = member.findtext("name")
    is_special = re.match(r"~|operator\b", name) or name == scope.partition("<")[0].rpartition("::")[2]
    is_override = re.search(r"\)[^()]*\b(override|final)\b", member.findtext("argsstring") or "")
    return member.get("prot") != "private" and not is_special and not is_override


def names_in(compound):
    """(name, element, location) of a file, namespace or class, and of what it declares."""
    kind, scope = compound.get("kind"), compound.findtext("compoundname")
    if kind not in ("namespace", "dir"):
        yield scope, compound, compound.find("location")
    prefix = "" if kind == "file" else f"{scope}::"
    for member in compound.iter("memberdef"):
        if needs_comment(member, scope) and not member.findtext("type", "").startswith("friend class"):
            name = prefix + member.findtext("name")
            yield name, member, member.find("location")
            for value in member.iter("enumvalue"):
                yield f"{name}::{value.findtext('name')}", value, member.find("location")


def public_compounds(folder):
    """The files, namespaces and classes in Doxygen's XML, but for private classes and what is nested in them."""
    pages = (ElementTree.parse(page) for page in sorted(pathlib.Path(folder, "xml").glob("*.xml")))
    compounds = [(each.findtext("compoundname") + "::", each)
                 for page in pages for each in page.iterfind("compounddef")]
    private = tuple(scope for scope, compound in compounds if compound.get("prot") == "private")
    return [compound for scope, compound in compounds if not scope.startswith(private)]


def check(paths):
    """For each public header among `paths`, its complaints. One comment is enough for all overloads of a name."""
    found = {path: [] for path in paths if PUBLIC_HEADER.fullmatch(path)}
    if not found:
        return found
    declarations = collections.defaultdict(list)
    with tempfile.TemporaryDirectory() as folder:
        settings = SETTINGS.format(headers=" ".join(f'"{path}"' for path in found), folder=folder)
        done = subprocess.run(["doxygen", "-"], input=settings, capture_output=True, text=True)
        if done.returncode != 0 or "Traceback" in done.stderr:
            return {path: [f"doxygen failed: {done.stderr}"] for path in found}
        for compound in public_compounds(folder):
            for name, element, location in names_in(compound):
                place = os.path.relpath(location.get("file")), name
                declarations[place].append((int(location.get("line", 1)), has_text(element)))
    for (path, name), overloads in sorted(declarations.items(), key=lambda item: min(item[1])):
        if path in found and not any(is_described for _, is_described in overloads):
            found[path].append(f"{path}:{min(overloads)[0]}: {name} has no comment")
    return found
