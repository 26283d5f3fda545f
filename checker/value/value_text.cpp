#include <atomic>
#include <map>
#include <mutex>
#include <string>

#include "checker/value/environment_text.h"
#include "checker/value/value.h"

namespace kelpie::eval {
namespace {

struct NotedEnvironment {
  std::mutex mutex;
  std::map<std::string, std::string> variables;
};

NotedEnvironment& TheEnvironment() {
  static NotedEnvironment environment;
  return environment;
}

std::atomic<std::size_t> noted_variable_count = 0;

// Which entries of a function, or elements of a set, are from the environment. Empty unless it has most of that.
std::vector<bool> FindVariables(const Value& value) {
  const std::size_t noted_count = noted_variable_count.load(std::memory_order_relaxed);
  if (noted_count == 0 || 2 * value.size() <= noted_count) return {};
  const auto is_text = [](const Value& one) { return one.kind() == ValueKind::kString; };
  NotedEnvironment& environment = TheEnvironment();
  const std::lock_guard lock(environment.mutex);
  std::vector<bool> are_variables(value.size());
  std::size_t count = 0;
  for (std::size_t i = 0; i < value.size(); ++i) {
    const Value& item = value.items()[i];
    const Value name = value.is_set() ? item : value.Key(i);
    if (!is_text(name) || !is_text(item)) continue;
    const auto found = environment.variables.find(name.symbol().text());
    if (found == environment.variables.end() || (!value.is_set() && found->second != item.symbol().text())) continue;
    are_variables[i] = true;
    ++count;
  }
  return 2 * count > noted_count ? are_variables : std::vector<bool>();
}

void Write(const Value& value, std::string& out);

void WriteList(const char* open, std::span<const Value> items, const char* close, std::string& out) {
  out += open;
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (i > 0) out += ", ";
    Write(items[i], out);
  }
  out += close;
}

void WriteString(const std::string& text, std::string& out) {
  out += '"';
  for (const char c : text) {
    switch (c) {
      case '"': out += "\\\""; break;
      case '\\': out += "\\\\"; break;
      case '\n': out += "\\n"; break;
      case '\t': out += "\\t"; break;
      case '\r': out += "\\r"; break;
      case '\f': out += "\\f"; break;
      default: out += c;
    }
  }
  out += '"';
}

void WriteFunction(const Value& value, std::string& out) {
  const bool is_record = value.is_record();
  out += is_record ? "[" : "(";
  for (std::size_t i = 0; i < value.size(); ++i) {
    if (i > 0) out += is_record ? ", " : " @@ ";
    const Value key = value.Key(i);
    if (is_record) {
      out += key.symbol().text();
    } else {
      Write(key, out);
    }
    out += is_record ? " |-> " : " :> ";
    Write(value.items()[i], out);
  }
  out += is_record ? "]" : ")";
}

// False if the set or function does not hold the environment.
bool WriteWithoutVariables(const Value& value, std::string& out) {
  const std::vector<bool> are_variables = FindVariables(value);
  if (are_variables.empty()) return false;
  const bool is_set = value.is_set();
  std::string text;
  std::size_t count = 0;
  for (std::size_t i = 0; i < value.size(); ++i) {
    count += are_variables[i] ? 1 : 0;
    if (are_variables[i]) continue;
    if (is_set) {
      WriteList("{", value.items().subspan(i, 1), "} \\cup ", text);
      continue;
    }
    Write(value.Key(i), text);
    WriteList(" :> ", value.items().subspan(i, 1), " @@ ", text);
  }
  const std::string name = is_set ? "DOMAIN IOEnv" : "IOEnv";
  text += count < noted_variable_count ? "a part of " + name : name;
  out += text == name ? name : "(" + text + ")";
  return true;
}

void Write(const Value& value, std::string& out) {
  if ((value.kind() == ValueKind::kSet || value.kind() == ValueKind::kFunction) && WriteWithoutVariables(value, out))
    return;
  switch (value.kind()) {
    case ValueKind::kBool: out += value.as_bool() ? "TRUE" : "FALSE"; return;
    case ValueKind::kInt: out += std::to_string(value.as_int()); return;
    case ValueKind::kString: WriteString(value.symbol().text(), out); return;
    case ValueKind::kBigInt:
    case ValueKind::kModelValue: out += value.symbol().text(); return;
    case ValueKind::kSet: WriteList("{", value.items(), "}", out); return;
    case ValueKind::kSequence: WriteList("<<", value.items(), ">>", out); return;
    case ValueKind::kFunction: WriteFunction(value, out); return;
    case ValueKind::kLazy: out += "(a set or function given by a rule)"; return;
    case ValueKind::kUnset: out += "(no value)"; return;
  }
}

}  // namespace

void NoteEnvironment(const std::vector<std::pair<std::string, std::string>>& variables) {
  NotedEnvironment& environment = TheEnvironment();
  const std::lock_guard lock(environment.mutex);
  environment.variables = {variables.begin(), variables.end()};
  noted_variable_count = variables.size();
}

bool HoldsEnvironment(const Value& function) { return !FindVariables(function).empty(); }

std::string ToString(const Value& value) {
  std::string out;
  Write(value, out);
  return out;
}

std::string ShortText(const Value& value) {
  constexpr std::size_t kBytesMax = 60;
  std::string text = ToString(value);
  if (text.size() <= kBytesMax) return text;
  std::size_t end = kBytesMax - 3;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xc0) == 0x80) --end;  // not within a letter
  text.resize(end);
  return text + "...";
}

}  // namespace kelpie::eval
