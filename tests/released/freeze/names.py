#!/usr/bin/python3
"""Writes names.inc from the headers of a release: names.py PREFIX API_FOLDER [EARLIER...].

It needs python3-clang-16. EARLIER are the files names.inc of earlier releases, whose lines are not repeated.
Each declaration gives some lines that use it. The lines that the release itself does not compile are left
out, and printed unless they only asked whether a type has a property.
"""
import pathlib
import re
import sys

from clang.cindex import AccessSpecifier, AvailabilityKind, CursorKind as Kind, Diagnostic, Index, TypeKind, conf

CONCEPT = Kind(604)  # The bindings lack it.
CLASSES = (Kind.CLASS_DECL, Kind.STRUCT_DECL, Kind.CLASS_TEMPLATE)
ALIASES = (Kind.TYPE_ALIAS_DECL, Kind.TYPEDEF_DECL)
TEMPLATES = (Kind.FUNCTION_TEMPLATE, Kind.CLASS_TEMPLATE, Kind.TYPE_ALIAS_TEMPLATE_DECL, CONCEPT)
IN_TYPES = (*CLASSES, *ALIASES, Kind.NAMESPACE, Kind.ENUM_DECL, Kind.VAR_DECL, Kind.TYPE_ALIAS_TEMPLATE_DECL)
# What a class may be, and the properties that say more.
PROPERTIES = {"default_initializable": ("semiregular",), "move_constructible": ("movable", "copy_constructible"),
              "movable": ("copyable",), "copy_constructible": ("copyable",), "copyable": ("semiregular",),
              "semiregular": (), "equality_comparable": ("totally_ordered",), "totally_ordered": ()}
# The arguments of class templates, by the name of the parameter.
SAMPLES = {"S": "Sample", "Tag": "synod::RoundTag", "M": "synod::simulation::RegisterModel",
           "Sink": "synod::ByteWriter", "Yea": "int", "Yes": "int", "Nay": "long", "No": "long", "Abstention": "short",
           "Input": "int", "Output": "long"}


class Scope:
    """A namespace or class, which finds the full name of each word in a declaration."""

    def __init__(self, name, outer=None):
        self.name, self.outer, self.words, self.bases, self.pure = name, outer, {}, [], {}

    def own(self, word):
        return self.words.get(word) or next(filter(None, (base.own(word) for base in self.bases)), None)

    def find(self, word):
        return self.own(word) or (self.outer.find(word) if self.outer else word)

    def spell(self, kind):
        return re.sub(r"(?<![:\w])[A-Za-z_]\w*", lambda word: self.find(word[0]), kind.spelling)

    def any(self, cursors):
        return ", ".join(f"any<{self.spell(each.type)}>()" for each in cursors)


def children(cursor, *kinds):
    return [child for child in cursor.get_children() if child.kind in kinds]


def is_public(cursor):
    return not (cursor.access_specifier in (AccessSpecifier.PRIVATE, AccessSpecifier.PROTECTED)
                or cursor.availability == AvailabilityKind.NOT_AVAILABLE
                or "/detail/" in cursor.location.file.name
                or re.search(r"(detail|_internal|_Test|gtest_.*)$", cursor.spelling)
                or "Not for applications" in (cursor.raw_comment or ""))


def argument_lists(function, scope):
    """One for each number of default arguments that a caller may leave out."""
    parameters = children(function, Kind.PARM_DECL)
    needed = sum("=" not in (token.spelling for token in each.get_tokens()) for each in parameters)
    return [scope.any(parameters[:count]) for count in range(needed, len(parameters) + 1)]


def calls(function, scope):
    if function.spelling in ("operator=", "operator==", "operator<=>"):  # PROPERTIES has them.
        return []
    callee = f"{scope.name}::{function.spelling}"
    if function.kind != Kind.FUNCTION_DECL and not function.is_static_method():
        reference = "&&" if function.type.get_ref_qualifier().name == "RVALUE" else "&"
        callee = f"any<{'const ' * function.is_const_method()}{scope.name}{reference}>().{function.spelling}"
    result = scope.spell(function.result_type)
    check = "" if result == "void" else "(void)" if re.search(r"\bauto\b", result) else f"gives<{result}>"
    return [f"{check}({callee}({arguments}));" if check else f"{callee}({arguments});"
            for arguments in argument_lists(function, scope)]


def constructions(constructor, scope):
    if scope.pure or constructor.is_copy_constructor() or constructor.is_move_constructor():
        return []
    lines = [f"(void){scope.name}({arguments});" for arguments in argument_lists(constructor, scope)]
    if constructor.is_converting_constructor() and (parameters := children(constructor, Kind.PARM_DECL)):
        lines.append(f"gives<{scope.name}>({scope.any(parameters[:1])});")
    return lines


