// What `kelpie init` prints about the mapping that it wrote.
#pragma once

#include <string>

#include "checker/init/first_mapping.h"

namespace kelpie::init {

struct WrittenFiles {
  std::string module;
  std::string model;  // empty: none
  std::string check_command;
};

[[nodiscard]] std::string SummaryText(const FirstMapping& mapping, const WrittenFiles& files);
// The format kelpie.init/1 of docs/json-output.md.
[[nodiscard]] std::string SummaryJson(const FirstMapping& mapping, const WrittenFiles& files);

}  // namespace kelpie::init
