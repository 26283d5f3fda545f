// Compares the translation in a file with a fresh one, by their syntax trees.
//
//   Comparison result = Compare(module, first_line, end_line, fresh);
//
// Layout, parentheses, the order of conjuncts, disjuncts and fields, the form of UNCHANGED and the messages of
// assertions make no difference. Neither does the disjunct for termination, which an option removes.
#pragma once

#include "tla/pluscal/translator.h"

namespace kelpie::pluscal {

struct Comparison {
  struct Difference {
    std::string name;  // of a definition, variable or constant
    tla::Span span;    // in the algorithm, or in the file's translation if only that has the name
  };
  std::vector<Difference> differences;
  std::vector<tla::Origins::Link> links;  // from the definitions that are equal to the algorithm
};

// The file's translation is the units of `module` in the lines [first_line, end_line). O(nodes log nodes).
[[nodiscard]] Comparison Compare(const ast::Module& module, std::uint32_t first_line, std::uint32_t end_line,
                                 const ParsedTranslation& fresh);

}  // namespace kelpie::pluscal
