// Alters one field of a line at a time, for --sensitivity under a mapping.
//
//   alterer.ForEachAltered(event, claim_index, [&](const std::string& field, const trace::Event& altered) { ... });
//
// The alterations and the sampling are those of refine/coverage/sensitivity.h. A string that is the text of a value is
// altered as that value. Memory: a few names for each field.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "checker/observe/audit/field_reads.h"
#include "trace/value/event.h"

namespace kelpie::trace {
struct AuditCap;
}

namespace kelpie::observe {

class LineAlterer {
 public:
  static constexpr std::size_t kFieldsMax = 1'000;  // further ones are not altered
  using Visitor = std::function<void(const std::string& field, const trace::Event& altered)>;

  // `skipped`: fields that are left alone.
  explicit LineAlterer(FieldNames skipped) : skipped_(std::move(skipped)) {}

  void ForEachAltered(const trace::Event& event, std::size_t claim_index, const Visitor& visit);
  // Null unless a cap has kept a field from being altered.
  [[nodiscard]] const trace::AuditCap* reached_cap() const { return reached_cap_; }

 private:
  struct Field {
    std::uint64_t sights = 0;
    std::uint64_t next = 1;           // the sight that is altered next
    std::vector<trace::Value> names;  // that it had
  };
  // Takes the name of the altered part, and the whole value with that part altered.
  using Use = std::function<void(const std::string& field, trace::Value value)>;

  void Alter(const trace::Value& value, const std::string& name, std::size_t depth, const Use& use);
  void AlterParts(const trace::Value& value, const std::string& name, std::size_t depth, const Use& use);
  void AlterText(const trace::Value& value, const std::string& name, std::size_t depth, const Use& use);

  FieldNames skipped_;
  std::map<std::string, Field> fields_;
  const trace::AuditCap* reached_cap_ = nullptr;
};

}  // namespace kelpie::observe
