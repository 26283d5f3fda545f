#include "checker/driver/input/mapped_tape.h"

#include <tuple>

#include "trace/file/log/inner_lines.h"

namespace kelpie::driver {

namespace {

// The parts of an entry that follow its event.
auto TapedParts(auto& where, auto& mapped) {
  auto& [is_mapped, steps, hidden, rule, guess, variants] = mapped.terms;
  auto& excluded = mapped.excluded_by;
  return std::tie(where.id.node, where.id.incarnation, where.id.seq, where.index, where.file, where.offset, where.line,
                  is_mapped, rule.file.index, rule.line, rule.column, rule.end_line, rule.end_column,
                  mapped.ignored_kind, mapped.is_declared, excluded.file.index, excluded.line, excluded.column,
                  excluded.end_line, excluded.end_column);
}

}  // namespace

void MappedTape::Add(const refine::EventReference& where, const trace::Event& written, const trace::Event& event,
                     const observe::SaidEvent* mapped) {
  static const observe::SaidEvent kNothing;
  // The mapper compares the ties of neighbouring lines anew in each pass.
  const bool is_plain = mapped != nullptr && mapped->terms.steps.empty() && !mapped->terms.guess &&
                        !mapped->terms.variants && !trace::file::TimeTieOf(event) &&
                        (!mapped->terms.hidden || mapped->terms.hidden == mapping_.last_hidden_step());
  const observe::SaidEvent& kept = is_plain ? *mapped : kNothing;
  const auto append = [&](const auto&... parts) {
    tape_.Append(is_plain ? kept.event : event, parts..., written.kind, written.group, is_plain,
                 kept.terms.hidden != nullptr);
  };
  std::apply(append, TapedParts(where, kept));
}

trace::Result<bool> MappedTape::Reader::Next() {
  trace::Result<bool> more = reader_.Next();
  if (!more.ok() || !*more) return more;
  bool has_hidden = false;
  const auto read = [&](auto&... parts) {
    reader_.Read(mapped.event, parts..., written_kind, group, is_translated, has_hidden);
  };
  std::apply(read, TapedParts(where, mapped));
  mapped.terms.hidden = has_hidden ? mapping_.last_hidden_step() : nullptr;
  return true;
}

}  // namespace kelpie::driver
