// The released type of the warnings of MappingAudit.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "trace/value/doubt.h"

namespace kelpie::observe {

struct MappingWarning {
  MappingWarning() = default;
  MappingWarning(std::string its_code, std::string its_file, std::uint64_t its_line, std::string text)
      : code(std::move(its_code)), file(std::move(its_file)), line(its_line), message(std::move(text)) {}
  // NOLINTNEXTLINE(google-explicit-constructor): MappingAudit returns doubts
  MappingWarning(const trace::Doubt& doubt)
      : MappingWarning(doubt.code, doubt.place.file, doubt.place.line, doubt.message) {}

  std::string code;
  std::string file;
  std::uint64_t line = 0;
  std::string message;
};

}  // namespace kelpie::observe
