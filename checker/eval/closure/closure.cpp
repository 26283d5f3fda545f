#include "checker/eval/closure/closure.h"

#include "checker/eval/cache/expression_cache.h"
#include "checker/eval/closure/general.h"
#include "checker/eval/closure/specialized.h"
#include "checker/eval/compiled.h"

namespace kelpie::eval {

std::vector<Closure> LinkClosures(Compiled& compiled, bool is_optimized) {
  const Code& code = *compiled.code;
  std::vector<Closure> closures(code.nodes.size());
  for (NodeId id = 0; id < closures.size(); ++id) {
    closures[id].id = id;
    LinkGeneral(code.node(id), closures[id]);
    if (is_optimized) Specialize(code, closures[id]);
  }
  if (is_optimized) compiled.cache_sites = AddCacheSites(code, closures);
  return closures;
}

}  // namespace kelpie::eval
