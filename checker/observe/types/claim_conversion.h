// Reads the values of one claim as what the specification has in their places (conversion.h).
//
//   ClaimConversion conversion(program, evaluator, reader, constants);
//   conversion.Apply(step);      // "members": [2, 1] becomes members = {1, 2}
//
// An observed value that has two readings agrees with a state that has either. An argument, a key or an element with
// two readings stays as written, and the step gets a Guess.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <tuple>

#include "checker/observe/observation.h"
#include "checker/observe/types/conversion.h"
#include "checker/observe/types/type_inference.h"

namespace kelpie::observe {

class ClaimConversion {
 public:
  // As TypeInference.
  ClaimConversion(const program::Program& program, eval::Evaluator* evaluator, const ValueReader& reader,
                  eval::ConstantValues constants)
      : program_(program),
        reader_(reader.words()),
        types_(program, evaluator, {reader.words(), std::move(constants)}) {}

  // `reads_words`: as in Conversion::Options.
  void Apply(ObservedStep& step, bool reads_words = false);
  // False: no model value of the step stands where the specification has any string.
  [[nodiscard]] bool MayHaveWordAsText(const ObservedStep& step);

 private:
  // Returns the error that names the first ambiguous value; nothing: there is none.
  std::optional<BadInput> Convert(ObservedStep& step, bool takes_other, bool reads_words);
  void ConvertFact(Fact& fact, Conversion& conversion, bool reads_words);
  bool HasTextBelow(const ValueType* type);
  const ValueType* TypeOfVariable(std::uint32_t slot);
  const ValueType* TypeOfArgument(const program::ClaimPaths& paths, std::size_t position, const std::string& bound);

  const program::Program& program_;
  ValueReader reader_;
  TypeInference types_;
  std::map<std::uint32_t, const ValueType*> variables_;
  std::map<const ValueType*, bool> has_text_below_;
  // By the action's definition, and a parameter's position or a bound variable's name.
  std::map<std::tuple<std::uint32_t, std::size_t, std::string>, const ValueType*> arguments_;
};

}  // namespace kelpie::observe
