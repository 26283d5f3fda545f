#include "checker/diff/sets/sequence_measures.h"

#include <algorithm>
#include <utility>

namespace kelpie::diff {

namespace {

constexpr std::size_t kActionsMax = 1'000;      // further ones are counted together
constexpr std::size_t kNodeTimesMax = 1'000;    // a latency counts as spanning at most so many steps of a node
constexpr std::uint64_t kConstantCountMin = 6;  // fewer lines may have one id by chance
constexpr std::size_t kPathStepsMax = 32;       // a latency that spans more has no path
constexpr std::size_t kPathsMax = 16;           // of one latency; further ones are not counted
constexpr std::size_t kPathTimesMax = 256;      // the paths of later times are not counted
static_assert(kPathTimesMax <= Sample::kSizeMax / 2, "a sample that was thinned out does not count paths again");

void AddTimeBetween(std::optional<std::int64_t> from_ns, std::optional<std::int64_t> to_ns, LazyExample& example,
                    Sample& sample) {
  std::int64_t time_ns = 0;
  if (from_ns && to_ns && !__builtin_sub_overflow(*to_ns, *from_ns, &time_ns)) sample.Add(time_ns, example);
}

void AddPercentile(const MeasureKey& key, const Sample& sample, int percent, LatencySpan span, Profile& profile) {
  if (sample.empty()) return;
  profile.spans[key] = std::move(span);
  const std::int64_t value = sample.Percentile(percent);
  const std::string name = percent == 0    ? "shortest"
                           : percent == 50 ? "median"
                                           : std::to_string(percent) + "th percentile";
  profile.AddLevel(key, name, value, sample.ExampleNear(value));
  if (name == kHighTail) profile.AddLevel(key, std::string(kTailMean), sample.TailMean(), nullptr);
}

// Other processes only add waits to a step, and rarely to each of its occurrences, so its shortest time stays when
// they move its median. That fails for a latency that hides several steps, as one does that spans far more steps of its
// node than is usual.
void AddExtremes(const MeasureKey& median, const Sample& times, const LatencySpan& span, std::uint64_t usual_step_count,
                 Profile& profile) {
  if (times.size() < kExtremeValuesMin) return;
  AddPercentile(WithAspect(median, MeasureAspect::kTail), times, 95, span, profile);
  if (span.node_step_count <= 2 * usual_step_count && times.has_usual_minimum())
    AddPercentile(WithAspect(median, MeasureAspect::kShortest), times, 0, {span.last_action, 1, span.node_step_count},
                  profile);
}

MeasureKey CallKeyOf(const std::string& spec, const std::string& action) {
  return {spec, MeasureKind::kLatency, action, "time from call to return of " + action};
}

MeasureKey NamedKeyOf(const std::string& spec, const NamedLatency& named) {
  return {spec, MeasureKind::kLatency, "", named.Title()};
}

// A step of several actions has the name of each. The kind of a line is named by any part.
template <typename StepOrRole>
bool IsNamedBy(const StepOrRole& step, const std::string& name) {
  const std::string& action = step.action;
  if (step.is_line) return action.find(name) != std::string::npos;
  return action == name ||
         (action.find(' ') != std::string::npos && (" " + action + " ").find(" " + name + " ") != std::string::npos);
}

// The values by which --latency pairs the step, and whether it has `argument` as an argument or as a field of its line.
// Two actions may call one thing by different names, so otherwise any of its arguments may be the value.
std::pair<std::vector<std::uint64_t>, bool> KeysOf(const Step& step, const std::string& argument) {
  if (argument.empty()) return {{0}, true};
  std::vector<std::uint64_t> keys;
  for (const Field& field : step.fields) {
    if (!field.is_argument()) continue;
    keys.push_back(field.value.is_scalar() ? TextHash(ScalarText(field.value)) : ValueHash(field.value));
    if (field.name == argument) return {{keys.back()}, true};
  }
  for (const auto& [name, text] : step.line_keys) {
    if (name == argument) return {{TextHash(text)}, true};
  }
  return {keys, false};
}

}  // namespace

std::string NamedLatency::Title() const {
  return "time from " + from + " to the next " + to + (argument.empty() ? "" : " with the same " + argument);
}

std::optional<std::uint32_t> SequenceMeasures::RoleOf(const Step& step, const std::string& argument) {
  const std::uint64_t hash = eval::MixHash(TextHash(step.action), TextHash(argument));
  if (const auto found = role_by_hash_.find(hash); found != role_by_hash_.end()) return found->second;
  has_more_roles_ = roles_.size() == kRolesMax;
  if (has_more_roles_) return std::nullopt;
  roles_.push_back({.action = step.action, .argument = argument, .is_line = step.is_line});
  return role_by_hash_[hash] = static_cast<std::uint32_t>(roles_.size() - 1);
}

void SequenceMeasures::Add(const Step& step, LazyExample& example) {
  ++step_count_;
  const bool is_listed = actions_.size() < kActionsMax || actions_.contains(step.action);
  actions_[is_listed ? step.action : "(other actions)"].Add(example);
  if (step.duration_ns && is_listed) durations_[step.action].Add(*step.duration_ns, example);
  if (step.time_ns) {
    std::deque<std::int64_t>& times = times_by_node_[TextHash(step.where.id.node)];
    times.push_back(times.empty() ? *step.time_ns : std::max(*step.time_ns, times.back()));
    if (times.size() > kNodeTimesMax) times.pop_front();
  }
  arguments_.clear();
  for (const Field& field : step.fields) {
    const bool is_subject = IsName(field.value) || (field.value.is_scalar() && id_names_.contains(field.name));
    if (field.kind != Field::Kind::kArgument || !is_subject) continue;
    if (const auto role = RoleOf(step, field.name)) arguments_.push_back({*role, ScalarHash(field.value)});
  }
  for (const NamedArgument& argument : arguments_) AddMention(step, argument, example);
  if (const auto role = RoleOf(step, "")) AddMention(step, {*role, TextHash(step.where.id.node)}, example);
  AddNamed(step, example);
}

void SequenceMeasures::AddMention(const Step& step, const NamedArgument& mention, LazyExample& example) {
  Role& role = roles_[mention.role];
  if (role.count++ == 0) role.only_value = mention.value;
  if (role.only_value != mention.value) role.only_value.reset();
  Subject& subject = subjects_[mention.value];
  std::vector<Mention>& mentions = subject.mentions;
  if (!mentions.empty() && mentions.back().step == step.number) return;  // two arguments have this value
  if (!mentions.empty()) roles_[mentions.back().role].followers[FollowerName(subject, mention.role)].Add(example);
  // This is the first step in its role after each of the mentions since the last one in its role.
  const bool is_node = roles_[mention.role].argument.empty();
  const std::deque<std::int64_t>& times = times_by_node_[TextHash(step.where.id.node)];
  if (subject.roles.size() > kPathStepsMax) subject.roles.erase(subject.roles.begin());
  subject.roles.push_back(mention.role);
  const std::uint64_t position = mentions.empty() ? 0 : mentions.back().position + 1;
  for (auto earlier = mentions.rbegin(); step.time_ns && earlier != mentions.rend(); ++earlier) {
    Latency& latency = latencies_[earlier->role * kRolesMax + mention.role];
    AddTimeBetween(earlier->time_ns, step.time_ns, example, latency.times);
    const auto step_count = static_cast<std::int64_t>(position - earlier->position);
    const auto later = earlier->time_ns ? std::ranges::upper_bound(times, *earlier->time_ns) : times.end();
    if (step_count == 1) AddTimeBetween(earlier->time_ns, step.time_ns, example, latency.single_step_times);
    if (latency.step_counts.size() < kPathTimesMax) {
      std::vector<std::uint32_t> path;
      if (step_count < std::ssize(subject.roles))
        path.assign(subject.roles.end() - step_count - 1, subject.roles.end());
      if (latency.paths.size() < kPathsMax || latency.paths.contains(path)) ++latency.paths[path];
    }
    latency.step_counts.Add(step_count, example);
    latency.node_step_counts.Add(std::max<std::int64_t>(step_count, times.end() - later), example);
    if (earlier->role == mention.role || is_node) break;
  }
  std::erase_if(mentions, [&](const Mention& one) { return one.role == mention.role; });
  mentions.push_back({mention.role, step.number, step.time_ns, position});
  subject.arguments = arguments_;
}

std::string SequenceMeasures::FollowerName(const Subject& subject, std::uint32_t role) const {
  const Role& follower = roles_[role];
  std::string name = follower.action;
  if (follower.argument.empty()) return name;
  if (follower.argument != roles_[subject.mentions.back().role].argument) return name + " as its " + follower.argument;
  for (const NamedArgument& now : arguments_) {
    const std::string& argument = roles_[now.role].argument;
    for (const NamedArgument& before : subject.arguments) {
      if (before.value != now.value && roles_[before.role].argument == argument)
        return name.append(" with another ").append(argument);
    }
  }
  return name;
}

void SequenceMeasures::AddNamed(const Step& step, LazyExample& example) {
  for (std::size_t i = 0; i < named_.size(); ++i) {
    const NamedLatency& named = named_[i];
    const bool is_from = IsNamedBy(step, named.from);
    const bool is_to = IsNamedBy(step, named.to);
    if (!is_from && !is_to) continue;
    const auto [keys, has_argument] = KeysOf(step, named.argument);
    for (const std::uint64_t key : keys) {
      NamedStart& start = named_starts_[eval::MixHash(i + 1, key)];
      if (is_to && (has_argument || start.has_argument))
        AddTimeBetween(std::exchange(start, {}).time_ns, step.time_ns, example, named_samples_[i]);
      if (is_from && !start.time_ns) start = {step.time_ns, has_argument};
    }
  }
}

LatencySpan SequenceMeasures::Latency::SpanTo(const std::string& action) const {
  return {action, static_cast<std::uint64_t>(step_counts.Percentile(50)),
          static_cast<std::uint64_t>(node_step_counts.Percentile(50))};
}

LatencySpan SequenceMeasures::SpanOf(const NamedLatency& named) const {
  LatencySpan span{named.to};
  for (const auto& [roles, latency] : latencies_) {
    if (!IsNamedBy(roles_[roles / kRolesMax], named.from) || !IsNamedBy(roles_[roles % kRolesMax], named.to)) continue;
    const LatencySpan one = latency.SpanTo(named.to);
    span = {named.to, std::max(span.step_count, one.step_count), std::max(span.node_step_count, one.node_step_count)};
  }
  return span;
}

StepPath SequenceMeasures::UsualPathOf(const Latency& latency) const {
  StepPath path;
  const auto usual = std::ranges::max_element(latency.paths, {}, [](const auto& one) { return one.second; });
  for (const std::uint32_t role : usual->first) path.push_back(roles_[role].action);
  return path;
}

// That of the same two actions, if the same argument connects them.
StepPath SequenceMeasures::UsualPathOf(const NamedLatency& named) const {
  std::map<std::pair<std::size_t, std::size_t>, const Latency*> by_count;
  for (const auto& [roles, latency] : latencies_) {
    const Role& first = roles_[roles / kRolesMax];
    const Role& second = roles_[roles % kRolesMax];
    if (IsNamedBy(first, named.from) && IsNamedBy(second, named.to) &&
        (named.argument.empty() || first.argument == named.argument || second.argument == named.argument))
      by_count[{latency.times.size(), roles}] = &latency;
  }
  return by_count.empty() ? StepPath() : UsualPathOf(*by_count.rbegin()->second);
}

std::uint64_t SequenceMeasures::UsualNodeStepCount() const {
  std::vector<std::uint64_t> counts;
  for (const auto& [roles, latency] : latencies_) {
    if (!roles_[roles / kRolesMax].argument.empty() && latency.single_step_times.size() >= kExtremeValuesMin)
      counts.push_back(static_cast<std::uint64_t>(latency.node_step_counts.Percentile(50)));
  }
  std::ranges::sort(counts);
  return counts.empty() ? 1 : counts[(counts.size() - 1) / 2];
}

std::string SequenceMeasures::SubjectText(const Role& first, const Role& second) {
  if (first.argument.empty()) return std::string(kSameNodeTitle);
  if (first.argument == second.argument) return " for the same " + first.argument;
  return " whose " + second.argument + " is that " + first.argument;
}

std::vector<bool> SequenceMeasures::FindConstantRoles() const {
  const auto may_be_constant = [&](const Role& role) {
    return role.only_value && role.is_line && !role.argument.empty() && !id_names_.contains(role.argument);
  };
  std::set<std::optional<std::uint64_t>> constants;
  for (const Role& role : roles_) {
    if (may_be_constant(role) && role.count >= kConstantCountMin) constants.insert(role.only_value);
  }
  std::vector<bool> is_constant;
  is_constant.reserve(roles_.size());
  for (const Role& role : roles_) is_constant.push_back(may_be_constant(role) && constants.contains(role.only_value));
  return is_constant;
}

void SequenceMeasures::AddTo(const std::string& spec, Profile& profile) const {
  profile.AddLevel(StepCountKeyOf(spec), "count", static_cast<std::int64_t>(step_count_), nullptr);
  profile.AddShares({spec, MeasureKind::kAction, "", "action"}, actions_);
  const std::vector<bool> is_constant = FindConstantRoles();
  for (std::size_t i = 0; i < roles_.size(); ++i) {
    if (is_constant[i]) continue;
    const Role& role = roles_[i];
    const std::string title = "step after " + role.action + SubjectText(role, role);
    profile.AddShares({spec, MeasureKind::kSequence, role.action, title, MeasureAspect::kPlain, role.argument.empty()},
                      role.followers);
  }
  const std::uint64_t usual_step_count = UsualNodeStepCount();
  for (const auto& [roles, latency] : latencies_) {
    if (is_constant[roles / kRolesMax] || is_constant[roles % kRolesMax]) continue;
    const Role& first = roles_[roles / kRolesMax];
    const Role& second = roles_[roles % kRolesMax];
    const std::string title = "time from " + first.action + " to " + second.action + SubjectText(first, second);
    const MeasureKey key{spec,  MeasureKind::kLatency, second.action,
                         title, MeasureAspect::kPlain, first.argument.empty()};
    AddPercentile(key, latency.times, 50, latency.SpanTo(second.action), profile);
    AddExtremes(key, latency.single_step_times, latency.SpanTo(second.action), usual_step_count, profile);
    profile.paths[key] = UsualPathOf(latency);
  }
  for (const auto& [action, sample] : durations_) profile.paths[CallKeyOf(spec, action)] = {action};
  for (const NamedLatency& named : named_) profile.paths[NamedKeyOf(spec, named)] = UsualPathOf(named);
  for (const int percent : {50, 95}) {
    for (const auto& [action, sample] : durations_)
      AddPercentile(CallKeyOf(spec, action), sample, percent, {action}, profile);
    for (std::size_t i = 0; i < named_.size(); ++i)
      AddPercentile(NamedKeyOf(spec, named_[i]), named_samples_[i], percent, SpanOf(named_[i]), profile);
  }
}

}  // namespace kelpie::diff
