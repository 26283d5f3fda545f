// What {"tag": t, "value": v} in a trace stands for. ITF writes Variant(t, v) in that form, which is also a record.
//
//   const auto variants = VariantTags::Of(*program.spec);      // null: the specification builds no variant
//   if (variants && variants->ReadingOf(value) == VariantTags::Reading::kVariant) ...
//
// The text of the specification decides, tag by tag: which of the two it can build. Immutable.
#pragma once

#include <cstdint>
#include <memory>
#include <set>
#include <string>

#include "tla/resolve/resolved_module.h"
#include "trace/value/value.h"

namespace kelpie::observe {

class VariantTags {
 public:
  enum class Reading : std::uint8_t { kRecord, kVariant, kEither };

  // O(expressions).
  [[nodiscard]] static std::shared_ptr<const VariantTags> Of(const resolve::ResolvedSpec& spec);

  // kRecord for every value that does not have the form.
  [[nodiscard]] Reading ReadingOf(const trace::Value& value) const;
  // The value as the module Variants builds it, a function from the tag to the payload. Requires: it has the form.
  [[nodiscard]] trace::Value AsVariant(const trace::Value& value) const;

 private:
  struct Tags {
    std::set<std::string> literals;
    bool has_computed = false;  // a tag that is no literal may be any string

    void Add(const resolve::Expr& tag);
    [[nodiscard]] bool MayBe(const std::string& tag) const { return has_computed || literals.contains(tag); }
  };

  Tags variants_;
  Tags records_;                // of records with exactly the fields `tag` and `value`
  std::set<std::string> unit_;  // tags of Variant(tag, UNIT)
};

}  // namespace kelpie::observe
