// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/platform/tuning.h"

#include <cstddef>
#include <cstdlib>
#include <memory>
#include <vector>

namespace lockscope {

/// Where there is much, it lies in huge pages: a million values cost far fewer page faults, and are found faster.
template <typename Value> class LargeAllocator {
public:
    using value_type = Value;

    LargeAllocator() = default;
    template <typename Other> LargeAllocator(const LargeAllocator<Other>& /*other*/) { }

    [[nodiscard]] Value* allocate(size_t count)
    {
        const size_t bytes = count * sizeof(Value);
        if (bytes < pageBytes)
            return std::allocator<Value>().allocate(count);
        const size_t whole = (bytes + pageBytes - 1) / pageBytes * pageBytes;
        void* const memory = std::aligned_alloc(pageBytes, whole);
        if (!memory)
            std::abort(); // as operator new does, where nothing is caught
        adviseHugePages(memory, whole);
        return static_cast<Value*>(memory);
    }
    void deallocate(Value* values, size_t count)
    {
        if (count * sizeof(Value) < pageBytes)
            std::allocator<Value>().deallocate(values, count);
        else
            std::free(values);
    }
    friend bool operator==(LargeAllocator, LargeAllocator) { return true; }

private:
    static constexpr size_t pageBytes = size_t(2) << 20;
};

template <typename Value> using LargeVector = std::vector<Value, LargeAllocator<Value>>;

} // namespace lockscope
