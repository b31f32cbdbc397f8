// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QCheckBox;
class QLabel;

namespace lockscope {

class ReleaseReview;

/// Says which holds were renewed or acquired again since their preview, and takes the further confirmation for them.
/// Hidden while there is no such hold.
class WrittenHoldsBox final : public QWidget {
    Q_OBJECT
public:
    explicit WrittenHoldsBox(QWidget* parent = nullptr);

    void follow(const ReleaseReview& review);

Q_SIGNALS:
    void confirmed(const QList<qsizetype>& locks); ///< the indexes of the locks that the box has shown
    void withdrawn();

private:
    QLabel* m_what;
    QCheckBox* m_yes;
    QList<qsizetype> m_shown;
};

} // namespace lockscope
