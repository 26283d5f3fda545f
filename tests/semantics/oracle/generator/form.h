// One of the many equivalent ways to write a system in TLA+.
//
//   const Form form = RandomForm(system, random);
//   for (const auto& [name, text] : form.files) WriteFile(folder + "/" + name, text);
#pragma once

#include <map>
#include <string>

#include "tests/semantics/oracle/generator/draft.h"
#include "tests/semantics/oracle/generator/system.h"
#include "tests/semantics/oracle/trace.h"

namespace kelpie::oracle {

struct Form {
  // By name. Main.tla is the root module, Main.cfg its model, and Graph.cfg that model without invariants and
  // properties.
  std::map<std::string, std::string> files;
  Naming naming;
  TraceStyle style;
  Rewrites rewrites;
  bool may_draw = false;  // it may use RandomElement, of which `explore` follows one value only
};

[[nodiscard]] Form RandomForm(const System& system, Random& random);

}  // namespace kelpie::oracle
