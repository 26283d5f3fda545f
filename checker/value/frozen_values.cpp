// What several threads share, and give back when nobody marks it any more.
#include "checker/value/block_pool.h"
#include "checker/value/value.h"

namespace kelpie::eval {

FrozenValues::~FrozenValues() {
  // What a block holds is frozen itself, or no block: nothing is released.
  for (Value::Rep* block : blocks_) BlockPool::Give(block, block->size_class);
}

void FrozenValues::Freeze(const Value& value) {
  if (!value.is_boxed() || value.is_lazy() || value.rep().is_frozen()) return;
  auto& rep = const_cast<Value::Rep&>(value.rep());
  // Kept in the block: made before others look.
  (void)value.hash();
  (void)value.items();
  rep.references = Counted::kFrozen;
  blocks_.push_back(&rep);
  if (value.is_set()) rep.domain = Value();  // where names are: it would not be let go of
  Freeze(rep.domain);
  for (std::uint32_t i = 0; i < rep.block_count(); ++i) Freeze(rep.items()[i]);
}

void FrozenValues::Mark(const Value& value) {
  if (!value.is_boxed() || value.is_lazy() || IsMarked(value)) return;
  const Value::Rep& rep = value.rep();
  if (rep.is_frozen()) rep.references |= Counted::kMarked;
  Mark(rep.domain);
  for (std::uint32_t i = 0; i < rep.block_count(); ++i) Mark(rep.items()[i]);
}

bool FrozenValues::IsMarked(const Value& value) {
  return value.is_frozen() && (value.payload_.object->references & Counted::kMarked) != 0;
}

void FrozenValues::KeepMarked(std::uint16_t table, const std::vector<bool>& has_number) {
  std::erase_if(blocks_, [&](Value::Rep* block) {
    if ((block->references & Counted::kMarked) == 0) {
      BlockPool::Give(block, block->size_class);
      return true;
    }
    block->references = Counted::kFrozen;
    if (table != 0 && block->table == table && !has_number[block->number]) block->table = 0;
    return false;
  });
}

}  // namespace kelpie::eval
