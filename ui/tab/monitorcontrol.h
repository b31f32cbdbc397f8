// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "problemlines/answerentries.h"
#include "tab/windowcontext.h"

#include <QPointer>

namespace lockscope {

class AnswerLine;
class BannerArea;
class GroupDeclarer;
class ProblemList;
class TableControl;
class TrendSampler;
struct ConnectionChoice;

/// Connects the answer line and the group rows to the session. GUI thread.
class MonitorControl final : public QObject {
    Q_OBJECT
public:
    /// `table` outlives it, as does `choice`, which is always that of the current connection.
    MonitorControl(const WindowContext& context, TableControl& table, const ConnectionChoice& choice);

    // Widgets for the tab to place.
    [[nodiscard]] AnswerLine* answer() const { return m_answer; }
    [[nodiscard]] ProblemList* problems() const { return m_problems; }

    [[nodiscard]] TrendSampler& sampler() const { return *m_sampler; }
    [[nodiscard]] GroupDeclarer& declarer() const { return *m_declarer; }

    void setActivity(const ActivityTable& activity); ///< of the present
    void listHintsOf(BannerArea& banners); ///< `banners` is in the same tab

Q_SIGNALS:
    void answered(const QList<lockscope::AnswerEntry>& entries); ///< all of the present, whenever they were made

private:
    [[nodiscard]] QList<AnswerEntry> hints() const;
    void refreshAnswer();
    void refreshRows();
    void followCircumstances();
    void followTrace();
    void followCauses();

    const WindowContext m_context;
    TableControl& m_table;
    const ConnectionChoice& m_choice;
    TrendSampler* m_sampler;
    ProblemList* m_problems;
    AnswerLine* m_answer;
    GroupDeclarer* m_declarer;
    QPointer<BannerArea> m_banners;
    LockOutline m_outline;
    TracedCauses m_causes;
    ActivityTable m_activity;
};

} // namespace lockscope
