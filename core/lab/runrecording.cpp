// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/runrecording.h"

#include "families/familyregistry.h"
#include "lab/model/labtime.h"
#include "lab/model/stresstext.h"
#include "recording/wholerecording.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Holders are clients, whatever token they had.
class ClientTokens final : public TokenSource {
public:
    [[nodiscard]] static QByteArray tokenOf(quint32 client) { return "client " + QByteArray::number(client); }
    [[nodiscard]] TokenPrint printOf(const PublicToken& token) override
    {
        const auto known = m_prints.constFind(token.bytes());
        return known != m_prints.constEnd() ? *known : *m_prints.insert(token.bytes(), tokenPrintOf(token.bytes()));
    }
    [[nodiscard]] RecordedHolder holderOf(const PublicToken& token) override
    {
        return { { { "owner", QString::fromLatin1(token.bytes()) } }, std::nullopt };
    }

private:
    QHash<QByteArray, TokenPrint> m_prints;
};

/// What changes for a lock: somebody begins to wait, enters, or leaves.
struct Step {
    enum class Kind : quint8 { Leaves, Enters, Waits };
    qint64 at = 0;
    quint32 section = 0; ///< of the sections that are told
    Kind kind = Kind::Enters;
};

class RunTeller {
public:
    RunTeller(const RunPlan& plan, const std::vector<KeptSection>& sections, qint64 startMs, DeltaWriter& writer)
        : m_plan(plan)
        , m_sections(sections)
        , m_startMs(startMs)
        , m_writer(writer)
        , m_locks(plan.keys.size())
        , m_family(FamilyRegistry::instance().byName("plain"))
    {
    }
    void begin();
    void tell(const Step& step);
    [[nodiscard]] qint64 wallMs(qint64 ns) const { return m_startMs + ns / millisecond; }

private:
    struct Lock {
        std::vector<quint32> inside; // sections, the first that came first
        quint32 generation = 0;
        qint32 waiting = 0;
    };
    [[nodiscard]] bool isBroken(const Lock& lock) const;
    [[nodiscard]] LockRecord recordOf(quint32 key, qint64 now) const;
    [[nodiscard]] LockEvent eventOf(quint32 key, LockEventKind kind, qint64 now) const;
    [[nodiscard]] qint64 leaseEnd(const KeptSection& section) const;

    const RunPlan& m_plan;
    const std::vector<KeptSection>& m_sections;
    const qint64 m_startMs;
    DeltaWriter& m_writer;
    std::vector<Lock> m_locks;
    const FamilyId m_family;
};

void RunTeller::begin()
{
    LockDelta nothing;
    nothing.status.link = LinkState::Ready;
    nothing.status.completeness.complete = true;
    NodeStatus node;
    node.name = StressText::tr("stress lab: %1").arg(QString::fromLatin1(m_plan.config.strategy));
    node.link = LinkState::Ready;
    node.completeness.complete = true;
    nothing.status.nodes = { node };
    m_writer.write(nothing, pastTime(m_startMs), m_startMs);
}

bool RunTeller::isBroken(const Lock& lock) const
{
    const bool hasWriter = std::any_of(lock.inside.begin(), lock.inside.end(),
        [this](quint32 section) { return m_sections[section].mode == SectionMode::Exclusive; });
    const bool isFull = m_sections[lock.inside.front()].mode == SectionMode::Permit
        && lock.inside.size() > size_t(m_plan.config.permits);
    return lock.inside.size() > 1 && (hasWriter || isFull);
}

/// Whoever renews keeps the lease until the end; 0: there is none.
qint64 RunTeller::leaseEnd(const KeptSection& section) const
{
    const StrategyFacts& facts = m_plan.strategy->facts();
    const bool renews = m_plan.config.renew || facts.alwaysRenews;
    return facts.takesNoLease ? 0 : std::max(section.entered + m_plan.ttlNs, renews ? section.left : 0);
}

