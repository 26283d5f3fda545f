// The filter of gRPC's log. Private to this library.
#pragma once

namespace kelpie::rpc {

// Keeps gRPC from writing to standard error. Requires: nothing else in the program calls absl::InitializeLog.
void FilterGrpcLog();

}  // namespace kelpie::rpc
