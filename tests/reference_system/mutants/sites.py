"""Finds the places at which formatted C++ can be mutated, and writes mutants as schemata: all in one text.

    text = with_schemata(source, dict(enumerate(find_sites("router.cpp", source)[:3], start=1)))

The text needs a function `bool Mutant(int)`, and behaves as the source does while that is false. Statements about
planted bugs, assertions and the recording of facts have no sites.
"""
import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, replace

NOT_CODE = re.compile(r"""//.*|^#.*|"(?:\\.|[^"\\\n])*"|(?<!\w)'(?:\\.|[^'\\\n])'""", re.MULTILINE)
EXCLUDED = re.compile(r"Bug::|IMPL_CHECK|static_assert|constexpr|has_digests|[fF]acts?\b|\bRecord\(|hooks_\.record")
LEFT_END = re.compile(r"(?:[,;?]|\s:|&&|\|\||\s[-+|]?=|\breturn)\s$")
RIGHT_END = re.compile(r"[,;]|\s+(?:&&|\|\||\?|:)\s")
# A call, an assignment or an increment. A declaration has a blank after its type instead.
STATEMENT = re.compile(r"(?:\(void\)|\+\+|--|\*)?(?!(?:if|for|while|switch|return|case|default|else|alignas)\b)"
                       r"[A-Za-z_][\w:]*(?:[.(\[;]|->| [-+]?=\s)")
CONSTRUCTOR = re.compile(r"\) (?:noexcept|= default|= delete)")
FUNCTION = re.compile(r"^(?=\S).*?([\w:~]+)\((.*)", re.MULTILINE)
# A function that a header or a class defines, up to its opening brace.
INLINE_FUNCTION = re.compile(r"\b(?!(?:if|for|while|switch)\b)(\w+)\(((?:[^(){};]|\([^()]*\))*)\)"
                             r"(?: const| override)* \{")
OFF_BY_ONE = {"<": "<=", "<=": "<", ">": ">=", ">=": ">"}


@dataclass(frozen=True)
class Site:
    begin: int
    end: int
    schema: str  # replaces the text; MUTANT stands for the test of the mutant's number
    name: str  # the file, the function, the change and the text; it does not depend on the line


def closing_bracket(code: str, at: int) -> int:
    depth = 0
    for index in range(at, len(code)):
        depth += (code[index] in "([{") - (code[index] in ")]}")
        if depth == 0:
            return index
    raise ValueError("a bracket is not closed")


def operand_begin(code: str, at: int) -> int:
    """Returns the start of the operand of && or || that goes on to `at`."""
    depth = 0
    while depth > 0 or not (code[at - 1] in "([{" or LEFT_END.search(code, max(0, at - 8), at)):
        at -= 1
        depth += (code[at] in ")]}") - (code[at] in "([{")
    return at + len(code[at:]) - len(code[at:].lstrip())


def operand_end(code: str, at: int) -> int:
    while code[at] not in ")]}" and not RIGHT_END.match(code, at):
        at = closing_bracket(code, at) + 1 if code[at] in "([{" else at + 1
    return at


def statement_end(code: str, at: int) -> int:
    """Returns the end of the enclosing block if no semicolon comes before it."""
    while code[at] not in ";)]}":
        at = closing_bracket(code, at) + 1 if code[at] in "([{" else at + 1
    return at + 1


def mutate_numbers(code: str, text: str) -> Iterator[Site]:
    for match in re.finditer(r"(?<= )([<>]=?|[=!]=)(?=\s)", code):
        begin, end = operand_begin(code, match.start()), operand_end(code, match.end())
        yield Site(begin, end, f"(MUTANT != ({text[begin:end]}))", "flip")
        if match[1] in OFF_BY_ONE:
            other = text[begin:match.start()] + OFF_BY_ONE[match[1]] + text[match.end():end]
            yield Site(begin, end, f"(MUTANT ? {other} : {text[begin:end]})", f"{OFF_BY_ONE[match[1]]} in")
    for match in re.finditer(r" [-+] 1\b", code):
        begin = operand_begin(code, match.start())
        for number in 0, 2:
            schema = f"{text[begin:match.end() - 1]}(MUTANT ? {number} : 1)"
            yield Site(begin, match.end(), schema, f"{number} for 1 in")


