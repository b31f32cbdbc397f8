// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/names/namevocabulary.h"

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
        "access apikey auth authorization bearer captcha challenge checksum code codes confirm confirmation cookie "
        "correlation credential credentials csrf current cursor etag fingerprint hash id idempotency index invite "
        "jti jwt last latest login magic nonce oauth oidc otp passcode passwd password pin pkce previous reference "
        "refresh reset revision saml secret sess session sessions sha sid signature sso ticket token tokens trace "
        "uid uuid verification verifier verify xsrf " },
    { WordTopic::Measure,
        "attempt attempts average avg battery bytes config configuration count counter delay disable disabled "
        "duration enable enabled error errors expiry fail failed fails failure failures feature features "
        "flag flags history interval latency level limit log logs max maximum metric metrics min minimum ms name "
        "number option options permits policy rate reason retries retry screen seconds setting settings size stat "
        "state statistics stats status timeout toggle total tries ttl type version wait waiters waiting waits " },
    { WordTopic::Checksum, "checksum digest etag hash md sha " },
    { WordTopic::Work, "busy doing executing inflight inprogress ongoing processing running underway working " },
    { WordTopic::Activity,
        "downloading editing indexing loading recording restarting sending starting stopping uploading " },
    { WordTopic::Exclusion,
        "acquired blocking claim claimed claiming claims critical elected election exclusion exclusive flock guard "
        "held holder inuse leader locked mutual overlap redsync singleflight singleton stampede synchronized " },
    { WordTopic::Schedule, "cron cronjob crontab scheduler " },
    { WordTopic::Job,
        "batch cleaner cleanup compaction daemon deploy deployment import job jobs migrate migration nightly "
        "periodic rebuild reconcile reconciler reconciliation reindex scheduled settlement sweeper sync task tasks " },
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
        "aggregate aggregation analyze archive assemble backfill backup bootstrap build calc calculate calculation "
        "clean clone collect compact compile compress compute consolidate convert crawl create delete deletion "
        "destroy dispatch drain embedding enrich evaluate evict exec execute export expunge extract fetch finalize "
        "flush gc generate harvest housekeeping indexer ingest ingestion init initialize install merge persist "
        "poll poller populate precompute prefetch preload prepare process provision prune pruning publish purge "
        "reap reaper rebalance recalc recalculate recompute recover refresh regen regenerate regeneration reload "
        "render renew repair reprocess resize restore resync revalidate rollup rotate rotation scan scrape seed "
        "settle setup startup subtask summarize sweep synchronization synchronize teardown transcode transcribe "
        "uninstall update upgrade vacuum warm warmup " },
    { WordTopic::Outcome,
        "abort ack allow can cancel check complete cooldown debounce dedup dedupe deduplicate deduplication dirty "
        "due exists finish force has hint is kill last latest limiter marker need needs notice notify ok once "
        "pause pending perm permission permissions previous ready recent request resend should signal skip stale "
        "start stop trigger unique valid warning " },
    { WordTopic::SignIn, "auth brute bruteforce captcha login mfa otp passcode passwd password pin pwd signin totp " },
    { WordTopic::Property, "at available date dir hours lastrun time timestamp ts " },
    { WordTopic::Marker,
        "activation affinity alias ban blacklist blocklist commit cooldown debounce dedup dedupe deduplicate "
        "deduplication denylist forgot idem idempotent invitation lockout logout lookup mfa passkey qrcode "
        "ratelimit salt signup sticky throttle totp unsubscribe webauthn " },
    { WordTopic::Lockable,
        "cache cart config configuration credential credentials data email feature features file flag flags "
        "history index link log logs metric metrics name number oauth page rate retries retry search session "
        "sessions setting settings stat state statistics stats status token tokens url user version " },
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
