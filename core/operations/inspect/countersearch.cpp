// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/countersearch.h"

#include "base/async/singleshot.h"
#include "locks/names/namequery.h"
#include "locks/names/resourcename.h"
#include "redis/link/linkoptions.h"
#include "redis/link/linkwaiter.h"
#include "watch/scanning/scanner.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr Milliseconds longestCounterSearch { 1000 };
constexpr qsizetype mostCounterDigits = 9; // a longer number is a time or an ID

/// Lets the server skip the keys that lack a word of all these resources.
QByteArrayList globsOfResources(const QList<QByteArrayList>& resources)
{
    QByteArrayList common = resources.constFirst();
    for (const QByteArrayList& words : resources)
        common.removeIf([&words](const QByteArray& word) { return !words.contains(word); });
    return common.isEmpty() ? QByteArrayList() : QByteArrayList { NameQuery(common.join(':')).serverGlob() };
}

} // namespace

CounterSearch::CounterSearch(const QList<PreviewedLock>& locks, Handler handler, QObject* parent)
    : QObject(parent)
    , m_locks(locks)
    , m_handler(std::move(handler))
{
    m_limit.setTimerType(Qt::PreciseTimer);
    setUpSingleShot(m_limit, this, [this] {
        m_found.isComplete = false;
        finish();
    });
}

CounterSearch::~CounterSearch()
{
    // Pending handlers run now, while the members still exist.
    m_handler = {};
    qDeleteAll(m_links);
}

void CounterSearch::start(const TopologyMap& map, const std::shared_ptr<const CommandGate>& gate)
{
    m_limit.start(longestCounterSearch);
    for (qsizetype i = 0; i < m_locks.size(); ++i) {
        const PreviewedLock& lock = m_locks.at(i);
        Wanted& wanted = m_wanted[lock.database < 0 ? map.masters.constFirst().spec.database : lock.database];
        wanted.locks.insert(resourceNameOf(lock.key).words, i);
        wanted.keys.insert(lock.key);
    }

    m_awaited = 1; // until all scans have started
    for (const MasterNode& master : map.masters) {
        for (const auto& [database, wanted] : m_wanted) {
            ConnectionSpec spec = master.spec;
            spec.database = database;
            open(spec, gate);
        }
    }
    endStep(true);
}

void CounterSearch::open(const ConnectionSpec& spec, const std::shared_ptr<const CommandGate>& gate)
{
    ++m_awaited;
    // The operator has asked for no scans on the master.
    if (spec.scanOnReplica)
        return endStep(false);

    ConnectionOptions options = oneTryOptions("lockscope-search", longestCounterSearch);
    options.keepsIdleTimes = true;
    auto* link = new Connection(spec, gate, options, this);
    m_links.append(link);

    const auto begin = [this, link](const Status& ready) {
        if (ready)
            scan(*link);
        else
            endStep(false);
    };
    new LinkWaiter(*link, longestCounterSearch, LinkWaiter::Until::FirstFailure, begin, link);
    link->open();
}

void CounterSearch::scan(Connection& link)
{
    const QByteArrayList globs = globsOfResources(m_wanted.at(link.spec().database).locks.uniqueKeys());
    auto* scanner = new Scanner(link, SystemClock::instance(), globs, &link);
    scanner->setHandlers([this, &link](QByteArrayView key) { examine(link, key); },
        [this](const Status& status) { endStep(status.has_value()); });

    // Otherwise the first read of a counter would wait for this reply.
    link.send({ "HELLO" }, [](const Result<ReplyView>& /*reply*/) {});
    link.send({ "DBSIZE" }, [this, &link, scanner](const Result<ReplyView>& reply) {
        if (!link.isReady())
            return endStep(false);
        scanner->start(Pace::Auto, reply ? quint64(std::max<qint64>(reply->toInteger(), 0)) : 0, true);
    });
}

void CounterSearch::examine(Connection& link, QByteArrayView key)
{
    const Wanted& wanted = m_wanted.at(link.spec().database);
    const ResourceName name = resourceNameOf(key);
    if (!name.mayCount || !wanted.locks.contains(name.words) || wanted.keys.contains(key.toByteArray()))
        return;

    const auto take
        = [this, counter = key.toByteArray(), locks = wanted.locks.values(name.words)](const Result<ReplyView>& reply) {
              bool isNumber = false;
              const bool isShort = reply && reply->bytes().size() <= mostCounterDigits;
              const qint64 count = isShort ? reply->toByteArray().toLongLong(&isNumber) : 0;
              for (qsizetype i = 0; isNumber && i < locks.size(); ++i) {
                  // Independent masters can disagree, and zero must not hide another count.
                  qint64& known = m_found.byLock[locks.at(i)][counter];
                  known = known == 0 ? count : known;
              }
              endStep(reply || reply.error().serverCode == "WRONGTYPE");
          };
    ++m_awaited;
    link.send({ "GETRANGE", key.toByteArray(), "0", QByteArray::number(mostCounterDigits) }, take);
}

void CounterSearch::endStep(bool isComplete)
{
    m_found.isComplete = m_found.isComplete && isComplete;
    if (--m_awaited == 0)
        finish();
}

void CounterSearch::finish()
{
    if (Handler handler = std::move(m_handler)) {
        deleteLater();
        handler(m_found);
    }
}

} // namespace lockscope
