#include "impl/main/wal_verb.h"
#include "trace/io/program.h"

int main(int argc, char** argv) {
  return kelpie::trace::io::RunProgram(
      argc, argv, [&](std::ostream& out, std::ostream& err) { return kelpie::cluster::RunWal(argc, argv, out, err); });
}
