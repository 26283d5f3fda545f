// The whole report of one entity, with repairs and its last lines.
#pragma once

#include "checker/entities/entity.h"
#include "checker/entities/entity_side.h"
#include "trace/file/located_event.h"

namespace kelpie::entities {

// `reader`: reads a line again as it is written. Null: the files may have changed, so its fields are shown.
[[nodiscard]] report::EntityExample ExplainEntity(const Setup& setup, const Failure& failure,
                                                  const trace::file::ReaderOptions* reader);

}  // namespace kelpie::entities
