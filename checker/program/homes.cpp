#include "checker/program/homes.h"

#include <algorithm>

#include "tla/resolve/expr_parts.h"

namespace kelpie::program {

std::string_view HomeOf(std::string_view definition_name) {
  return definition_name.substr(0, definition_name.rfind('!') + 1);  // npos + 1 is 0
}

std::string_view CommonHome(std::string_view a, std::string_view b) {
  const auto end = std::mismatch(a.begin(), a.end(), b.begin(), b.end()).first;
  return HomeOf(a.substr(0, static_cast<std::size_t>(end - a.begin())));
}

// What an expression is made of was made before it.
std::vector<std::string_view> FindHomes(const Program& program) {
  const resolve::ResolvedSpec& spec = *program.spec;
  std::vector<std::string_view> homes(spec.exprs.size());
  for (std::uint32_t i = 0; i < spec.definitions.size(); ++i) {
    const resolve::Definition& definition = spec.definitions[i];
    if (definition.body.is_valid() && !program.let_of.contains(i))
      homes[definition.body.index] = HomeOf(definition.name);
  }
  for (std::size_t i = spec.exprs.size(); i-- > 0;) {
    const std::string_view home = homes[i];
    if (home.empty()) continue;
    const auto tell = [&](ExprId part) {
      if (part.is_valid()) homes[part.index] = home;
    };
    const resolve::Expr& e = spec.exprs[i];
    resolve::ForEachPart(e, tell);
    for (const DefinitionId definition : e.definitions) tell(spec.definition(definition).body);
  }
  return homes;
}

}  // namespace kelpie::program
