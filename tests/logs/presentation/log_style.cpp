#include "tests/logs/presentation/log_style.h"

#include <isa-l/igzip_lib.h>
#include <zstd.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <stdexcept>

namespace kelpie::test {

namespace {

using OrderedJson = nlohmann::ordered_json;

constexpr std::int64_t kFirstDayMs = 1'772'323'200'000;  // 2026-03-01

struct LogMessage {
  std::string text;
  const LogRecord* record = nullptr;  // that it is, or follows
};

std::string Unquoted(const std::string& json) { return json.starts_with('"') ? json.substr(1, json.size() - 2) : json; }

OrderedJson ObjectOf(const LogRecord& record) {
  OrderedJson object = OrderedJson::object();
  for (const auto& [name, json] : record.fields) object[name] = OrderedJson::parse(json);
  return object;
}

std::string LineOf(const LogRecord& record, const std::string& notation) {
  if (notation == "json") return ObjectOf(record).dump();
  if (notation == "prefixed") return IsoTime(record.time_ms) + " INFO " + ObjectOf(record).dump();
  std::string line;
  for (auto [name, json] : record.fields) {
    if (notation == "edn" && json.starts_with('{')) std::ranges::replace(json, ':', ' ');
    line += line.empty() ? "" : " ";
    line += notation == "edn" ? ":" + name.append(" ").append(json) : name.append("=").append(Unquoted(json));
  }
  if (notation == "grepped") return record.node + ".log:" + IsoTime(record.time_ms) + " INFO " + line;
  if (notation == "text") return IsoTime(record.time_ms) + " \x1b[32mINFO\x1b[0m [main] a step " + line;
  return notation == "edn" ? "{" + line + "}" : line;
}

std::string TableOf(const std::vector<LogRecord>& records, char separator) {
  std::string table;
  for (const auto& field : records.front().fields) table += field.name + separator;
  for (const LogRecord& record : records) {
    table.back() = '\n';
    for (const auto& field : record.fields) {
      std::string cell;
      for (const char c : Unquoted(field.json)) cell.append(c == '"' ? 2 : 1, c);
      table += (field.json.starts_with('{') ? '"' + cell + '"' : cell) + separator;
    }
  }
  table.back() = '\n';
  return table;
}

std::vector<std::string> PickNoise(Choices& choices) {
  switch (choices.Below(4)) {
    case 0: return {"java.lang.IllegalStateException: busy", "\tat lock.Client.run(Client.java:42)", "\t... 3 more"};
    case 1:
      return {"Traceback (most recent call last):", R"(  File "client.py", line 7, in run)",
              R"(    log.info({"op": "release", "who": name}))", "TimeoutError: no answer"};
    case 2: return {""};
    default: return {"starting the server, version 1.2"};
  }
}

// Docker and CRI split a long line into pieces.
std::string ContainerLines(const LogMessage& message, bool is_docker, Choices& choices) {
  const std::string time = IsoTime(message.record->time_ms);
  const auto piece = [&](const std::string& text, bool is_last) {
    if (!is_docker) return time + (is_last ? " stdout F " : " stdout P ") + text + "\n";
    return OrderedJson{{"log", text + (is_last ? "\n" : "")}, {"stream", "stdout"}, {"time", time}}.dump() + "\n";
  };
  // Docker's pieces have 16 KiB.
  constexpr std::size_t kPieceBytes = 16'384;
  if (message.text.size() < 2 || choices.Below(12) != 0 || (is_docker && !message.text.starts_with('{')))
    return piece(message.text, true);
  std::string head =
      message.text.substr(0, is_docker ? message.text.size() - 1 : 1 + choices.Below(message.text.size() - 1));
  const std::string tail = message.text.substr(head.size());
  if (is_docker) head.resize(kPieceBytes, ' ');
  return piece(head, false) + piece(tail, true);
}

std::string JournalEntry(const LogMessage& message, bool is_json) {
  const std::string time_us = std::to_string((kFirstDayMs + message.record->time_ms) * 1'000);
  if (is_json)
    return OrderedJson{{"__CURSOR", "s=1"}, {"__REALTIME_TIMESTAMP", time_us}, {"MESSAGE", message.text}}.dump() + "\n";
  return "__CURSOR=s=1\n__REALTIME_TIMESTAMP=" + time_us + "\nMESSAGE=" + message.text + "\n\n";
}

// A batch groups its records by their logger.
std::string OtlpBatches(const std::vector<LogMessage>& messages, Choices& choices) {
  std::string text;
  for (std::size_t at = 0; at < messages.size();) {
    std::map<std::string, OrderedJson> by_logger;
    for (const std::size_t end = std::min(messages.size(), at + 1 + choices.Below(30)); at < end; ++at) {
      const LogRecord& record = *messages[at].record;
      // The collector's clock shows a pong after its ping.
      const std::int64_t time_ms = record.time_ms + (record.is_stamped_early ? 500 : 0);
      by_logger[record.node].push_back({{"timeUnixNano", std::to_string((kFirstDayMs + time_ms) * 1'000'000)},
                                        {"body", {{"stringValue", messages[at].text}}}});
    }
    OrderedJson scopes;
    for (const auto& [name, records] : by_logger)
      scopes.push_back({{"scope", {{"name", name}}}, {"logRecords", records}});
    text += OrderedJson{{"resourceLogs", OrderedJson::array({{{"scopeLogs", scopes}}})}}.dump() + "\n";
  }
  return text;
}

std::string LinesOf(const std::vector<LogRecord>& records, const LogStyle& style, Choices& choices) {
  std::vector<LogMessage> messages;
  for (const LogRecord& record : records) {
    messages.push_back({LineOf(record, style.notation), &record});
    if (!style.has_noise || choices.Below(15) != 0) continue;
    for (const std::string& line : PickNoise(choices)) messages.push_back({line, &record});
  }
  if (style.collector == "otlp") return OtlpBatches(messages, choices);
  std::string text;
  for (const LogMessage& message : messages) {
    if (style.collector.empty()) {
      text += message.text + "\n";
    } else if (style.collector == "docker" || style.collector == "cri") {
      text += ContainerLines(message, style.collector == "docker", choices);
    } else {
      text += JournalEntry(message, style.collector == "journal");
    }
  }
  return text;
}

// Requires: the text is ASCII.
std::string Encoded(const std::string& text, const std::string& encoding) {
  std::string bytes = encoding == "bom"       ? "\xEF\xBB\xBF"
                      : encoding == "utf16"   ? "\xFF\xFE"
                      : encoding == "utf16be" ? "\xFE\xFF"
                                              : "";
  for (const char c : text) {
    if (encoding == "crlf" && c == '\n') bytes += '\r';
    if (encoding == "utf16be") bytes += '\0';
    bytes += c;
    if (encoding == "utf16") bytes += '\0';
  }
  return bytes;
}

std::string Compressed(std::string bytes, const std::string& compression) {
  if (compression.empty()) return bytes;
  std::string packed(2 * bytes.size() + 1'024, '\0');
  if (compression == "zstd") {
    packed.resize(ZSTD_compress(packed.data(), packed.size(), bytes.data(), bytes.size(), 1));
    return packed;
  }
  isal_zstream stream{};
  isal_deflate_stateless_init(&stream);
  stream.gzip_flag = IGZIP_GZIP;
  stream.end_of_stream = 1;
  stream.next_in = reinterpret_cast<std::uint8_t*>(bytes.data());
  stream.avail_in = static_cast<std::uint32_t>(bytes.size());
  stream.next_out = reinterpret_cast<std::uint8_t*>(packed.data());
  stream.avail_out = static_cast<std::uint32_t>(packed.size());
  if (isal_deflate_stateless(&stream) != COMP_OK) throw std::runtime_error("gzip failed");
  packed.resize(stream.total_out);
  return packed;
}

}  // namespace

std::string IsoTime(std::int64_t time_ms) {
  const auto digits = [](std::int64_t number, std::int64_t base) { return std::to_string(base + number).substr(1); };
  const std::int64_t seconds = time_ms / 1'000;
  return "2026-03-01T" + digits(seconds / 3'600, 100) + ":" + digits(seconds / 60 % 60, 100) + ":" +
         digits(seconds % 60, 100) + "." + digits(time_ms % 1'000, 1'000) + "Z";
}

LogStyle LogStyle::PickForTrace(Choices& choices) {
  LogStyle style;
  style.encoding = choices.Pick({"", "", "", "crlf", "bom", "utf16", "utf16be"});
  style.compression = choices.Pick({"", "", "", "", "gzip", "zstd"});
  return style;
}

LogStyle LogStyle::Pick(Choices& choices) {
  LogStyle style = PickForTrace(choices);
  style.notation =
      choices.Pick({"json", "json", "logfmt", "text", "grepped", "prefixed", "edn", "array", "indented", "csv", "tsv"});
  if (!style.has_lines()) return style;
  style.collector = choices.Pick({"", "", "", "", "docker", "cri", "journal", "export", "otlp"});
  // The export format is binary.
  if (style.collector == "export") style.encoding.clear();
  style.has_noise = choices.Below(2) == 0;
  return style;
}

bool LogStyle::has_lines() const {
  return notation != "array" && notation != "indented" && notation != "csv" && notation != "tsv";
}

std::string LogStyle::extension() const { return notation == "csv" || notation == "tsv" ? "." + notation : ".log"; }

std::string LogStyle::Describe() const {
  std::string text = notation;
  for (const std::string& part : {collector, encoding, compression, std::string(has_noise ? "noise" : "")})
    text += part.empty() ? "" : " " + part;
  return text;
}

std::string LogStyle::Write(const std::vector<LogRecord>& records, Choices& choices) const {
  std::string text;
  if (has_lines()) {
    text = LinesOf(records, *this, choices);
  } else if (notation == "csv" || notation == "tsv") {
    text = TableOf(records, notation == "csv" ? ',' : '\t');
  } else {
    OrderedJson all;
    for (const LogRecord& record : records) {
      all.push_back(ObjectOf(record));
      text += all.back().dump(2) + "\n";
    }
    if (notation == "array") text = all.dump(choices.Below(2) == 0 ? -1 : 1) + "\n";
  }
  return Compressed(Encoded(text, encoding), compression);
}

}  // namespace kelpie::test