def alias(cursor, scope, name):
    meaning = scope.spell(cursor.underlying_typedef_type)
    if meaning.startswith("std::variant<"):  # A later release may add alternatives.
        return [f"(void)std::holds_alternative<{each}>(any<{name}&>());" for each in meaning[13:-1].split(", ")]
    is_list = re.search(r"(OneOf|tuple|variant)<", cursor.underlying_typedef_type.spelling)
    return [f"is_type<{name}>();" if is_list else f"static_assert(std::same_as<{name}, {meaning}>);"]


def uses(cursor, scope):
    """The lines for a declaration, without those for the members of a class."""
    name = f"{scope.name}::{cursor.spelling}"
    if cursor.kind in (Kind.FUNCTION_DECL, Kind.CXX_METHOD, Kind.CONVERSION_FUNCTION):
        return calls(cursor, scope)
    if cursor.kind == Kind.CONSTRUCTOR:
        return constructions(cursor, scope)
    if cursor.kind == Kind.FIELD_DECL:
        return [f"is_field<{scope.spell(cursor.type)}>(any<{scope.name}&>().{cursor.spelling});"]
    if cursor.kind == Kind.VAR_DECL and not children(cursor, Kind.TEMPLATE_TYPE_PARAMETER):
        is_plain = cursor.type.kind != TypeKind.CONSTANTARRAY and not re.search(r"\bauto\b|array", cursor.type.spelling)
        return [f"gives<{scope.spell(cursor.type)}>({name});" if is_plain else f"(void){name};"]
    if cursor.kind == Kind.ENUM_DECL:
        return [f"gives<{name}>({name}::{each.spelling});" for each in children(cursor, Kind.ENUM_CONSTANT_DECL)]
    if cursor.kind in ALIASES:
        return alias(cursor, scope, name)
    if cursor.kind not in TEMPLATES or conf.lib.clang_getTemplateCursorKind(cursor) == Kind.CONSTRUCTOR.value:
        return []
    if cursor.semantic_parent.kind == Kind.NAMESPACE:
        return [f"{{ using {name}; }}"]
    if cursor.spelling == "fields":
        return [f"(void){name}(any<{scope.name}&>());"]
    return [f"{{ struct Has : {scope.name} {{ using {name}; }}; }}"]


def override(method, scope):
    parameters = ", ".join(scope.spell(each.type) for each in children(method, Kind.PARM_DECL))
    return (f"{scope.spell(method.result_type)} {method.spelling}({parameters})"
            f"{' const' * method.is_const_method()} override;")


def derivations(cursor, scope):
    """A class that overrides only what it must, and one for each function that it may override."""
    virtuals = [each for each in children(cursor, Kind.CXX_METHOD) if each.is_virtual_method()]
    for method in virtuals:
        scope.pure.pop(method.displayname, None)
        if method.is_pure_virtual_method():
            scope.pure[method.displayname] = override(method, scope)
    if children(cursor, Kind.CXX_FINAL_ATTR) or not (virtuals or scope.pure):
        return []
    may = [override(each, scope) for each in virtuals
           if not each.is_pure_virtual_method() and not children(each, Kind.CXX_FINAL_ATTR)]
    return [f"{{ struct Own : {scope.name} {{ {' '.join(scope.pure.values())} }};"
            " static_assert(!std::is_abstract_v<Own>); }",
            *(f"{{ struct Own : {scope.name} {{ {each} }}; }}" for each in may)]


def properties(cursor, scope):
    """Lines that begin with ? may be false."""
    lines = [f"?static_assert(std::{each}<{scope.name}>);" for each in PROPERTIES]
    for base in filter(is_public, children(cursor, Kind.CXX_BASE_SPECIFIER)):
        lines.append(f"static_assert(std::derived_from<{scope.name}, {scope.spell(base.type)}>);")
    fields = children(cursor, Kind.FIELD_DECL)
    if fields and not children(cursor, Kind.CONSTRUCTOR, Kind.CXX_BASE_SPECIFIER) and all(map(is_public, fields)):
        named = ", ".join(f".{each.spelling} = {scope.any([each])}" for each in fields)
        lines += [f"(void){scope.name}{{{each}}};" for each in (named, scope.any(fields))]
    return lines


