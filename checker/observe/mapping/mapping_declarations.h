// Reads the definitions that a mapping module may have beside its rules: Hidden, Unlogged, UnreadFields, IgnoredLines
// and OtherLines.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/observe/audit/mapping_audit.h"
#include "checker/observe/mapping/mapped_states.h"
#include "tla/source/diagnostic.h"

namespace kelpie::observe {

// The bound of a hidden action that is declared with Nat.
inline constexpr std::uint32_t kAnyTimes = UINT32_MAX;

// Null: the mapping module itself does not define it.
[[nodiscard]] const resolve::Definition* OptionalDefinition(const Program& module, std::string_view name);

// Null also if the module applies it, which makes it an ordinary definition.
[[nodiscard]] const resolve::Definition* UnusedDefinition(const Program& module, std::string_view name);
// The fields that these definitions read, as far as the module has them.
[[nodiscard]] FieldReads ReadsOfDefinitions(const Program& module, std::initializer_list<std::string_view> names);

// Hidden == [Renew |-> 3, Tick |-> 1]
[[nodiscard]] std::vector<std::pair<std::string, std::uint32_t>> ReadHidden(const Program& spec, MappedStates& states,
                                                                            tla::Diagnostics& diagnostics);

// Unlogged == {"LoseLetter"}. A definition of that name that is no set of strings, or that the module or the model
// file uses, is an ordinary one.
[[nodiscard]] std::vector<std::string> ReadUnlogged(const Program& spec, MappedStates& states,
                                                    tla::Diagnostics& diagnostics);

// All but `hidden`. A definition that the module applies somewhere is an ordinary one, whatever its name. Only
// IgnoredLines may be both, unless the mapping has OtherLines == "ignored".
[[nodiscard]] MappingAudit::Declarations ReadDeclarations(MappedStates& states, tla::Diagnostics& diagnostics);

}  // namespace kelpie::observe
