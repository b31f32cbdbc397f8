// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>

namespace lockscope {

// Hints for the allocator and the scheduler. Each does nothing on a system that has no equivalent.

/// Makes the allocator return large blocks to the system when they are freed. Otherwise glibc raises its threshold,
/// and every thread that has sorted a large table keeps tens of megabytes. Call it before any thread starts.
void keepHeapSmall();

/// Returns free heap memory to the system after a burst of work. Any thread.
void trimHeap();

/// Requests huge pages for a page-aligned block. Any thread.
void adviseHugePages(void* memory, std::size_t bytes);

/// Lowers the priority of the calling thread permanently.
void lowerThreadPriority();

} // namespace lockscope
