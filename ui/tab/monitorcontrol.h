// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tab/windowcontext.h"

namespace lockscope {

class GroupDeclarer;

class ProblemList;
class TableControl;
class TrendSampler;
class TrendStrip;

/// Connects the trend strip, the problem lines and the group rows to the session. GUI thread.
class MonitorControl final : public QObject {
    Q_OBJECT
public:
    /// `table` outlives it.
    MonitorControl(const WindowContext& context, TableControl& table);

    // Widgets for the tab to place.
    [[nodiscard]] TrendStrip* strip() const { return m_strip; }
    [[nodiscard]] ProblemList* problems() const { return m_problems; }

    [[nodiscard]] TrendSampler& sampler() const { return *m_sampler; }
    [[nodiscard]] GroupDeclarer& declarer() const { return *m_declarer; }

private:
    void refreshStrip();
    void refreshRows();
    void followCircumstances();

    const WindowContext m_context;
    TableControl& m_table;
    TrendSampler* m_sampler;
    TrendStrip* m_strip;
    ProblemList* m_problems;
    GroupDeclarer* m_declarer;
};

} // namespace lockscope
