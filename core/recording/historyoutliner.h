// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/historymaker.h"

#include <QSet>

#include <optional>
#include <utility>

namespace lockscope {

/// Passes to a HistoryMaker only the entries that concern no lock, so that the maker pairs and keeps nothing. The
/// coverage needs one fact about the locks, LockHistory::unreadHolds, which this class counts instead. One thread.
class HistoryOutliner final : public Recording::Visitor {
public:
    /// Both arguments outlive the object.
    HistoryOutliner(HistoryMaker& maker, const HistoryQuery& query)
        : m_maker(maker)
        , m_query(query)
    {
    }

    /// Empty if the count depends on how the holds are paired. The visit has then stopped early.
    [[nodiscard]] std::optional<quint64> unreadHolds() const;

    [[nodiscard]] bool wantsMore() const override { return m_isExact; }
    [[nodiscard]] bool wants(const RecordedName& name) override { return m_maker.wants(name); }
    void onSegment(std::shared_ptr<EntryReader> reader, bool goesOn, qint64 knownUntilMs) override;
    void onLock(quint32 slot) override;
    void onGone(quint32 slot) override;
    void onEvent(const RecordedEvent& event) override;
    void onClockSet(qint64 byMs) override;
    void onStatus(const WatchStatus& status) override { m_maker.onStatus(status); }
    void onGap(const RecordedGap& gap) override { m_maker.onGap(gap); }
    void onStateEnds() override { m_maker.onStateEnds(); }
    void onScope(const RecordedScope& scope) override { m_maker.onScope(scope); }
    void onDamage() override { m_maker.onDamage(); }

private:
    using NamedLock = std::pair<qint32, QByteArray>; // database and key

    [[nodiscard]] NamedLock lockIn(quint32 slot);
    void beginUnreadHold(const RecordedEvent& event);
    void endEarlyHold(const RecordedEvent& event);
    void noteFree(quint32 slot);
    void giveUpIf(bool isInexact) { m_isExact = m_isExact && !isInexact; }

    HistoryMaker& m_maker;
    const HistoryQuery& m_query;
    std::shared_ptr<EntryReader> m_reader;
    QSet<NamedLock> m_tokenless; // may have an open hold without a token, which an unread acquisition would continue
    std::optional<NamedLock> m_early; // its unread hold began before the query's period, so the ending decides
    quint64 m_unreadHolds = 0;
    bool m_isExact = true;
};

} // namespace lockscope
