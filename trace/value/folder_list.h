// The name of the file in which `check` lists what it wrote into a folder. Readers of the folder pass over it.
#pragma once

namespace kelpie::trace {

inline constexpr const char* kFolderListName = "written-by-check.txt";

}  // namespace kelpie::trace
