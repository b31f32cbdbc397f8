// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/cardparts.h"
#include "reports/facts/reportfacts.h"

#include <QTimer>

#include <memory>

class QWidget;

namespace lockscope {

class FactReader;
class SessionTrace;

/// The sources that a tab has for every key at present: its latest trace and its journal. They point into `trace`.
[[nodiscard]] FactSources presentFactSources(const SessionTrace& trace, FactSources sources = {});
/// The key that stands for a selected problem or lead; each may be null. Empty if it has no key.
[[nodiscard]] std::optional<FactSubject> factSubjectOfFinding(const Problem* problem, const GroupSummary* lead);

/// Reads one key for its card. It reads only while the card is visible, and starts no trace. GUI thread.
class KeyFacts final : public QObject {
    Q_OBJECT
public:
    /// `trace` and `view`, which shows the facts, outlive it.
    KeyFacts(const SessionTrace& trace, const QWidget& view);
    ~KeyFacts() override;

    /// Call it again whenever the key's hold changes. Without a subject, nothing is read.
    void follow(const std::optional<FactSubject>& subject);
    /// Reads the key again now.
    void read();
    /// Empty without a subject. Cheap enough for every frame.
    [[nodiscard]] SuppliedFacts supplied(Disclosure disclosure);
    /// Null without a subject. The pointer is valid until the event loop runs, or follow() is called.
    [[nodiscard]] const FactSheet* sheet();

Q_SIGNALS:
    void wasRead();

private:
    void tick();

    const SessionTrace& m_trace;
    const QWidget& m_view;
    std::optional<FactSubject> m_subject;
    std::unique_ptr<FactReader> m_reader; // of the latest read
    std::optional<FactSheet> m_sheet; // valid until the next tick
    SteadyTime m_nextRead = SteadyTime::max();
    QTimer m_tick;
};

} // namespace lockscope
