#include "checker/observe/types/variants.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace kelpie::observe {

using resolve::Expr;
using resolve::ExprKind;

namespace {

// Whether `e` applies or names that operator of the module Variants, also through an INSTANCE.
bool NamesVariantOperator(const resolve::ResolvedSpec& spec, const Expr& e, std::string_view name) {
  if ((e.kind != ExprKind::kApply && e.kind != ExprKind::kOperatorRef) || !e.definition.is_valid()) return false;
  const resolve::Definition& definition = spec.definition(e.definition);
  const std::string_view own = std::string_view(definition.name).substr(definition.name.rfind('!') + 1);
  return definition.module == "Variants" && own == name;
}

}  // namespace

void VariantTags::Tags::Add(const Expr& tag) {
  if (tag.kind == ExprKind::kString) {
    literals.insert(tag.text);
  } else {
    has_computed = true;
  }
}

std::shared_ptr<const VariantTags> VariantTags::Of(const resolve::ResolvedSpec& spec) {
  auto tags = std::make_shared<VariantTags>();
  for (const Expr& e : spec.exprs) {
    if (NamesVariantOperator(spec, e, "Variant")) {
      // Some releases of the module build the record itself.
      if (spec.expr(spec.definition(e.definition).body).kind == ExprKind::kRecord) continue;
      if (e.operands.size() < 2) {
        tags->variants_.has_computed = true;
        continue;
      }
      const Expr& tag = spec.expr(e.operands[e.operands.size() - 2]);
      tags->variants_.Add(tag);
      if (NamesVariantOperator(spec, spec.expr(e.operands.back()), "UNIT")) tags->unit_.insert(tag.text);
    } else if (e.kind == ExprKind::kRecord || e.kind == ExprKind::kRecordSet) {
      const auto tag = std::find(e.fields.begin(), e.fields.end(), "tag");
      if (e.fields.size() != 2 || tag == e.fields.end() || std::count(e.fields.begin(), e.fields.end(), "value") == 0)
        continue;
      const Expr& given = spec.expr(e.operands[tag - e.fields.begin()]);
      if (e.kind == ExprKind::kRecordSet && given.kind == ExprKind::kSetEnumeration) {
        for (const resolve::ExprId element : given.operands) tags->records_.Add(spec.expr(element));
      } else {
        tags->records_.Add(given);
      }
    }
  }
  return tags->variants_.has_computed || !tags->variants_.literals.empty() ? std::move(tags) : nullptr;
}

VariantTags::Reading VariantTags::ReadingOf(const trace::Value& value) const {
  const auto& fields = value.fields();  // sorted by name
  if (fields.size() != 2 || fields[0].first != "tag" || fields[1].first != "value") return Reading::kRecord;
  const trace::Value& tag = fields[0].second;
  if (tag.kind() != trace::ValueKind::kString || !variants_.MayBe(tag.text())) return Reading::kRecord;
  return records_.MayBe(tag.text()) ? Reading::kEither : Reading::kVariant;
}

trace::Value VariantTags::AsVariant(const trace::Value& value) const {
  const std::string& tag = value.fields()[0].second.text();
  const trace::Value& payload = value.fields()[1].second;
  // Quint writes the unit value as an empty tuple, its older releases as an empty record.
  const bool is_empty = (payload.kind() == trace::ValueKind::kSequence && payload.elements().empty()) ||
                        (payload.kind() == trace::ValueKind::kRecord && payload.fields().empty());
  return trace::Value::Record({{tag, is_empty && unit_.contains(tag) ? trace::Value::String("U_OF_UNIT") : payload}});
}

}  // namespace kelpie::observe