class Walk:
    def __init__(self):
        self.scopes, self.lines = {}, {}  # By the name in Clang, and by header.

    def add(self, cursor, lines):
        header = cursor.location.file.name.split("/include/")[-1]
        self.lines.setdefault(header, {}).update(dict.fromkeys(lines))

    def visit(self, cursor, scope, is_wanted):
        is_wanted = is_wanted and is_public(cursor)
        if cursor.semantic_parent != cursor.lexical_parent and cursor.semantic_parent.kind in CLASSES:
            return  # The definition of a member, outside its class.
        if cursor.kind in IN_TYPES:
            scope.words[cursor.spelling] = f"{scope.name}::{cursor.spelling}".removeprefix("::")
        if is_wanted:
            self.add(cursor, uses(cursor, scope))
        if cursor.kind == Kind.NAMESPACE:
            inner = self.scopes.setdefault(cursor.get_usr(), Scope(scope.words[cursor.spelling], scope))
            for child in cursor.get_children():
                self.visit(child, inner, is_wanted)
        elif cursor.kind in CLASSES and cursor.is_definition() and cursor.type.get_num_template_arguments() <= 0:
            self.visit_class(cursor, scope, is_wanted)

    def visit_class(self, cursor, outer, is_wanted):
        scope = self.scopes[cursor.get_usr()] = Scope(outer.words[cursor.spelling], outer)
        if cursor.kind == Kind.CLASS_TEMPLATE:
            parameters = [each.spelling for each in children(cursor, Kind.TEMPLATE_TYPE_PARAMETER)]
            if not parameters or not set(parameters) <= set(SAMPLES):
                if is_wanted:
                    print("only the name of the template", scope.name)
                return
            scope.words |= {each: SAMPLES[each] for each in parameters}
            scope.name += f"<{', '.join(SAMPLES[each] for each in parameters)}>"
        for base in children(cursor, Kind.CXX_BASE_SPECIFIER):
            if known := self.scopes.get(base.type.get_canonical().get_declaration().get_usr()):
                scope.bases.append(known)
                scope.pure |= known.pure
        for child in children(cursor, *IN_TYPES):
            scope.words[child.spelling] = f"{scope.name}::{child.spelling}"
        derived = derivations(cursor, scope)
        for child in filter(lambda each: each.kind.is_declaration() or each.kind in TEMPLATES, cursor.get_children()):
            self.visit(child, scope, is_wanted)
        if is_wanted:
            self.add(cursor, [f"is_type<{scope.name}>();", *properties(cursor, scope), *derived])


def write(folder, lines):
    (folder / "names.inc").write_text("".join(line.replace("?static_", "static_") + "\n" for line in lines))


def is_implied(line, lines):
    said = re.match(r"  \?static_assert\(std::(\w+)", line)
    return said and any(line.replace(said[1], more, 1) in lines for more in PROPERTIES[said[1]])


def parse(folder, include, lines):
    flags = ["-std=c++20", "-fparse-all-comments", "-ferror-limit=0", "-w", f"-I{include}",
             "-resource-dir", "/usr/lib/llvm-16/lib/clang/16"]
    write(folder, lines)
    return Index.create().parse(str(folder / "all_headers.cpp"), flags)


def refused_lines(unit):
    """{number of a line in names.inc: why}."""
    refused = {}
    for error in (each for each in unit.diagnostics if each.severity >= Diagnostic.Error):
        places = [each.location for each in (error, *error.children)]
        lines = [each.line for each in places if each.file and each.file.name.endswith("names.inc")]
        refused[lines[0] if lines else sys.exit(str(error))] = error.spelling
    return refused


def only_new(lines, earlier):
    """Also without the functions that become empty."""
    text = "\n".join(line for line in lines if line.replace("?static_", "static_") not in earlier)
    return re.sub(r"\n\nvoid use_\w+\(\) \{\n\}", "", text).splitlines()


def main(include, folder, earlier):
    headers = sorted(str(each.relative_to(include)) for each in include.glob("synod/**/*.hpp"))
    lines = ["// Written by tests/released/freeze/names.py."]
    lines += [f"#include <{each}>" for each in headers if "/detail/" not in each]
    walk, top = Walk(), Scope("")
    for cursor in children(parse(folder, include, lines).cursor, Kind.NAMESPACE):
        if cursor.spelling == "synod" and cursor.location.file.name.startswith(str(include)):
            walk.visit(cursor, top, True)
    for header, own in sorted(walk.lines.items()):
        lines += ["", f"void use_{re.sub(r'[/.]', '_', header)}() {{", *(f"  {each}" for each in own), "}"]
    lines = only_new(lines, {line for line in earlier if not line.startswith("  static_")})  # is_implied needs these.
    while refused := refused_lines(parse(folder, include, lines)):
        for number, why in sorted(refused.items(), reverse=True):
            if not (line := lines.pop(number - 1)).startswith("  ?"):
                print("left out:", line.strip(), why)
    write(folder, only_new([line for line in lines if not is_implied(line, lines)], earlier))


if __name__ == "__main__":
    main(pathlib.Path(sys.argv[1]).resolve() / "include", pathlib.Path(sys.argv[2]),
         {line for each in sys.argv[3:] for line in pathlib.Path(each).read_text().splitlines() if line[:2] == "  "})
