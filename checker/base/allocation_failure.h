// Tells a lack of memory, which is a limit, from a request for an impossible size, which is a bug in Kelpie.
//
//   } catch (const std::exception& error) {
//     if (!IsOutOfMemory(error)) throw;
//
// No handler names std::bad_alloc, because std::bad_array_new_length derives from it.
#pragma once

#include <exception>
#include <new>
#include <stdexcept>

namespace kelpie::base {

[[nodiscard]] inline bool IsImpossibleSize(const std::exception& error) {
  return dynamic_cast<const std::bad_array_new_length*>(&error) != nullptr ||
         dynamic_cast<const std::length_error*>(&error) != nullptr;
}

[[nodiscard]] inline bool IsOutOfMemory(const std::exception& error) {
  return dynamic_cast<const std::bad_alloc*>(&error) != nullptr && !IsImpossibleSize(error);
}

}  // namespace kelpie::base
