#include "tests/reference_system/parts/lossy_names.h"

#include <algorithm>
#include <string>

namespace kelpie::impl_test {

namespace fs = std::filesystem;

fs::path LossyNames::Normal(const Path& name) {
  const Path normal = name.lexically_normal();
  return normal.has_filename() ? normal : normal.parent_path();
}

fs::path LossyNames::PutAside(const Path& name) {
  Path aside = name.parent_path();
  aside += "-aside-" + std::to_string(++put_aside_);
  fs::rename(name, aside);
  return aside;
}

fs::path LossyNames::Rename(const Path& from, const Path& to) {
  const Path replaced = fs::exists(to) ? PutAside(Normal(to)) : Path();
  fs::rename(from, to);
  changes_.push_back({Normal(from), Normal(to), replaced});
  return replaced;
}

fs::path LossyNames::Remove(const Path& name) {
  const Path aside = PutAside(Normal(name));
  changes_.push_back({Normal(name), {}, aside});
  return aside;
}

void LossyNames::Forget(const Change& change) {
  if (!change.replaced.empty()) fs::remove_all(change.replaced);
}

void LossyNames::Sync(const Path& folder) {
  const Path synced = Normal(folder);
  std::erase_if(changes_, [&](const Change& change) {
    const bool is_there = (change.to.empty() ? change.from : change.to).parent_path() == synced;
    if (is_there) Forget(change);
    return is_there;
  });
}

void LossyNames::Lose(std::size_t kept) {
  while (changes_.size() > kept) {
    const Change change = changes_.back();
    changes_.pop_back();
    if (change.from.empty()) {
      fs::remove_all(change.to);
      continue;
    }
    if (!change.to.empty()) fs::rename(change.to, change.from);
    if (!change.replaced.empty()) fs::rename(change.replaced, change.to.empty() ? change.from : change.to);
  }
  std::for_each(changes_.begin(), changes_.end(), Forget);
  changes_.clear();
}

}  // namespace kelpie::impl_test
