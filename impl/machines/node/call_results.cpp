#include "impl/machines/node/call_results.h"

#include <algorithm>
#include <charconv>
#include <tuple>

#include "impl/actors/execute.h"

namespace kelpie::machines {
namespace {

// One client with the largest replies and the most gaps has about this size.
constexpr std::size_t kResultsRowBytesMax = std::size_t{288} * 1024;

// At least the size of its encoding, with the client's name.
std::size_t StreamBytes(const StreamRow& stream) {
  std::size_t size_bytes = 192 + 44 * stream.gaps.size();
  for (const auto& [sequence, result] : stream.window.results) size_bytes += 64 + result.reply.size();
  for (const auto& [sequence, result] : stream.late) size_bytes += 64 + result.reply.size();
  return size_bytes;
}

void FillGap(StreamRow& stream, std::uint64_t sequence, StoredResult result, std::size_t window_size) {
  const auto gap = stream.gaps.lower_bound(sequence);
  const std::uint64_t first = std::exchange(gap->second, sequence + 1);
  if (gap->first == sequence) stream.gaps.erase(gap);
  if (first < sequence) stream.gaps.emplace(sequence - 1, first);

  stream.late.emplace_back(sequence, std::move(result));
  std::size_t size_bytes = 0;
  for (const auto& entry : stream.late) size_bytes += entry.second.reply.size();
  while (stream.late.size() > window_size || (stream.late.size() > 1 && size_bytes > actors::kMessageBytesMax)) {
    size_bytes -= stream.late.front().second.reply.size();
    stream.late.erase(stream.late.begin());
  }
}

}  // namespace

std::uint64_t TimeOfClient(std::string_view client) {
  const std::size_t separator = client.find(kClientTimeSeparator);
  if (separator == std::string_view::npos) return 0;
  const std::string_view digits = client.substr(separator + 1);
  std::uint64_t number = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  return error == std::errc() && end == digits.data() + digits.size() ? number : 0;
}

const StoredResult* StreamRow::Find(std::uint64_t sequence) const {
  for (const auto& [filled, result] : late) {
    if (filled == sequence) return &result;
  }
  return window.Find(sequence);
}

bool StreamRow::IsInGap(std::uint64_t sequence) const {
  const auto gap = gaps.lower_bound(sequence);
  return gap != gaps.end() && gap->second <= sequence;
}

void StreamRow::Add(std::uint64_t sequence, StoredResult result, std::size_t window_size) {
  if (IsInGap(sequence)) return FillGap(*this, sequence, std::move(result), window_size);
  // At most one result leaves the window, so nothing between the two marks was executed.
  const std::uint64_t mark = window.low_water;
  const bool is_lowest = window.results.size() >= window_size && sequence < window.results.begin()->first;
  if (is_lowest) {
    window.low_water = sequence;
    gaps.emplace(sequence, mark + 1);
    return FillGap(*this, sequence, std::move(result), window_size);
  }
  window.Add(sequence, std::move(result), std::max(window_size, window.results.size()));
  if (window.low_water > mark + 1) gaps.emplace(window.low_water - 1, mark + 1);
}

bool ResultsRow::HasForgotten(const std::string& client) const {
  return horizon != 0 && TimeOfClient(client) <= horizon && !clients.contains(client);
}

void ResultsRow::Trim(const std::set<std::string>& callers, std::size_t window_size) {
  for (const std::string& caller : callers) {
    StreamRow& stream = clients.at(caller);
    for (; stream.gaps.size() > GapsMax(window_size); stream.gaps.erase(stream.gaps.begin())) {
      stream.floor = stream.gaps.begin()->first;
    }
  }
  if (clients.size() == 1) return;
  std::size_t size_bytes = 0;
  std::vector<std::tuple<bool, std::uint64_t, const std::string*>> order;
  for (const auto& [client, stream] : clients) {
    size_bytes += StreamBytes(stream);
    order.emplace_back(callers.contains(client), TimeOfClient(client), &client);
  }
  std::stable_sort(order.begin(), order.end(), [](const auto& a, const auto& b) {
    return std::tie(std::get<0>(a), std::get<1>(a)) < std::tie(std::get<0>(b), std::get<1>(b));
  });
  for (const auto& [is_caller, created, client] : order) {
    if (clients.size() <= (size_bytes > kResultsRowBytesMax ? 1 : SharedClientsMax(window_size))) break;
    horizon = std::max(horizon, created);
    size_bytes -= StreamBytes(clients.extract(*client).mapped());
  }
}

}  // namespace kelpie::machines
