// Formulas in which two names may change places, and those that nearly are.
#include "checker/eval/analysis/mirrored.h"

#include <gtest/gtest.h>

#include "checker/program/compile.h"
#include "load_program.h"
#include "tests/support/places.h"

namespace kelpie::explore::mirrored_test {
namespace {

TEST(Mirrored, FormulasAboutPairs) {
  const auto program = LoadProgram(std::string(kSourceDir) + "/tests/model_checking/engine/testdata/increments/pairs.cfg");
  ASSERT_NE(program, nullptr);
  const auto is_mirrored = [&](const char* name) {
    const resolve::ExprId formula = program->spec->definition(*program->spec->FindDefinition(name)).body;
    const program::CompileResult made = program::Compile(*program, formula, program::Mode::kStep, {});
    program::NodeId at = made.code->units[0].body;
    std::vector<program::SlotId> slots;
    for (; made.code->node(at).op == program::Opcode::kForAll; at = made.code->node(at).a) {
      for (const program::Binder& binder : made.code->bound(made.code->node(at)))
        slots.insert(slots.end(), binder.slots.begin(), binder.slots.end());
    }
    return eval::IsMirrored(*made.code, at, slots[slots.size() - 2], slots.back());
  };
  for (const char* name : {"Alone", "Unled", "Agreed", "Heard", "Counted"}) EXPECT_TRUE(is_mirrored(name)) << name;
  for (const char* name : {"Above", "Below", "Apart", "Near"}) EXPECT_FALSE(is_mirrored(name)) << name;
}

}  // namespace
}  // namespace kelpie::explore::mirrored_test
