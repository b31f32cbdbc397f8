// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/facts/facttext.h"
#include "reports/facts/reportfacts.h"

#include <QTimer>
#include <QWidget>

#include <array>
#include <memory>

class QLabel;

namespace lockscope {

class FactReader;
class SessionTrace;

/// The sources that a tab has for every key at present: its latest trace and its journal. They point into `trace`.
[[nodiscard]] FactSources presentFactSources(const SessionTrace& trace, FactSources sources = {});
/// The key that stands for a selected problem or lead; each may be null. Empty if it has no key.
[[nodiscard]] std::optional<FactSubject> factSubjectOfFinding(const Problem* problem, const GroupSummary* lead);

/// The fact sheet of one key, kept up to date. It reads the key only while it is visible, and starts no trace. GUI
/// thread.
class FactSheetView final : public QWidget {
    Q_OBJECT
public:
    /// `trace` outlives it.
    FactSheetView(const SessionTrace& trace, QWidget* parent);
    ~FactSheetView() override;

    /// Call it again whenever the key's hold changes. Without a subject, the view is hidden.
    void follow(const std::optional<FactSubject>& subject);
    /// `omitted` are the parts that stand elsewhere on the screen. The default is a brief sheet with all parts.
    void setDetail(FactDetail detail, const QList<FactPart>& omitted = {});
    /// Reads the key again now.
    void read();

protected:
    void showEvent(QShowEvent* event) override;

private:
    struct Row {
        QLabel* title = nullptr;
        QLabel* value = nullptr;
    };

    void tick();
    void refresh();

    const SessionTrace& m_trace;
    std::optional<FactSubject> m_subject;
    std::unique_ptr<FactReader> m_reader; // of the latest read
    SteadyTime m_nextRead = SteadyTime::max();
    FactDetail m_detail = FactDetail::Brief;
    QList<FactPart> m_omitted;
    std::array<Row, size_t(FactPart::Commands)> m_rows {};
    QTimer m_tick;
};

} // namespace lockscope
