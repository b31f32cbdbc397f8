// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/tuning.h"

#include "base/platform/linuxcalls.h"

#if LOCKSCOPE_LINUX_CALLS
#include <malloc.h>
#include <sys/mman.h>
#include <sys/resource.h>
#endif

namespace lockscope {

void keepHeapSmall()
{
#if LOCKSCOPE_LINUX_CALLS && defined(__GLIBC__)
    // NOLINTBEGIN(concurrency-mt-unsafe): the program has no other thread yet
    mallopt(M_MMAP_THRESHOLD, 1024 * 1024);
    mallopt(M_TRIM_THRESHOLD, 1024 * 1024);
    // NOLINTEND(concurrency-mt-unsafe)
#endif
}

void trimHeap()
{
#if LOCKSCOPE_LINUX_CALLS && defined(__GLIBC__)
    malloc_trim(0);
#endif
}

void adviseHugePages([[maybe_unused]] void* memory, [[maybe_unused]] std::size_t bytes)
{
#if LOCKSCOPE_LINUX_CALLS
    ::madvise(memory, bytes, MADV_HUGEPAGE);
#endif
}

void lowerThreadPriority()
{
#if LOCKSCOPE_LINUX_CALLS // elsewhere, this call would affect the whole process
    constexpr int niceness = 10; // one ninth of the processor time of a competing thread
    [[maybe_unused]] thread_local const bool isDone = ::setpriority(PRIO_PROCESS, 0, niceness) == 0;
#endif
}

} // namespace lockscope
