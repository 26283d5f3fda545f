#include "checker/init/proposal/element_sets.h"

namespace kelpie::init {

ElementSet MovedElements(const resolve::ResolvedSpec& spec, const Variable& variable,
                         const std::vector<std::string>& keys) {
  std::string name = "$MovedMembers";
  std::string body = R"(IF $old = $new THEN $new ELSE ($new \ $old) \cup ($old \ $new))";
  if (variable.elements.form == Elements::Form::kBag) {
    name = "$MovedCopies";
    body =
        R"({$one \in DOMAIN $old \cup DOMAIN $new : $one \notin DOMAIN $old \/ $one \notin DOMAIN $new \/ $old[$one] # $new[$one]})";
  } else if (variable.elements.form == Elements::Form::kSequence) {
    name = "$MovedItems";
    body = R"(IF $new # <<>> /\ $new = Append($old, $new[Len($new)]) THEN {$new[Len($new)]}
  ELSE IF $old # <<>> /\ $new = Tail($old) THEN {Head($old)}
  ELSE LET $Count($items, $one) == Cardinality({$nth \in DOMAIN $items : $items[$nth] = $one})
           $both == $old \o $new
       IN {$one \in {$both[$nth] : $nth \in DOMAIN $both} : $Count($old, $one) # $Count($new, $one)})";
  }
  return {WithFreshNames(spec, name) + "(" + variable.TextAt(keys, false) + ", " + variable.TextAt(keys, true) + ")",
          WithFreshNames(spec, "\\* What a step adds or removes.\n" + name + "($old, $new) ==\n  " + body + "\n")};
}

ElementSet PresentElements(const resolve::ResolvedSpec& spec, const Variable& variable,
                           const std::vector<std::string>& keys) {
  const std::string collection = variable.TextAt(keys, true);
  if (variable.elements.form == Elements::Form::kSet) return {collection};
  if (variable.elements.form == Elements::Form::kBag) return {"DOMAIN " + collection};
  return {FreshName(spec, "Items") + "(" + collection + ")",
          WithFreshNames(spec, "$Items($items) == {$items[$nth] : $nth \\in DOMAIN $items}\n")};
}

}  // namespace kelpie::init
