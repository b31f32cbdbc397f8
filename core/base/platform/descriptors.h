// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <array>
#include <cstddef>
#include <optional>

namespace lockscope {

// Descriptors that child processes do not inherit. The caller closes them. On failure, errno is set. Any thread.

using DescriptorPair = std::array<int, 2>;

/// A stream socket of the address family, or -1.
[[nodiscard]] int openStreamSocket(int family);
/// Two connected Unix stream sockets.
[[nodiscard]] std::optional<DescriptorPair> openSocketPair();
/// The read end and the write end of a pipe; neither blocks.
[[nodiscard]] std::optional<DescriptorPair> openNonBlockingPipe();

/// Writes part of `bytes` to a blocking descriptor that poll() reported as writable, and does not block: as much as
/// fits, or what a pipe is sure to accept where the system cannot tell. Returns the number of bytes written, or -1.
[[nodiscard]] std::ptrdiff_t writeWhatFits(int descriptor, const char* bytes, std::size_t size);

} // namespace lockscope
