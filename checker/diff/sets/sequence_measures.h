// Measures of the order and the timing of steps: how often each action occurs, what follows it, and how soon.
//
// Steps of different clients interleave at random, so steps are related only through a subject: a name that both have
// as an argument, or their node. Memory: the last 20,000 subjects at least, and kRolesMax^2 samples.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "checker/diff/options.h"
#include "checker/diff/sets/profile.h"
#include "checker/diff/sets/recent_table.h"

namespace kelpie::diff {

class SequenceMeasures {
 public:
  static constexpr std::size_t kRolesMax = 256;  // pairs of an action and an argument; further ones are not followed

  // `id_names`: integer arguments that are subjects, too. Both outlive this object.
  SequenceMeasures(const std::set<std::string>& id_names, const std::vector<NamedLatency>& named)
      : id_names_(id_names), named_(named), named_samples_(named.size()) {}

  void Add(const Step& step, LazyExample& example);
  [[nodiscard]] bool has_more_roles() const { return has_more_roles_; }
  void AddTo(const std::string& spec, Profile& profile) const;

 private:
  // How a step names a subject.
  struct Role {
    std::string action;
    std::string argument;  // empty: the subject is the node
    std::map<std::string, Tally> followers;
    std::uint64_t count = 0;
    std::optional<std::uint64_t> only_value = {};  // nothing once it has had two
    bool is_line = false;                          // as in Step
  };
  struct Mention {
    std::uint32_t role = 0;
    std::uint64_t step = 0;
    std::optional<std::int64_t> time_ns;
    std::uint64_t position = 0;  // among the steps of the subject
  };
  struct Latency {
    Sample times;
    Sample single_step_times;  // those without a step of the subject in between
    Sample step_counts;
    Sample node_step_counts;
    std::map<std::vector<std::uint32_t>, std::uint32_t> paths;  // as roles, with their counts among the first times

    [[nodiscard]] LatencySpan SpanTo(const std::string& action) const;
  };
  struct NamedArgument {
    std::uint32_t role = 0;
    std::uint64_t value = 0;
  };
  struct NamedStart {
    std::optional<std::int64_t> time_ns;
    bool has_argument = false;  // by its name
  };
  struct Subject {
    std::vector<Mention> mentions;         // the latest of each role, oldest first
    std::vector<NamedArgument> arguments;  // of the latest step
    std::vector<std::uint32_t> roles;      // of its latest steps, oldest first
  };

  [[nodiscard]] std::optional<std::uint32_t> RoleOf(const Step& step, const std::string& argument);
  void AddMention(const Step& step, const NamedArgument& mention, LazyExample& example);
  [[nodiscard]] std::string FollowerName(const Subject& subject, std::uint32_t role) const;
  void AddNamed(const Step& step, LazyExample& example);
  // By role, whether it is a constant in a line without a mapping, as `v1` in a path is. A constant links nothing.
  [[nodiscard]] std::vector<bool> FindConstantRoles() const;
  [[nodiscard]] LatencySpan SpanOf(const NamedLatency& named) const;
  // Empty if it has too many steps, or if the latency has no path.
  [[nodiscard]] StepPath UsualPathOf(const Latency& latency) const;
  [[nodiscard]] StepPath UsualPathOf(const NamedLatency& named) const;
  // The median, over the frequent single steps of an argument, of the steps that their node takes meanwhile.
  [[nodiscard]] std::uint64_t UsualNodeStepCount() const;
  [[nodiscard]] static std::string SubjectText(const Role& first, const Role& second);

  const std::set<std::string>& id_names_;
  const std::vector<NamedLatency>& named_;
  std::map<std::string, Tally> actions_;
  std::map<std::string, Sample> durations_;  // of operations, by action
  std::vector<Role> roles_;
  std::unordered_map<std::uint64_t, std::uint32_t> role_by_hash_;
  RecentTable<Subject> subjects_{20'000};
  std::unordered_map<std::size_t, Latency> latencies_;          // by first role * kRolesMax + second role
  RecentTable<std::deque<std::int64_t>> times_by_node_{1'000};  // of its latest steps
  std::vector<Sample> named_samples_;
  RecentTable<NamedStart> named_starts_{100'000};
  std::vector<NamedArgument> arguments_;  // of the step at hand
  std::uint64_t step_count_ = 0;
  bool has_more_roles_ = false;
};

}  // namespace kelpie::diff
