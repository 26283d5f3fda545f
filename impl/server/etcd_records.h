// What etcd holds about a cluster besides its rows: the descriptor, and the store's side of a recording.
//
//   files.push_back(*ReadEtcdCommits(files, {"127.0.0.1:2379"}, access));
//
// etcd's history has the commits and their order, but no times. A node records the newest commit that it has seen
// before each reply, and a commit counts as made just before the first such record that covers it.
#pragma once

#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "impl/node/projector.h"
#include "impl/server/etcd_flags.h"
#include "impl/wire/envelope.h"

namespace kelpie::server {

[[nodiscard]] std::string DescriptorOf(const wire::Cluster& cluster);
[[nodiscard]] tl::expected<wire::Cluster, std::string> ParseDescriptor(const std::string& descriptor);

// Returns the record file that an embedded store would have written.
[[nodiscard]] tl::expected<node::RecordFile, std::string> ReadEtcdCommits(const std::vector<node::RecordFile>& files,
                                                                          const std::vector<std::string>& endpoints,
                                                                          const EtcdAccess& access);

}  // namespace kelpie::server
