// What each assumption of a draft costs. The search prefers the cheapest draft that explains the log.
//
// The numbers order the assumptions by how much of the log they leave unchecked, and by how easily they hide a bug.
#pragma once

namespace kelpie::init::cost {

// The step of a kind. A similar name makes an action up to 25 cheaper, and ignoring the kind as much dearer.
inline constexpr int kIgnored = 15;
inline constexpr int kAction = 30;
inline constexpr int kObservation = 35;
inline constexpr int kProcess = 45;
inline constexpr int kAnyStep = 65;

// Surcharges on a step.
inline constexpr int kHint = 8;           // for each weak sign against it, such as an argument that no field gives
inline constexpr int kUnboundField = 12;  // that another step would compare
inline constexpr int kIgnoredArgument = 25;
inline constexpr int kIgnoredState = 65;
inline constexpr int kSharedAction = 40;  // an earlier kind names it too
inline constexpr int kRefusal = 40;       // the line reports a refusal, and the action is not named like one
inline constexpr int kHiddenChange = 30;  // a hidden action would be a more likely step for some kind

// Repairs.
inline constexpr int kOtherReading = 10;
inline constexpr int kWiderStep = 15;
inline constexpr int kConstant = 15;
inline constexpr int kStart = 20;
inline constexpr int kHiddenAction = 22;
inline constexpr int kOtherArguments = 24;
inline constexpr int kLateMismatch = 28;  // dropping a binding that held on several lines
inline constexpr int kEarlyMismatch = 45;
inline constexpr int kLastResort = 60;

// Taking a rejected line for a bug. Each doubling of the lines on which its rule held takes off kTrust.
inline constexpr int kBug = 60;
inline constexpr int kTrust = 20;
inline constexpr int kBugMin = 10;

}  // namespace kelpie::init::cost