LockRecord RunTeller::recordOf(quint32 key, qint64 now) const
{
    const Lock& lock = m_locks[key];
    const KeptSection& first = m_sections[lock.inside.front()];
    LockRecord record;
    record.id = { key, lock.generation };
    record.key = m_plan.keys[key];
    record.family = m_family;
    record.confidence = 1;
    record.token = ClientTokens::tokenOf(first.client);
    record.mode = isBroken(lock) || first.mode == SectionMode::Exclusive ? LockMode::Exclusive
        : first.mode == SectionMode::Read                                ? LockMode::Read
                                                                         : LockMode::Semaphore;
    record.extras.set(&LockExtras::waiters, qint32(lock.waiting));
    record.firstSeen = record.acquiredAt = pastTime(wallMs(first.entered));
    record.verifiedAt = pastTime(wallMs(now));
    record.lease = Milliseconds(m_plan.ttlNs / millisecond);
    const qint64 end = leaseEnd(first);
    record.state = end > 0 ? LockState::Held : LockState::NoTtl;
    record.deadline = end > 0 ? pastTime(wallMs(end)) : noDeadline;
    if (lock.inside.size() == 1)
        return record;
    auto holders = std::make_shared<std::vector<LockHolder>>();
    for (const quint32 section : lock.inside) {
        const qint64 lease = leaseEnd(m_sections[section]);
        holders->push_back({ ClientTokens::tokenOf(m_sections[section].client),
            lease > 0 ? std::max<qint64>(0, lease - now) / millisecond : -1, 1, record.mode });
    }
    record.extras.set(&LockExtras::holderCount, quint64(holders->size()));
    record.extras.set(&LockExtras::holders, std::shared_ptr<const std::vector<LockHolder>>(std::move(holders)));
    return record;
}

LockEvent RunTeller::eventOf(quint32 key, LockEventKind kind, qint64 now) const
{
    LockEvent event;
    event.atMs = wallMs(now);
    event.kind = kind;
    event.family = m_family;
    event.id = { key, m_locks[key].generation };
    event.key = m_plan.keys[key];
    return event;
}

void RunTeller::tell(const Step& step)
{
    const KeptSection& section = m_sections[step.section];
    Lock& lock = m_locks[section.key];
    const bool wasFree = lock.inside.empty();
    const bool hasWaited = section.entered - section.wantedSince >= millisecond;
    const QByteArray token = ClientTokens::tokenOf(section.client);
    LockDelta delta;
    if (step.kind == Step::Kind::Waits) {
        ++lock.waiting;
        if (wasFree)
            return;
    } else if (step.kind == Step::Kind::Enters) {
        lock.waiting -= hasWaited ? 1 : 0;
        lock.generation += wasFree ? 1 : 0;
        lock.inside.push_back(step.section);
        LockEvent& event = delta.events.emplace_back(eventOf(section.key, LockEventKind::Acquired, step.at));
        event.hasToken = true;
        event.token = token;
    } else {
        std::erase(lock.inside, step.section);
        // One of several has gone: the others hold on.
        const LockEventKind kind = lock.inside.empty() ? LockEventKind::Released : LockEventKind::HolderChanged;
        LockEvent& event = delta.events.emplace_back(eventOf(section.key, kind, step.at));
        event.hasToken = lock.inside.empty();
        event.hasPreviousToken = !lock.inside.empty();
        (lock.inside.empty() ? event.token : event.previousToken) = token;
    }
    if (lock.inside.empty())
        delta.removed.push_back({ section.key, lock.generation });
    else
        delta.changed.emplace_back(recordOf(section.key, step.at));
    m_writer.writeLocks(delta, pastTime(wallMs(step.at)), wallMs(step.at));
}

/// In their order; who leaves at an instant does so before the next one enters.
std::vector<Step> stepsOf(std::vector<KeptSection>& sections)
{
    std::vector<Step> steps;
    steps.reserve(2 * sections.size());
    for (quint32 i = 0; i < sections.size(); ++i) {
        KeptSection& section = sections[i];
        section.left = std::max(section.left, section.entered + 1);
        if (section.entered - section.wantedSince >= millisecond)
            steps.push_back({ section.wantedSince, i, Step::Kind::Waits });
        steps.push_back({ section.entered, i, Step::Kind::Enters });
        steps.push_back({ section.left, i, Step::Kind::Leaves });
    }
    std::sort(steps.begin(), steps.end(), [](const Step& one, const Step& other) {
        return std::tie(one.at, one.kind, one.section) < std::tie(other.at, other.kind, other.section);
    });
    return steps;
}

} // namespace

Status recordRun(const RunPlan& plan, std::vector<KeptSection> sections, const QDateTime& startedAt, qint64 elapsed)
{
    const std::vector<Step> steps = stepsOf(sections);
    ClientTokens tokens;
    const qint64 startMs = startedAt.toMSecsSinceEpoch();
    return writeRecording(plan.config.recordingFile, startMs, tokens, [&](DeltaWriter& writer) -> Result<qint64> {
        RunTeller teller(plan, sections, startMs, writer);
        teller.begin();
        for (const Step& step : steps) {
            if (!writer.isWriting())
                break;
            teller.tell(step);
        }
        return teller.wallMs(std::max(elapsed, steps.empty() ? 0 : steps.back().at));
    });
}

} // namespace lockscope
