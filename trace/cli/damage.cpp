#include "trace/cli/commands.h"

namespace kelpie::trace::cli {

void AppendDamage(const std::vector<file::Damage>& all, file::JsonBuilder& json) {
  json.Array();
  for (const file::Damage& damage : all) {
    json.Object().Key("file").Text(damage.error.place.file).Key("begin").Number(damage.begin);
    json.Key("end").Number(damage.end).Key("dropped_bytes").Number(damage.end - damage.begin);
    json.Key("code").Text(CodeOf(damage.error.kind)).End();
  }
  json.End();
}

void AppendDamage(const std::vector<order::FileFacts>& files, file::JsonBuilder& json) {
  std::vector<file::Damage> all;
  for (const order::FileFacts& file : files) all.insert(all.end(), file.damage.begin(), file.damage.end());
  json.Key("damage");
  AppendDamage(all, json);
  json.Key("torn").Array();
  for (const order::FileFacts& file : files) {
    if (file.torn_tail) json.Object().Key("file").Text(file.path).Key("offset").Number(file.torn_offset).End();
  }
  json.End();
}

}  // namespace kelpie::trace::cli
