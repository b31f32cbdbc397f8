// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "card/factrows.h"

namespace lockscope {

class Badge;
struct HoldPicture;
struct LockClients;
struct PageSection;

/// Describes the selected or visible period of a busy lock or of a group. GUI thread.
class PeriodCard final : public QWidget {
    Q_OBJECT
public:
    explicit PeriodCard(QWidget* parent);

    /// `title` is plain text. A picture without a chart clears the figures. `isInUse`: holds continue at present.
    /// `traced` is null without a trace in the period.
    void showPeriod(const QString& title, const HoldPicture& picture, const LockClients* traced, bool isInUse);
    /// The badge above the card. A caller may move it into a header that lives as long as the card.
    [[nodiscard]] QWidget* stateBadge() const;
    [[nodiscard]] PageSection section() const; ///< the figures, for an export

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
