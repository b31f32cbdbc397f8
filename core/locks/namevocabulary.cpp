// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/namevocabulary.h"

#include <array>

namespace lockscope {

namespace {

struct TopicWords {
    WordTopic topic;
    std::string_view words; ///< each followed by a space
};

// General vocabulary only. Names that one product uses belong in resources/families/shipped.conf.
constexpr auto nameVocabulary = std::to_array<TopicWords>({
    { WordTopic::Secret,
        "access apikey auth authorization bearer captcha challenge checksum code codes confirm confirmation "
        "cookie correlation credential credentials csrf current cursor etag fingerprint hash id idempotency index "
        "invite jti jwt last latest login magic nonce oauth oidc otp passcode passwd password pin pkce previous "
        "reference refresh reset revision saml secret sess session sessions sha sid signature sso ticket token "
        "tokens trace uid uuid verification verifier verify xsrf " },
    { WordTopic::Measure,
        "attempt attempts average avg battery config configuration count counter delay disable disabled duration "
        "enable enabled error errors expiry fail failed fails failure failures feature features flag flags "
        "history interval latency level limit log logs max maximum metric metrics min minimum ms name number "
        "option options permits policy rate reason retries retry screen seconds setting settings size stat state "
        "statistics stats status timeout toggle total tries ttl type version wait waiters waiting waits " },
    { WordTopic::Checksum, "checksum digest etag hash md sha " },
    { WordTopic::Work, "busy doing executing inflight inprogress ongoing processing running underway working " },
    { WordTopic::Activity,
        "analyzing archiving building calculating cleaning compacting compiling computing converting crawling "
        "creating deleting deploying downloading editing exporting fetching finalizing flushing generating importing "
        "indexing ingesting initializing installing loading merging migrating persisting polling preparing "
        "provisioning publishing rebuilding reconciling recovering refreshing regenerating reindexing rendering "
        "renewing restoring scanning sending summarizing syncing transcoding updating upgrading uploading warming " },
    { WordTopic::Exclusion,
        "acquired blocking claim claimed claims election exclusion exclusive guard held holder inuse leader locked "
        "mutual "
        "overlap singleflight singleton synchronized " },
    { WordTopic::Schedule, "cron cronjob crontab scheduler " },
    { WordTopic::Job,
        "batch cleaner cleanup compaction daemon deploy deployment import job jobs migrate migration nightly "
        "periodic rebuild reconcile reconciler reindex scheduled settlement sweeper sync task tasks " },
    { WordTopic::Data,
        "by cache cached callback cart checkpoint completed data done email epoch fence fencing file finished for "
        "generation link map mapping next offset output page parent paused payload queue ran ratelimit result "
        "results rev rl search sent seq sequence success throttle to url user ver watermark " },
    { WordTopic::Presence, "alive hb health heartbeat heartbeats keepalive liveness online ping presence seen tick " },
    { WordTopic::Address,
        "addr address backend conn connection connections discovery dns endpoint host hosts instance instances "
        "location member members node nodes peer peers proxy registry route routes routing server servers service "
        "services socket upstream ws " },
    { WordTopic::OtherLock,
        "bike bikelock cabinet car composer dhcp door doorlock doors garage gate keypad locker npm package pnpm "
        "poetry rental scooter screen smart smartlock timelock vehicle yarn zigbee zwave " },
    { WordTopic::Subject,
        "account amount balance card coupon device devices fund funds fx inventory ip lease leases login member "
        "password price quantity quota quote seat signin sku stock user users wallet " },
    { WordTopic::Description,
        "acquired acquisitions comment contention description detail details dir help hits icon info label locale "
        "message meta metadata misses mode note notes path released template text timeouts title translation "
        "translations url " },
    { WordTopic::Listing,
        "active all contenders deadlines expirations expires expiries index keys list names owners pending queue "
        "queued queues registry requests tickets timeout wait waiter waiters waiting waitlist " },
    { WordTopic::Permits, "concurrency concurrent holders inflight permits sem " },
    { WordTopic::Operation,
        "aggregate aggregation backfill backup bootstrap calc calculate calculation clean compact compile compute "
        "convert crawl create delete deletion dispatch embedding exec execute export fetch finalize flush gc generate "
        "ingest ingestion init initialize merge poll poller process provision prune pruning purge reap reaper "
        "recalc recalculate recompute refresh regen regenerate regeneration renew repair restore rollup rotate settle "
        "subtask transcode update upgrade warmup " },
    { WordTopic::Outcome,
        "abort ack allow can cancel check complete cooldown debounce dedup dedupe deduplicate deduplication dirty due "
        "exists finish force has hint is kill limiter marker need needs notice notify ok once pause pending perm "
        "permission permissions ready recent request resend should signal skip stale start stop trigger unique valid "
        "warning " },
    { WordTopic::Lockable,
        "config configuration history log logs metric metrics name number stat state statistics stats status "
        "version " },
});

/// A hash table with linear probing that is less than a third full.
class VocabularyTable {
public:
    VocabularyTable()
    {
        for (const TopicWords& group : nameVocabulary) {
            for (size_t start = 0; start < group.words.size();) {
                const std::string_view word = group.words.substr(start, group.words.find(' ', start) - start);
                Entry& entry = m_entries[indexOf(word)];
                entry.word = word;
                entry.topics |= quint32(group.topic);
                start += word.size() + 1;
            }
        }
    }
    [[nodiscard]] quint32 topicsOf(std::string_view word) const { return m_entries[indexOf(word)].topics; }

private:
    struct Entry {
        std::string_view word {};
        quint32 topics = 0;
    };
    static constexpr size_t capacity = 4096;

    /// The entry of the word, or the empty entry where it would go.
    [[nodiscard]] size_t indexOf(std::string_view word) const
    {
        size_t index = 0;
        for (const char c : word)
            index = (index * 131 + size_t(c)) % capacity;
        while (m_entries[index].topics != 0 && m_entries[index].word != word)
            index = (index + 1) % capacity;
        return index;
    }

    std::array<Entry, capacity> m_entries {};
};

} // namespace

WordTopics topicsOfWord(std::string_view word)
{
    static const VocabularyTable table;
    return WordTopics::fromInt(table.topicsOf(word));
}

} // namespace lockscope
