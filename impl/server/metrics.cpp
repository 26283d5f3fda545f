#include "impl/server/metrics.h"

#include <sstream>
#include <string>

#include "impl/server/posix.h"

namespace kelpie::server {
namespace {

// A name that ends in _total is a counter, and any other is a gauge.
struct MetricInfo {
  std::string_view name;
  Metrics::Value Metrics::*value;
  const char* help;
};

constexpr MetricInfo kMetricInfos[] = {
    {"kelpie_serving", &Metrics::serving, "1 if the node is an active member with a live session."},
    {"kelpie_primary", &Metrics::primary, "1 if the node is the primary."},
    {"kelpie_view_number", &Metrics::view_number, "The number of the membership view that the node knows."},
    {"kelpie_view_members", &Metrics::view_members, "The members in that view."},
    {"kelpie_calls_total", &Metrics::calls, "Calls that clients sent to this node."},
    {"kelpie_calls_committed_total", &Metrics::calls_committed, "Calls that this node reported as committed."},
    {"kelpie_calls_accepted_total", &Metrics::calls_accepted, "Calls that this node reported as accepted."},
    {"kelpie_calls_unknown_total", &Metrics::calls_unknown, "Calls whose outcome this node reported as unknown."},
    {"kelpie_calls_dropped_total", &Metrics::calls_dropped, "Accepted calls that this node reported as dropped."},
    {"kelpie_calls_open", &Metrics::calls_open, "Calls that wait for an outcome."},
    {"kelpie_calls_forwarded_total", &Metrics::calls_forwarded, "Attempts that this node sent to another node."},
    {"kelpie_wal_undecided", &Metrics::wal_undecided,
     "Accepted calls in the write-ahead log that are not yet decided."},
    {"kelpie_tool_requests_total", &Metrics::tool_requests, "Calls and queries of tools."},
    {"kelpie_store_reads_total", &Metrics::store_reads, "Reads of the store that were answered."},
    {"kelpie_store_commits_total", &Metrics::store_commits, "Transactions that the store committed."},
    {"kelpie_store_refusals_total", &Metrics::store_refusals, "Transactions that failed, such as fenced writes."},
    {"kelpie_store_unknown_total", &Metrics::store_unknown, "Transactions that the store reported as unknown."},
    {"kelpie_messages_rejected_total", &Metrics::messages_rejected, "Malformed or foreign messages."},
    {"kelpie_messages_dropped_total", &Metrics::messages_dropped, "Messages lost because the node's queue was full."}};

std::string PrometheusText(const Metrics& metrics) {
  std::ostringstream text;
  for (const MetricInfo& info : kMetricInfos) {
    text << "# HELP " << info.name << " " << info.help << "\n# TYPE " << info.name
         << (info.name.ends_with("_total") ? " counter\n" : " gauge\n") << info.name << " " << metrics.*info.value
         << "\n";
  }
  return text.str();
}

HttpPage HealthOf(const Metrics& metrics, const Conditions& conditions, std::int64_t stall_ms) {
  if (conditions.IsUnhealthy()) return {503, "not serving\n"};
  if (metrics.stepped_ms == 0) return {503, "starting\n"};
  if (NowMs() - metrics.stepped_ms > stall_ms) return {503, "stalled\n"};
  return metrics.serving != 0 ? HttpPage{200, "serving\n"} : HttpPage{503, "not serving\n"};
}

}  // namespace

HttpPage PageOf(const Metrics& metrics, const Conditions& conditions, std::string_view path, std::int64_t stall_ms) {
  if (path == "/metrics") return {200, PrometheusText(metrics)};
  if (path != "/health") return {404, "the pages are /health and /metrics\n"};
  HttpPage page = HealthOf(metrics, conditions, stall_ms);
  for (const wire::NodeCondition& condition : conditions.List())
    page.text += condition.name + ": " + condition.reason + "\n";
  return page;
}

}  // namespace kelpie::server
