#include "impl/sim/host.h"

#include <algorithm>
#include <deque>
#include <limits>
#include <utility>

#include "impl/env/check.h"

namespace kelpie::sim {

class Host::Slot final : public env::Env {
 public:
  // What waits for the end of a pause; `message` is null for anything but a message.
  struct Held {
    Input input;
    env::MessagePtr message;
    bool is_wake = false;
  };

  explicit Slot(Host& host) : host_(host), endpoint_(host.node_ + "/" + std::to_string(host.incarnation_)) {}

  void Start(const Factory& factory) {
    process_ = factory(*this, host_.incarnation_);
    host_.network_.Register(endpoint_, [this](const std::string& from, const env::MessagePtr& message) {
      Take({[from, message](env::Process& process) { process.OnMessage(from, message); }, message, false});
    });
    GiveToProcess([](env::Process& process) { process.OnStart(); });
  }

  void Crash() {
    host_.network_.Unregister(endpoint_);
    process_.reset();
    for (const Held& one : held_) {
      if (one.message == nullptr) continue;
      ++host_.world_.faults().to_the_dead;
      host_.network_.Lose(one.message);
    }
  }

  void Pause() { paused_ = true; }

  void Resume() {
    IMPL_CHECK(paused_, endpoint_ + " is not paused");
    paused_ = false;
    std::deque<Held> held = std::exchange(held_, {});
    if (host_.random_.Chance(500)) {
      std::stable_partition(held.begin(), held.end(), [](const Held& one) { return !one.is_wake; });
    }
    for (const Held& one : held) GiveToProcess(one.input);
  }

  void Take(Held held) {
    if (!paused_) return GiveToProcess(held.input);
    ++host_.world_.faults().held;
    held_.push_back(std::move(held));
  }

  [[nodiscard]] bool paused() const { return paused_; }
  [[nodiscard]] env::Process* process() const { return process_.get(); }

  env::Moment Now() override { return {host_.clock_.ReadingAt(host_.world_.now_ms()), host_.random_.Bits()}; }

  void Send(const std::string& to, env::MessagePtr message) override {
    host_.network_.Send(endpoint_, to, std::move(message));
  }

  void WakeAt(std::int64_t reading_ms) override {
    wake_number_ = ++host_.wake_count_;
    if (reading_ms == std::numeric_limits<std::int64_t>::max()) return;  // never
    const std::int64_t at_ms = std::max(host_.world_.now_ms(), host_.clock_.FirstAtReading(reading_ms));
    // The slot may be gone by then, so the task looks it up.
    host_.world_.Schedule(at_ms, [&host = host_, number = wake_number_] {
      for (Slot* slot : {host.current_.get(), host.abandoned_.get()}) {
        if (slot == nullptr || slot->wake_number_ != number) continue;
        return slot->Take({[](env::Process& process) { process.OnWake(); }, nullptr, true});
      }
    });
  }

 private:
  void GiveToProcess(const Input& input) {
    host_.world_.CountStep();
    input(*process_);
  }

  Host& host_;
  std::string endpoint_;
  std::unique_ptr<env::Process> process_;
  std::uint64_t wake_number_ = 0;  // only the last wake-up asked for counts
  bool paused_ = false;
  std::deque<Held> held_;
};

Host::Host(World& world, Network& network, std::string node, Clock clock, Random random)
    : world_(world), network_(network), node_(std::move(node)), clock_(std::move(clock)), random_(random) {}

Host::~Host() = default;

bool Host::paused() const { return alive() && current_->paused(); }

env::Process* Host::process() const { return alive() ? current_->process() : nullptr; }

void Host::Start(const Factory& factory) {
  IMPL_CHECK(!alive(), node_ + " has a process");
  ++incarnation_;
  current_ = std::make_unique<Slot>(*this);
  current_->Start(factory);
}

void Host::Crash() {
  IMPL_CHECK(alive(), node_ + " has no process");
  std::exchange(current_, nullptr)->Crash();
}

void Host::Pause() {
  IMPL_CHECK(alive() && !paused(), node_ + " cannot pause");
  current_->Pause();
}

void Host::Resume() {
  IMPL_CHECK(alive(), node_ + " has no process");
  current_->Resume();
}

void Host::Abandon() {
  IMPL_CHECK(paused() && !has_abandoned(), node_ + " cannot abandon its process");
  abandoned_ = std::move(current_);
}

void Host::ResumeAbandoned() {
  IMPL_CHECK(has_abandoned(), node_ + " has no abandoned process");
  abandoned_->Resume();
}

void Host::CrashAbandoned() {
  IMPL_CHECK(has_abandoned(), node_ + " has no abandoned process");
  std::exchange(abandoned_, nullptr)->Crash();
}

void Host::Post(Input input) {
  if (alive()) current_->Take({std::move(input), nullptr, false});
}

}  // namespace kelpie::sim
