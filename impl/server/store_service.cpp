#include "impl/server/store_service.h"

#include <utility>

#include "impl/server/small_limits.h"

namespace kelpie::server {
namespace {

constexpr std::int64_t kStoreIdleMs = 100;

}  // namespace

tl::expected<std::unique_ptr<StoreService>, std::string> StoreService::Open(const StoreServiceOptions& options) {
  std::unique_ptr<StoreService> service(new StoreService());
  store::RocksOptions rocks{.path = options.path, .cluster = options.cluster};
  LowerLimits(options.limits_seed, rocks, service->commits_kept_max_);
  if (options.last_recorded_commit) {
    rocks.commits_seen = *options.last_recorded_commit;
    rocks.on_commit = [self = service.get()](const store::CommitRecord& commit) {
      self->unrecorded_.push_back(commit);
    };
  }
  store::OpenedStore opened = store::RocksStore::Open(rocks);
  if (!opened.store) return tl::make_unexpected(opened.error);
  service->store_ = std::move(opened.store);
  service->torn_bytes_ = opened.torn_bytes;
  return service;
}

StoreService::~StoreService() { Stop(); }

void StoreService::Start(std::optional<RecordWriter> records, StoreFailureHandler on_failure) {
  records_ = std::move(records);
  thread_ = std::thread([this, on_failure = std::move(on_failure)] {
    // What the previous process committed and did not record was shown to nobody, so it counts as committed now.
    std::string problem = RecordCommits();
    if (problem.empty()) recorded_version_ = store_->commit_version();
    while (problem.empty() && !is_stopping_) problem = Serve(requests_.TakeAll(kStoreIdleMs));
    if (!problem.empty()) on_failure(problem);
  });
}

void StoreService::Stop() {
  is_stopping_ = true;
  if (thread_.joinable()) thread_.join();
}

std::string StoreService::Serve(std::vector<StoreRequest> requests) {
  std::vector<store::Transaction> transactions;
  std::vector<const StoreRequest*> waiting;
  for (StoreRequest& request : requests) {
    if (const auto* read = std::get_if<store::ReadRequest>(&request.body)) {
      request.reply(store_->Read(*read));
      continue;
    }
    transactions.push_back(std::get<store::Transaction>(std::move(request.body)));
    waiting.push_back(&request);
    if (records_) records_->Append(NowNs(), wire::Received{transactions.back()});
  }
  if (transactions.empty()) return "";
  if (std::string problem = records_ ? records_->Flush() : ""; !problem.empty()) return problem;
  std::vector<store::TransactionReply> replies = store_->CommitAll(transactions);
  if (std::string problem = RecordCommits(); !problem.empty()) return problem;
  recorded_version_ = store_->commit_version();
  for (std::size_t i = 0; i < replies.size(); ++i) waiting[i]->reply(std::move(replies[i]));
  const std::string failure = store_->failure();
  return failure.empty() ? "" : "the store has failed: " + failure;
}

std::string StoreService::RecordCommits() {
  if (!records_ || unrecorded_.empty()) return "";
  const std::uint64_t version = unrecorded_.back().commit_version;
  for (store::CommitRecord& commit : std::exchange(unrecorded_, {})) records_->Append(NowNs(), std::move(commit));
  if (std::string problem = records_->Flush(); !problem.empty()) return problem;
  if (version - forgotten_version_ < commits_kept_max_) return "";
  forgotten_version_ = version;
  return store_->ForgetCommits(version);
}

}  // namespace kelpie::server
