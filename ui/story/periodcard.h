// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "card/factrows.h"

namespace lockscope {

class Badge;
struct HoldPicture;

/// Describes the visible period of a busy lock or of a group. GUI thread.
class PeriodCard final : public QWidget {
    Q_OBJECT
public:
    explicit PeriodCard(QWidget* parent);

    /// `title` is plain text. A picture without a chart clears the figures. `isInUse`: holds continue at present.
    void showPeriod(const QString& title, const HoldPicture& picture, bool isInUse);

protected:
    void changeEvent(QEvent* event) override;

private:
    Badge* m_state;
    QLabel* m_title;
    QLabel* m_period;
    FactRows* m_facts;
    QList<FactRows::Row> m_rows;
};

} // namespace lockscope
