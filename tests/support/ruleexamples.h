// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/verdict.h"

#include <array>

namespace lockscope {

/// A string key and the verdict of the general rules when no similar key exists.
struct RuleExample {
    const char* key;
    const char* value;
    qint64 ttlSeconds; ///< -1: no TTL
    Verdict verdict;
};

inline constexpr const char* exampleUuid = "f47ac10b-58cc-4372-a567-0e02b2c3d479";

/// Each lock is followed by similar keys that its rule must not list. All keys can exist in one database.
inline constexpr auto ruleExamples = std::to_array<RuleExample>({
    // Forms that are derived from the name of an operation.
    { "resizing:7", "1", 600, Verdict::Lock },
    { "shipping:7", "1", 600, Verdict::None },
    { "feed-importer", exampleUuid, 3600, Verdict::Lock },
    { "feed-reader", exampleUuid, 3600, Verdict::Possible },
    { "backup:7:active", "1", 600, Verdict::Lock },
    { "plan:7:active", "1", 600, Verdict::None },
    // The last word says what the key is.
    { "token_refresh:7", exampleUuid, 60, Verdict::Lock },
    { "refresh_token:7", exampleUuid, 60, Verdict::Possible },
    { "stats_update", "1", 600, Verdict::Lock },
    { "update_stats", "1", 600, Verdict::None },
    { "processing:7", "1798000000", 600, Verdict::Lock },
    { "processing_time:7", "1798000000", 600, Verdict::None },
    { "order:7:locked", exampleUuid, 3600, Verdict::Lock },
    { "order:7:courier", exampleUuid, 3600, Verdict::Possible },
    { "2fa:7", exampleUuid, 300, Verdict::Possible },
    { "2fa:bob", exampleUuid, 300, Verdict::Possible },
    { "shop:2fa:7", exampleUuid, 300, Verdict::Possible },
    { "2fa:enroll:7", exampleUuid, 300, Verdict::Lock },
    { "sms:campaign:42", exampleUuid, 300, Verdict::Lock },
    { "send-sms:42", exampleUuid, 300, Verdict::Lock },
    { "2fa:8", exampleUuid, 30, Verdict::Lock },
    { "tag:products", exampleUuid, 900, Verdict::Possible },
    { "tag:9", exampleUuid, 30, Verdict::Lock },
    { "git:tag:release", exampleUuid, 120, Verdict::Lock },
    { "pwreset:7", exampleUuid, 300, Verdict::Possible },
    { "rate_limit_lock:7", "1", 60, Verdict::Lock },
    { "usage_limit_lock:7", "1", 3600, Verdict::Possible },
    { "retry_failed_jobs_lock", "1", 3600, Verdict::Lock },
    { "failed_login_lock:7", "1", 3600, Verdict::Possible },
    // The object of an operation.
    { "init_default_data", "1", 3600, Verdict::Lock },
    { "import_result:7", "1", 3600, Verdict::Possible },
    { "sync:user:7", "1", 600, Verdict::Lock },
    { "export:user:7", "1", 600, Verdict::Possible },
    { "import_file:7", exampleUuid, 600, Verdict::Lock },
    { "import_file:shared", exampleUuid, 3600, Verdict::Possible },
    { "lock:metrics", "1798000000", 600, Verdict::Lock },
    { "lock:expiry", "1798000000", 600, Verdict::Possible },
    // Holders and tokens under the name of an operation.
    { "gc:blobs", "node-3", 600, Verdict::Lock },
    { "gc:images", "v3", 600, Verdict::None },
    { "flush:orders", "k3j4h5g6f7d", 60, Verdict::Lock },
    { "flush:carts", "k3j4h5g6f7d", 600, Verdict::None },
    { "update:7:trace:9", "1798000000000-0.8187267423433155", 300, Verdict::Lock },
    { "trace:9", "1798000000000-0.8187267423433155", 300, Verdict::Possible },
    // Tokens under a neutral name.
    { "invoice:7", "web-1-4711-1798000000000", 60, Verdict::Lock },
    { "invoice:8", "27-1798000000000", 60, Verdict::Lock },
    { "quota:limit:lock:7", "1798000000000000000,f47ac10b-58cc-4372-a567-0e02b2c3d479", -1, Verdict::Lock },
    { "stream:7", "1798000000000-0", 60, Verdict::None },
    { "photo:7", "1798000000000-garden.png", 60, Verdict::None },
    { "thread:7", exampleUuid, 1800, Verdict::Lock },
    { "thread:main", exampleUuid, 3600, Verdict::Possible },
    { "debounce:7", exampleUuid, 60, Verdict::Possible },
    { "blocklist_sync", exampleUuid, 60, Verdict::Lock },
    // A status as the value.
    { "document:7", "acquired", 60, Verdict::Lock },
    { "ledger:7", "locked", 3600, Verdict::Lock },
    { "ledger:main", "locked", -1, Verdict::Possible },
    { "account:7", "locked", 3600, Verdict::Possible },
    // A record as the value.
    { "booth:7", R"({"locked_by":"ann","since":1798000000})", 600, Verdict::Lock },
    { "booth:main", R"({"locked_by":"ann","since":1798000000})", -1, Verdict::Possible },
    { "repository:7", R"({"owner":"ann"})", 600, Verdict::None },
    { "lock:keyv:7", R"({"value":true})", 600, Verdict::Lock },
    { "lock:keyv:8", R"({"value":true})", -1, Verdict::Possible },
    { "lock:keyv:9", R"({"pages":3})", 600, Verdict::Possible },
    // Flags.
    { "locked:order:7", "1", 60, Verdict::Lock },
    { "locked:topic:7", "1", 3600, Verdict::Possible },
    { "locked:user:7", "1", 60, Verdict::None },
    { "checkout:7", "1", 300, Verdict::Possible },
    { "banner:7", "1", 3600, Verdict::None },
    // Lock-like names.
    { "lockorder7", "1", 60, Verdict::Lock },
    { "lockout:7", "1", 60, Verdict::None },
    { "app:lockv2:7", "1", 60, Verdict::Lock },
    { "player:lockwood", "1", 3600, Verdict::None },
    { "orderlock:7", "4711", 60, Verdict::Lock },
    { "pricelock:7", "4711", 3600, Verdict::Possible },
    { "lock:file:hash", exampleUuid, 600, Verdict::Lock },
    { "login_lock:ann", "1", 60, Verdict::Lock },
    { "login_lock:bob", "1", 3600, Verdict::Possible },
    { "password_sync_lock", "1", 3600, Verdict::Lock },
    { "ledger.wlock", "locked", -1, Verdict::Lock },
    { "invoicelock", "locked", -1, Verdict::Lock },
    { "accountlock:7", "enabled", -1, Verdict::Possible },
    // Numbers and identifiers.
    { "running_job:7", "913544", 7200, Verdict::Lock },
    { "running_jobs", "12", 7200, Verdict::None },
    { "processing_bytes", "1048576", 7200, Verdict::None },
    { "running_total:7", "913544", 7200, Verdict::None },
    { "jobId_7", exampleUuid, 60, Verdict::Lock },
    { "sessionId_7", exampleUuid, 60, Verdict::Possible },
});

} // namespace lockscope
