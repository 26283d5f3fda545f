// `kelpie torture` (docs/reference-system/torture.md). It starts this same program as the nodes, and kelpie-checker
// from beside it.
#pragma once

#include <iosfwd>

namespace kelpie::torture {

int RunTorture(int argc, const char* const* argv, std::ostream& out, std::ostream& err);

}  // namespace kelpie::torture
