// guard_rewriter FOLDER OUT FILE...: writes each FILE (without .cpp, below FOLDER) to OUT with conditions that can be
// left out, and conditions.inc, which lists them.
#include <filesystem>
#include <fstream>
#include <iostream>
#include <sstream>

#include "tests/reference_system/guards/conditions.h"

int main(int argc, char** argv) {
  if (argc < 4) {
    std::cerr << "usage: guard_rewriter FOLDER OUT FILE...\n";
    return 3;
  }
  const std::filesystem::path folder = argv[1];
  const std::filesystem::path out = argv[2];
  std::ostringstream list;
  std::size_t count = 0;
  for (int i = 3; i < argc; ++i) {
    const std::string file = argv[i];
    std::ifstream in(folder / (file + ".cpp"));
    const std::string text{std::istreambuf_iterator<char>(in), {}};
    if (text.empty()) {
      std::cerr << (folder / file).string() << ".cpp: cannot be read, or is empty\n";
      return 3;
    }
    const kelpie::guards::Rewritten one = kelpie::guards::Rewrite(file, text, count);
    count += one.conditions.size();
    for (const auto& condition : one.conditions) {
      list << "KELPIE_CONDITION(R\"=(" << condition.name << ")=\", " << (condition.neutral ? "true" : "false") << ")\n";
    }
    std::filesystem::create_directories((out / file).parent_path());
    std::ofstream(out / (file + ".cpp")) << "#include \"tests/reference_system/guards/left_out.h\"\n#line 1 \""
                                         << (folder / file).string() << ".cpp\"\n"
                                         << one.text;
  }
  std::ofstream(out / "conditions.inc") << list.str();
  return 0;
}
