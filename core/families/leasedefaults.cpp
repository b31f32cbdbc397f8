// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/leasedefaults.h"

#include "families/familyregistry.h"

#include <string_view>
#include <unordered_map>

namespace lockscope {

std::optional<LeaseDefaults> leaseDefaultsOf(FamilyId family)
{
    using namespace std::chrono_literals;
    // Families that are recognized by a generic token alone are left out, because the library is then only a guess.
    // A hash table, because the window asks for every changed lock.
    static const std::unordered_map<std::string_view, LeaseDefaults> known {
        { "bull", { 30s, 15s } },
        { "bullmq", { 30s, 15s } },
        { "distributedlock", { 30s, 9s } },
        { "distributedlock-readers", { 30s, 9s } },
        { "distributedlock-semaphore", { 30s, 9s } },
        { "hangfire", { 30s, 15s } },
        { "redbeat", { 1500s, 300s } },
        { "redis-semaphore", { 10s, 8s } },
        { "redis-semaphore-permits", { 10s, 8s } },
        { "redisson", { 30s, 10s, true } },
        { "redisson-multilock", { 30s, 10s, true } },
        { "redisson-rwlock", { 30s, 10s, true } },
        { "rq", { 61s, 1s } },
        { "rueidislock", { 5s, 2500ms } },
    };
    const QLatin1StringView name = FamilyRegistry::instance().name(family);
    const auto found = known.find({ name.data(), size_t(name.size()) });
    return found == known.end() ? std::nullopt : std::optional(found->second);
}

} // namespace lockscope
