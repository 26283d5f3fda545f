#include "tla/resolve/text_modules.h"

#include <algorithm>
#include <iterator>

namespace kelpie::resolve {
namespace {

struct TextModule {
  std::string_view name;
  const char* text;
};

// Apalache reads its operators as hints and types; without it they mean this.
constexpr TextModule kModules[] = {
    {"Apalache", R"(---- MODULE Apalache ----
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
LOCAL INSTANCE SequencesExt
LOCAL INSTANCE FiniteSetsExt

target := source == target = source
Skolem(formula) == formula
Expand(set) == set
ConstCardinality(formula) == formula
Gen(size) == {}
Guess(set) == CHOOSE any \in set : TRUE

SetAsFun(pairs) ==
  [key \in {first : <<first, second>> \in pairs} |->
    CHOOSE value \in {second : <<first, second>> \in pairs} : <<key, value>> \in pairs]
MkSeq(length, Item(_)) == [i \in 1..length |-> Item(i)]
FunAsSeq(function, length, capacity) == SubSeq(MkSeq(capacity, LAMBDA i : function[i]), 1, length)

ApaFoldSet(Op(_, _), base, set) == FoldSet(LAMBDA each, folded : Op(folded, each), base, set)
ApaFoldSeqLeft(Op(_, _), base, seq) == FoldLeft(Op, base, seq)
Repeat(Op(_, _), count, base) == FoldLeft(Op, base, [i \in 1..count |-> i])
====
)"},
    // Kelpie offers these to a module that defines Entities. checker/observe/mapping/mapped_entities.h knows the values.
    {"KelpieEntities", R"(---- MODULE KelpieEntities ----
AllEntities == {<<"Kelpie", "AllEntities">>}
ThisEntity == {"<this entity>"}
====
)"},
    // Kelpie offers these to a module that names one of them. checker/observe/mapping/line_variables.h sets Stamp,
    // whose ENABLED gives it the level of a variable.
    {"KelpieTime", R"(---- MODULE KelpieTime ----
LOCAL INSTANCE Integers
LOCAL INSTANCE TLC
LOCAL Stamp == IF ENABLED TRUE THEN -1 ELSE -1
LineTimeMs ==
  IF Stamp >= 0 THEN Stamp
  ELSE Assert(FALSE, "this line has no time stamp for LineTime; name a field with a date by `time` in LogFields; if the time is a number, use it in place of LineTime, as in event.t")
LineTime == LineTimeMs \div 1000
====
)"},
    {"Variants", R"(---- MODULE Variants ----
UNIT == "U_OF_UNIT"

Variant(tag, value) == [only \in {tag} |-> value]
VariantTag(variant) == CHOOSE tag \in DOMAIN variant : TRUE
VariantGetUnsafe(tag, variant) == variant[tag]
VariantGetOrElse(tag, variant, other) == IF tag \in DOMAIN variant THEN variant[tag] ELSE other
VariantFilter(tag, variants) == {found[tag] : found \in {any \in variants : tag \in DOMAIN any}}
====
)"},
    // Chapter 9 of Specifying Systems. TLC refuses its hidden timer; here it limits no step of a SPECIFICATION.
    {"RealTime", R"(---- MODULE RealTime ----
EXTENDS Reals
VARIABLE now

RTBound(A, v, D, E) ==
  LET Next(timer) == timer' = IF ~(ENABLED <<A>>_v)' \/ <<A>>_v THEN 0 ELSE timer + (now' - now)
      Runs(timer) == timer = 0 /\ [][Next(timer)]_<<timer, v, now>>
  IN  \EE timer : /\ Runs(timer)
                  /\ [][A => timer >= D]_v
                  /\ [](timer <= E)

RTnow(v) ==
  LET Tick == now' \in {later \in Real : later > now} /\ UNCHANGED v
  IN  /\ now \in Real
      /\ [][Tick]_now
      /\ \A bound \in Real : WF_now(Tick /\ now' > bound)
====
)"},
    // Real functions are no values: an equation that is integrated is a CHOOSE without end.
    {"DifferentialEquations", R"(---- MODULE DifferentialEquations ----
LOCAL INSTANCE Reals
LOCAL INSTANCE Sequences

LOCAL Near(x, distance) == {y \in Real : x - distance < y /\ y < x + distance}
LOCAL IsSlope(slope, f) ==
  \A x \in DOMAIN f : \A error \in {r \in Real : r > 0} : \E distance \in {r \in Real : r > 0} :
    \A y \in (DOMAIN f \cap Near(x, distance)) \ {x} : (f[y] - f[x]) / (y - x) \in Near(slope[x], error)

\* Where the solution of D = 0 and its slopes arrive at b that have the values InitVals at a.
Integrate(D, a, b, InitVals) ==
  LET order == Len(InitVals)
      Solves(f, where) ==
        /\ f \in [0..order -> [where -> Real]]
        /\ \A i \in 1..order : IsSlope(f[i], f[i - 1]) /\ f[i - 1][a] = InitVals[i]
        /\ \A x \in where : D[<<x>> \o [i \in 1..(order + 1) |-> f[i - 1][x]]] = 0
      solution == CHOOSE f : \E margin \in Real :
                    margin > 0 /\ Solves(f, {x \in Real : a - margin < x /\ x < b + margin})
  IN  [i \in 1..order |-> solution[i - 1][b]]
====
)"},
    // What TLC extends a specification by for _POSSIBLE, and what some specifications extend themselves.
    {"_Possible", R"(---- MODULE _Possible ----
LOCAL INSTANCE Naturals
LOCAL INSTANCE TLC
LOCAL INSTANCE TLCExt

_Counts == TLCGetOrDefault("s:_possible", <<>>)
LOCAL Met(name) == IF name \in DOMAIN _Counts THEN _Counts[name] ELSE 0
_Track(expr, name) == TLCSet("s:_possible", (name :> Met(name) + (IF expr THEN 1 ELSE 0)) @@ _Counts)
_PrintCounts == PrintT(_Counts)
_CheckName(name) == Met(name) > 0 \/ (_PrintCounts /\ FALSE)
====
)"},
    // The closure that TLC computes for a module of this name.
    {"TransitiveClosure", R"(---- MODULE TransitiveClosure ----
LOCAL INSTANCE FiniteSetsExt

Warshall(R) ==
  LET Ends == {pair[1] : pair \in R} \cup {pair[2] : pair \in R}
      Through(via, closed) ==
        closed \cup {<<from, to>> \in Ends \X Ends : <<from, via>> \in closed /\ <<via, to>> \in closed}
  IN  FoldSet(Through, R, Ends)
====
)"},
    // Texts of HTML pages that an ALIAS or a POSTCONDITION writes: parts are joined by line ends.
    {"HTML", R"TLA(---- MODULE HTML ----
LOCAL INSTANCE Sequences
LOCAL INSTANCE SequencesExt

LOCAL Join(texts, between) ==
  FoldLeft(LAMBDA all, each : IF all = "" THEN each ELSE all \o between \o each, "", texts)
LOCAL Lines(texts) == Join(texts, "\n")
LOCAL Has(name, value) == " " \o name \o "=\"" \o value \o "\""
LOCAL Element(tag, attributes, inside) ==
  Lines(<<"<" \o tag \o attributes \o ">", inside, "</" \o tag \o ">">>)

HTMLFill(string, args) == FoldLeft(LAMBDA text, pair : ReplaceFirstSubSeq(pair[2], pair[1], text), string, args)

HTMLAttribute(name, value) == name \o ": " \o value \o ";"
HTMLSize(width, height) == HTMLAttribute("width", width) \o " " \o HTMLAttribute("height", height)
HTMLFlexCenterAttributes ==
  Lines(<<HTMLAttribute("display", "flex"), HTMLAttribute("align-items", "center"),
          HTMLAttribute("justify-content", "center")>>)
HTMLClass(classname, attribute_list) == Lines(<<classname \o " {", Lines(attribute_list), "}">>)
HTMLDefaultStyle ==
  Lines(<<HTMLClass(".default_grid", <<HTMLAttribute("display", "grid")>>),
          HTMLClass(".default_box", <<HTMLAttribute("border", "1px solid black")>>),
          HTMLClass(".default_circle", <<HTMLAttribute("border-radius", "50%")>>)>>)
HTMLStyleSheet(class_list) ==
  Element("style", Has("type", "text/css"), Lines(<<HTMLDefaultStyle, Lines(class_list)>>))

HTMLLink(name, type) == "<link" \o Has("href", name) \o Has("rel", type) \o "/>"
HTMLScriptFile(name) == "<script" \o Has("src", name) \o "></script>"
HTMLScript(children) == Element("script", "", Lines(children))
HTMLHeader(title, list_of_links, class_list) ==
  Element("head", "", Lines(<<"<meta charset=\"UTF-8\">", "<title>" \o title \o "</title>", Lines(list_of_links),
                              HTMLStyleSheet(class_list)>>))
HTMLBody(body) == Element("body", "", body)
HTMLDocument(header, body, list_of_scripts) ==
  Lines(<<"<!DOCTYPE html>", "<html>", header, body, Lines(list_of_scripts), "</html>">>)

HTMLNewLine == "<br>"
HTMLText(id, text) == Element("span", Has("id", id), text)
HTMLFrame(id, children) == Element("div", Has("id", id), Lines(children))
HTMLGridContainer(id, class_list, children) ==
  Element("div", Has("id", id) \o Has("class", "default_grid " \o Join(class_list, " ")), Lines(children))
HTMLBox(id, class_list, size, children) ==
  Element("div", Has("id", id) \o Has("class", "default_box " \o Join(class_list, " ")) \o Has("style", size),
          Lines(children))
HTMLCircle(id, class_list, size, children) == HTMLBox(id, <<"default_circle">> \o class_list, size, children)
HTMLSVG(id, viewBox, size, svgString) ==
  Element("svg", Has("id", id) \o Has("viewBox", viewBox) \o Has("style", size), svgString)

HTMLJSLineElems(fromID, destID) ==
  "document.getElementById(\"" \o fromID \o "\"), document.getElementById(\"" \o destID \o "\")"
LOCAL Leader(fromID, destID, color, size, rest) ==
  "new LeaderLine(" \o HTMLJSLineElems(fromID, destID) \o rest[1] \o "{color: '" \o color \o "', size: " \o size
  \o rest[2] \o "})"
HTMLJSLine(fromID, destID, color, size) == Leader(fromID, destID, color, size, <<", ", "">>)
HTMLJSLineDash(fromID, destID, color, size) == Leader(fromID, destID, color, size, <<",  ", ", dash: true">>)
HTMLJSKeyListener(events) ==
  Lines(<<"window.onkeyup = function(event) {", "let key = event.key.toUpperCase();", Lines(events), "}">>)
HTMLJSNavigationKey(key, file) ==
  Lines(<<"if(key == '" \o key \o "'){", "window.location.replace(\"" \o file \o "\");", "}">>)
====
)TLA"},
};

}  // namespace

const char* TextOfModule(std::string_view name) {
  const auto* const found = std::find_if(std::begin(kModules), std::end(kModules),
                                         [name](const TextModule& module) { return module.name == name; });
  return found == std::end(kModules) ? nullptr : found->text;
}

}  // namespace kelpie::resolve
