#include "checker/program/property_parts.h"

#include "checker/program/assumed_spec.h"

namespace kelpie::program {

namespace {

void CollectPropertyParts(const Program& program, ExprId id, std::vector<PropertyPart>& parts) {
  using Kind = PropertyPart::Kind;
  using resolve::ExprKind;
  using resolve::Level;
  const resolve::Expr& e = program.expr(id);
  if (e.kind == ExprKind::kAnd && e.level == Level::kTemporal) {
    for (const ExprId operand : e.operands) CollectPropertyParts(program, operand, parts);
  } else if (e.kind == ExprKind::kApply && e.operands.empty() && e.level == Level::kTemporal) {
    CollectPropertyParts(program, program.Body(e.definition), parts);
  } else if (AssumesSpecification(program, e, false)) {
    CollectPropertyParts(program, e.operands[1], parts);
  } else if (e.kind == ExprKind::kAlways && program.expr(e.operands[0]).kind == ExprKind::kSquareAction) {
    parts.push_back({Kind::kEachStep, e.operands[0]});
  } else if (e.kind == ExprKind::kAlways && program.expr(e.operands[0]).level <= Level::kState) {
    parts.push_back({Kind::kEachState, e.operands[0]});
  } else if (e.level <= Level::kState) {
    parts.push_back({Kind::kFirstState, id});
  } else {
    parts.push_back({e.level == Level::kAction ? Kind::kFirstStep : Kind::kTemporal, id});
  }
}

}  // namespace

std::vector<PropertyPart> SplitProperty(const Program& program, ExprId property) {
  std::vector<PropertyPart> parts;
  CollectPropertyParts(program, property, parts);
  return parts;
}

}  // namespace kelpie::program
