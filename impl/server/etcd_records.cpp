#include "impl/server/etcd_records.h"

#include <algorithm>
#include <map>
#include <optional>
#include <sstream>
#include <utility>

#include "impl/etcd/etcd_store.h"
#include "impl/server/data_directory.h"
#include "impl/wire/schema.h"

namespace kelpie::server {
namespace {

constexpr const char* kEtcdFormat = "kelpie.etcd/1";
constexpr std::int64_t kHistoryTimeoutMs = 30'000;

// What the nodes' records say about the times of commits.
struct Sightings {
  wire::RecordStart start;
  std::map<std::uint64_t, std::int64_t> first_ns;  // by commit version: when it or a later one was first seen
  std::int64_t last_ns = 0;                        // of any record
};

tl::expected<Sightings, std::string> FindSightings(const std::vector<node::RecordFile>& files) {
  Sightings sightings;
  for (const node::RecordFile& file : files) {
    for (wire::RecordReader reader(file.bytes);;) {
      const auto next = reader.Next();
      if (!next) return tl::make_unexpected(file.name + ": " + next.error());
      const std::optional<wire::Record>& record = *next;
      if (!record) break;
      sightings.last_ns = std::max(sightings.last_ns, record->time_ns);
      if (const auto* start = std::get_if<wire::RecordStart>(&record->body)) {
        if (start->node.empty()) return tl::make_unexpected(file.name + " has the store's commits; leave out --etcd");
        sightings.start = *start;
      } else if (const auto* seen = std::get_if<wire::Seen>(&record->body)) {
        std::int64_t& first_ns = sightings.first_ns.try_emplace(seen->commit_version, record->time_ns).first->second;
        first_ns = std::min(first_ns, record->time_ns);
      }
    }
  }
  if (sightings.start.node.empty()) return tl::make_unexpected("there are no records");
  std::int64_t earliest_ns = sightings.last_ns;
  std::for_each(sightings.first_ns.rbegin(), sightings.first_ns.rend(),
                [&earliest_ns](auto& first) { first.second = earliest_ns = std::min(earliest_ns, first.second); });
  return sightings;
}

}  // namespace

std::string DescriptorOf(const wire::Cluster& cluster) {
  return std::string(kEtcdFormat) + " " + cluster.id + " " + JoinNames(cluster.members) + " " +
         JoinNames(cluster.actors);
}

tl::expected<wire::Cluster, std::string> ParseDescriptor(const std::string& descriptor) {
  std::string format;
  std::string id;
  std::string members;
  std::string actors;
  std::istringstream(descriptor) >> format >> id >> members >> actors;
  wire::Cluster cluster{id, SplitNames(members), SplitNames(actors)};
  if (DescriptorOf(cluster) == descriptor && wire::CheckCluster(cluster).empty()) return cluster;
  return tl::make_unexpected(std::string("the cluster's descriptor in etcd does not have the format ") + kEtcdFormat +
                             "; use the program that wrote it");
}

tl::expected<node::RecordFile, std::string> ReadEtcdCommits(const std::vector<node::RecordFile>& files,
                                                            const std::vector<std::string>& endpoints,
                                                            const EtcdAccess& access) {
  auto sightings = FindSightings(files);
  if (!sightings) return tl::make_unexpected(sightings.error());
  etcd::EtcdStore store(
      {.endpoints = endpoints, .prefix = access.prefix, .timeout_ms = kHistoryTimeoutMs, .tls = access.tls});
  auto descriptor = store.Attach(std::nullopt);
  for (std::size_t tried = 1; !descriptor && tried < endpoints.size(); ++tried) descriptor = store.Attach(std::nullopt);
  if (!descriptor) return tl::make_unexpected("etcd does not answer: " + descriptor.error());
  if (*descriptor != DescriptorOf(sightings->start.cluster)) {
    return tl::make_unexpected("etcd does not hold the records' cluster");
  }
  node::RecordFile file{"etcd", ""};
  sightings->start.node.clear();
  wire::AppendRecord({0, sightings->start}, file.bytes);
  const std::string problem = store.ReadHistory([&](store::Transaction transaction, store::CommitRecord commit) {
    const auto first = sightings->first_ns.lower_bound(commit.commit_version);
    const std::int64_t time_ns = first == sightings->first_ns.end() ? sightings->last_ns + 1 : first->second - 1;
    wire::AppendRecord({time_ns, wire::Received{std::move(transaction)}}, file.bytes);
    wire::AppendRecord({time_ns, std::move(commit)}, file.bytes);
  });
  if (!problem.empty()) return tl::make_unexpected("cannot read etcd's history: " + problem);
  return file;
}

}  // namespace kelpie::server
