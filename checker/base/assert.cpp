#include "checker/base/assert.h"

#include <string>

namespace kelpie::base {

void FailAssertion(const char* file, int line, const char* condition, const char* requirement) {
  throw AssertionFailure(std::string(file) + ":" + std::to_string(line) + ": assertion `" + condition +
                         "` failed; it requires that " + requirement);
}

}  // namespace kelpie::base