def drop_conditions(code: str, text: str) -> Iterator[Site]:
    values: dict[tuple[int, int], bool] = {}
    for operator, value in (r"\|\|", False), ("&&", True):
        for match in re.finditer(rf" {operator}\s+(?![\s{{])", code):
            values[operand_begin(code, match.start()), match.start()] = value
            values[match.end(), operand_end(code, match.end())] = value
    for match in re.finditer(r"\bif \(", code):
        end = closing_bracket(code, match.end() - 1)
        if operand_end(code, match.end()) == end and " = " not in code[match.end():end]:
            values[match.end(), end] = not re.match(r"\)\s+(\{\s+)?(return|continue|break)\b", code[end:])
    for (begin, end), value in values.items():
        switch, change = ("MUTANT ||", "true for") if value else ("!MUTANT &&", "false for")
        yield Site(begin, end, f"({switch} ({text[begin:end]}))", change)


def drop_statements(code: str, text: str) -> Iterator[Site]:
    starts = [match.end() for match in re.finditer(r"[;{}]\s*\n +", code)]
    for match in re.finditer(r"\b(?:if|for) \(", code):
        rest = code[closing_bracket(code, match.end() - 1) + 1:]
        starts.append(len(code) - len(rest.lstrip()))
    for begin in starts:
        is_in_list = re.search(r"(?<![)\s])\s*\{\s*$|= \{\s*$", code[max(0, begin - 200):begin])
        if is_in_list or not STATEMENT.match(code, begin):
            continue
        end = statement_end(code, begin)
        if code[end - 1] == ";" and not CONSTRUCTOR.search(code, begin, end):
            yield Site(begin, end, f"{{ if (!MUTANT) {text[begin:end]} }}", "drop")


def functions_of(code: str, is_header: bool) -> list[tuple[int, int, str, str]]:
    """Returns the begin, the end, the name and the parameters of each function, in the order of the text."""
    found = [] if is_header else [(match.start(), len(code), match[1], match[2]) for match in FUNCTION.finditer(code)]
    for match in INLINE_FUNCTION.finditer(code):
        if is_header or code[code.rfind("\n", 0, match.start()) + 1] == " ":
            found.append((match.end(), closing_bracket(code, match.end() - 1), match[1], match[2]))
    return sorted(found)


def find_sites(file: str, text: str) -> list[Site]:
    code = NOT_CODE.sub(lambda match: (" " if match[0][0] in "/#" else "0") * len(match[0]), text)
    functions = functions_of(code, is_header=file.endswith(".h"))
    overloads = Counter(name for _, _, name, _ in functions)
    sites = []
    seen: Counter[str] = Counter()
    found = [*mutate_numbers(code, text), *drop_conditions(code, text), *drop_statements(code, text)]
    for site in sorted(found, key=lambda one: one.begin):
        start = max(code.rfind(end, 0, site.begin) for end in (";\n", "{\n", "}\n"))
        statement = code[start:code.find("\n", site.end)]
        earlier = [function for function in functions if function[0] <= site.begin < function[1]]
        if not earlier or EXCLUDED.search(statement):
            continue
        _, _, function, parameters = earlier[-1]
        if overloads[function] > 1:
            function += "(" + " ".join(re.findall(r"const ([\w:]+)&", parameters)[-1:]) + ")"
        name = f"{file} {function}: {site.name} {' '.join(text[site.begin:site.end].split())}"
        seen[name] += 1
        sites.append(replace(site, name=name if seen[name] == 1 else f"{name} #{seen[name]}"))
    return sites


def with_schemata(text: str, sites: dict[int, Site]) -> str:
    """Requires: the sites do not overlap."""
    for number, site in sorted(sites.items(), key=lambda entry: -entry[1].begin):
        text = text[:site.begin] + site.schema.replace("MUTANT", f"Mutant({number})") + text[site.end:]
    return text
